import { type Invalid, toInvalid } from '../../../../support/input/diagnostic.js';
import { count, plural } from '../../../../support/text/count.js';
import { quote } from '../../../../support/text/json.js';
import { list } from '../../../../support/text/list.js';
import { lookalikeIn } from '../../../../support/text/lookalike.js';
import { checkpointNote, listFirst, MAX_SHOWN } from '../notes.js';
import { type Entry, type Hosts, withRepeatedClocks } from './entries.js';
import { type Layout, type LogText, positionIn, type Span } from './layout.js';
import { type EventKinds, type EventOptions, type LogMessages, missingOf } from './messages.js';

/* The notes that tell a user how a vector-clock log was interpreted. */

/** Notes on the number of events in a log and their layout. */
export function layoutNotes(hosts: Hosts, { title, warning }: Layout): readonly string[] {
  const entries = [...hosts.values()].flat();
  const repeatedClocks = entries.reduce((sum, it) => sum + (it.followers?.length ?? 0), 0);
  const repeat = `${count(repeatedClocks, 'event')} ${plural(repeatedClocks, 'repeats', 'repeat')}`;
  return [
    `layout: ${title} (${count(entries.length + repeatedClocks, 'event')})`,
    ...(warning === undefined ? [] : [warning]),
    ...(repeatedClocks === 0
      ? []
      : [`${repeat} a clock: only the first event with that clock sends or receives`]),
  ];
}

/** Notes on which events are checkpoints, and how those that also send are ordered. */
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

/** Notes on the hosts that continued after a crash. */
export function recoveryNotes(hosts: Hosts, { isCrash }: EventKinds): readonly string[] {
  if (isCrash === undefined) return [];
  const recovered = [...hosts].filter(([, entries]) =>
    withRepeatedClocks(entries)
      .slice(0, -1)
      .some(({ text }) => isCrash(text)),
  );
  return recovered.length === 0
    ? []
    : [`${list(recovered.map(([host]) => host))} logged events after a crash: assuming recovery`];
}

/** Notes on the crash events that also match as checkpoints. */
export function interruptedCheckpointNotes(
  hosts: Hosts,
  { isCheckpoint, isCrash }: EventKinds,
): readonly string[] {
  const crashed = [...hosts].flatMap(([host, entries]) => {
    const { text } = withRepeatedClocks(entries).at(-1)!;
    return isCrash?.(text) && isCheckpoint(text) ? [host] : [];
  });
  return crashed.length === 0
    ? []
    : [`${listFirst(crashed)} crashed during a checkpoint: assuming that it was not saved`];
}

/** Notes on the events that the clocks show to be missing. */
export function missingNotes(hosts: Hosts, { fromOutside }: LogMessages): readonly string[] {
  const missing = [...missingOf(hosts)].map(([host, events]) => `${events} from ${host}`);
  const come = plural(fromOutside.length, 'comes', 'come');
  const messages = `${count(fromOutside.length, 'message')} ${come} from outside`;
  return [
    ...(missing.length === 0 ? [] : [`missing events: ${list(missing)}`]),
    ...(fromOutside.length === 0 ? [] : [`${messages} the log (the sender logged no events)`]),
  ];
}

/** Notes on the lines that belong to no event. */
export function ignoredNotes(
  ignored: readonly Span[],
  { text: logText, inFile }: LogText,
): readonly string[] {
  // The brackets and commas of a JSON array are not worth a note.
  const lines = ignored
    .flatMap((span) => linesIn(logText, span))
    .filter(({ start, end }) => !/^[[\],]$/.test(logText.slice(start, end)));
  if (lines.length === 0) return [];
  const texts = lines
    .slice(0, MAX_SHOWN + 1)
    .map(
      ({ start, end }) =>
        `line ${inFile(positionIn(logText, start)).line} ${quote(logText.slice(start, end))}`,
    );
  const more = lines.length - texts.length;
  return [`ignored ${count(lines.length, 'line')} outside any event: ${listFirst(texts, more)}`];
}

/** Matches part of a vector clock, such as `"a":1}` or `[1, 0`. */
const CLOCK_PART = /[:=,>]\s{0,9}\d{1,15}\s{0,9}[,})\]>]|[[<(]\d{1,15},/;

/** Extends an error about a missing event with the first ignored line that may be that event. */
export function withIgnoredEvent(
  error: Invalid,
  ignored: readonly Span[],
  { text: logText, inFile }: LogText,
): Invalid {
  const line = ignored
    .flatMap((span) => linesIn(logText, span))
    .find(({ start, end }) => CLOCK_PART.test(logText.slice(start, end)));
  if (line === undefined) return error;
  const { line: number } = inFile(positionIn(logText, line.start));
  const cause = lookalikeIn(logText.slice(line.start, line.end))?.message;
  const message =
    `${error.diagnostic.message}; line ${number} was ignored because it does not match the ` +
    `layout${cause === undefined ? '' : ` (${cause})`}`;
  return toInvalid({ ...error.diagnostic, message });
}

/** The non-blank lines in a range of the log, trimmed. */
function linesIn(logText: string, { start, end }: Span): readonly Span[] {
  return Array.from(logText.slice(start, end).matchAll(/\S(?:.*\S)?/g), ({ 0: line, index }) => ({
    start: start + index,
    end: start + index + line.length,
  }));
}

/** Notes on the receipts whose messages the clocks do not show. */
export function unidentifiedNotes(
  found: readonly Entry[],
  { text, inFile }: LogText,
): readonly string[] {
  if (found.length === 0) return [];
  const { line } = inFile(positionIn(text, found[0]!.start));
  const more = found.length > 1 ? ` and ${count(found.length - 1, 'similar event')}` : '';
  return [
    `the clocks identify no message for ${quote(found[0]!.text)} on line ${line}${more}; an ` +
      'overtaken message looks like a local step, and is never listed as lost in transit',
  ];
}
