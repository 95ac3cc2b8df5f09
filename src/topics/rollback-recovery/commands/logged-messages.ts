import { usageError } from '../../../commands/framework/command-error.js';
import { type NamedRun, nameOf } from '../../../model/events/named-run.js';
import type { EventPosition } from '../../../model/events/run.js';
import { groupBy } from '../../../support/collections/groups.js';
import type { Position } from '../../../support/input/diagnostic.js';
import { visible } from '../../../support/text/escape.js';
import { quote } from '../../../support/text/json.js';
import { patternOf, type UnknownReceipt } from '../pattern.js';
import { loggedEnds, messageText } from '../report/message-names.js';
import { shortList } from '../report/text.js';
import { splitNames } from './names.js';

/** The messages that `--logged` selects, and notes on how its items were read. */
export interface LoggedMessages {
  readonly messages: ReadonlySet<number>;
  /** Every receipt of the log whose message is unknown, whether it is selected or not. */
  readonly unknown: readonly UnknownReceipt[];
  readonly notes: readonly string[];
}

/**
 * Resolves a list of names such as `m3,m5`. Several messages can share a name. In a log, an item
 * can also be the line that receives a message, such as `5`, or `bank.log:5` among several logs.
 */
export function loggedMessages(named: NamedRun, listed: string): LoggedMessages {
  const { run, loggedAs, unknownReceipts = [] } = named;
  const pattern = patternOf(run);
  const byName = groupBy(run.messages.keys(), (m) => nameOf(run, m));
  const byLine = groupBy(loggedAs ? run.messages.keys() : [], (m) =>
    lineName(loggedEnds(named, pattern, m)!.receipt),
  );
  const lineOf = (event: EventPosition): string => lineName(named.placeOf!(event));
  for (const event of unknownReceipts) {
    byLine.set(lineOf(event), byLine.get(lineOf(event)) ?? []);
  }

  const items = splitNames(listed, (text) => byName.has(text) || byLine.has(text));
  const messages = items.flatMap((item) => {
    // Diagrams mark control messages with a star.
    const found = byLine.get(item) ?? byName.get(item) ?? byName.get(item.replace(/^\*/, ''));
    if (found !== undefined) return found;
    const lines = visible(shortList([...byLine.keys()]));
    const hint = byLine.size > 0 ? `give the line that receives it; these are ${lines}` : undefined;
    throw usageError(`the run has no message ${quote(item)}`, hint);
  });
  // The log's own text may use such a name for another message.
  const notes = (loggedAs ? items : []).flatMap((item) =>
    (byName.get(item) ?? []).map(
      (m) =>
        `--logged ${item} selects ${messageText(named, pattern, m)}, because it uses the ` +
        "numbering of --json and not the log's own names",
    ),
  );
  const selected = new Set(items);
  const unknown = unknownReceipts.map((it) => ({ ...it, isLogged: selected.has(lineOf(it)) }));
  return { messages: new Set(messages), unknown, notes };
}

function lineName({ line, source }: Pick<Position, 'line' | 'source'>): string {
  return source === undefined ? `${line}` : `${source}:${line}`;
}
