import { type Entry, type Hosts, withRepeatedClocks } from './entries.js';
import type { LogMessages } from './messages.js';

/*
 * A message adds nothing to its receiver's clock if another has overtaken it, or if it has not
 * arrived. Only the text of an event then suggests that the message exists.
 */

const RECEIPT = /\b(?:receiv|recv|rcv|deliver)/i;
const SEND = /\b(?:send(?:s|ing)?|sent|broadcast\w*)\b(?! (?:by|from)\b)/i;

/** Whether some event seems to send a message that the clocks do not show. */
export function hasUnidentifiedSends(hosts: Hosts, messages: LogMessages): boolean {
  const isUnidentifiedSend = (entry: Entry): boolean =>
    !messages.sent.has(entry) && SEND.test(entry.text);
  return [...hosts.values()].some((entries) =>
    withRepeatedClocks(entries).some(isUnidentifiedSend),
  );
}

/** The events that seem to receive an overtaken message. */
export function unidentifiedReceipts(hosts: Hosts, { received }: LogMessages): readonly Entry[] {
  const knowsOthers = ({ host, clock }: Entry): boolean =>
    [...clock].some(([other, time]) => other !== host && time > 0);
  return [...hosts.values()]
    .flat()
    .filter((it) => !received.has(it) && RECEIPT.test(it.text) && knowsOthers(it));
}
