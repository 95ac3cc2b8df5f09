import { count, plural } from '../../../words/count.js';
import { list } from '../../../words/list.js';
import { quote } from '../../../words/quote.js';
import { checkpointNote } from '../checkpoints.js';
import { firstOf, MANY } from '../first-of.js';
import { type Entry, type Hosts, placeIn } from './entry.js';
import type { EventOptions } from './events-of-run.js';
import type { Layout, Span } from './layout.js';
import type { LogMessages } from './messages.js';
import { missingOf } from './missing-events.js';

/** How many events a log has, and how they are written. */
export function layoutNote(hosts: Hosts, { title }: Layout): string {
  const events = [...hosts.values()].reduce((sum, entries) => sum + entries.length, 0);
  return `layout: ${title} (${count(events, 'event')})`;
}

/** Which events are checkpoints, and what happens where they also send. */
export function checkpointNotes(
  checkpoints: readonly Entry[],
  { sent }: LogMessages,
  { isSendFirst = false }: EventOptions,
): readonly string[] {
  const sending = checkpoints.filter((entry) => sent.has(entry)).length;
  const order = isSendFirst ? 'the message is sent first' : 'the checkpoint comes first';
  return [
    checkpointNote(checkpoints.map(({ text }) => text)),
    ...(sending === 0
      ? []
      : [`${count(sending, 'checkpoint')} also ${plural(sending, 'sends', 'send')}: ${order}`]),
  ];
}

/** The hosts that have gone on after a crash. */
export function recoveryNotes(hosts: Hosts, { crash }: EventOptions): readonly string[] {
  if (crash === undefined) return [];
  const recovered = [...hosts].filter(([, entries]) =>
    entries.slice(0, -1).some(({ text }) => crash.test(text)),
  );
  return recovered.length === 0
    ? []
    : [`events follow a crash of ${list(recovered.map(([host]) => host))}: it has recovered`];
}

/** What is missing in a log, as far as its clocks tell. */
export function missingNotes(hosts: Hosts, { fromOutside }: LogMessages): readonly string[] {
  const missing = [...missingOf(hosts)].map(([host, events]) => `${events} of ${host}`);
  const come = plural(fromOutside.length, 'comes', 'come');
  const messages = `${count(fromOutside.length, 'message')} ${come} from outside`;
  return [
    ...(missing.length === 0 ? [] : [`events are missing: ${list(missing)}`]),
    ...(fromOutside.length === 0 ? [] : [`${messages}: the log has no event of the sender`]),
  ];
}

/** The lines that belong to no event. */
export function ignoredNotes(ignored: readonly Span[], whole: string): readonly string[] {
  const lines = ignored.flatMap((span) => linesIn(whole, span));
  if (lines.length === 0) return [];
  const texts = lines
    .slice(0, MANY + 1)
    .map(
      ({ start, end }) => `line ${placeIn(whole, start).line} ${quote(whole.slice(start, end))}`,
    );
  const more = lines.length - texts.length;
  return [
    `${count(lines.length, 'line')} ${plural(lines.length, 'belongs', 'belong')} to no event ` +
      `and ${plural(lines.length, 'was', 'were')} ignored: ${firstOf(texts, more)}`,
  ];
}

/** The lines with text in a part of a log, without the blanks around them. */
function linesIn(whole: string, { start, end }: Span): readonly Span[] {
  return Array.from(whole.slice(start, end).matchAll(/\S(?:.*\S)?/g), ({ 0: line, index }) => ({
    start: start + index,
    end: start + index + line.length,
  }));
}
