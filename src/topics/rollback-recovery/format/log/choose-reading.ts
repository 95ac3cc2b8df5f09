import { type Invalid, invalid } from '../../../../support/input/diagnostic.js';
import { quote } from '../../../../support/text/json.js';
import { recoveryCode } from '../../codes.js';
import { bareName } from '../process-name.js';
import type { ParserAdvice, ReadRun, RunResult } from '../result.js';
import { matchingLayouts, sampledEvents, sampleOf } from './choose-layout.js';
import { isClockOf, parseClock } from './clock.js';
import { type Entries, type Entry, entriesOf, withRepeatedClocks } from './entries.js';
import { firstWordLayout, loggerPrefixIn, suggestParser } from './first-word.js';
import { sidesOf } from './known-layouts.js';
import { type Layout, positionIn, type RawEvent, type Span } from './layout.js';

/** A layout under which a log's clocks form a run. */
interface LogReading {
  readonly kind: 'reading';
  readonly layout: Layout;
  readonly entries: Entries;
  readonly result: ReadRun;
}

type Rejection = Invalid & ParserAdvice;

/**
 * Reads a log whose layout is not given. The candidates are the known layouts that match the most
 * lines, and the first word of each line as its host. The clocks decide between them, and the log
 * is rejected unless exactly one run remains. `runOf` checks the clocks and builds a run.
 */
export function chooseReading(
  logText: string,
  span: Span,
  runOf: (entries: Entries, layout: Layout) => RunResult,
): LogReading | Rejection {
  const sample = sampleOf(logText, span);
  const eventsIn = (layout: Layout) => sampledEvents(sample, layout);
  const read = (layout: Layout): LogReading | Invalid => {
    if (overlooksHosts(eventsIn(layout)))
      return reject("cannot tell which word is an event's host");
    return readingWith(logText, span, layout, runOf);
  };
  const reject = (message: string): Invalid => layoutError(logText, span.start, message);
  const withSuggestion = (error: Invalid): Rejection => {
    const suggestion = suggestParser(sample);
    return suggestion ? { ...error, suggestion } : error;
  };

  const layouts = matchingLayouts(sample);
  const attempts = layouts.map(read);
  const known = attempts.filter((it) => it.kind === 'reading');
  const firstWord = firstWordLayout(sample);
  const hasRival = competes(eventsIn(firstWord), eventsIn(known[0]?.layout ?? layouts[0]!), {
    isSettled: layouts.length === 1 && known.length === 1,
  });
  const all = hasRival ? [...attempts, read(firstWord)] : attempts;
  const ordered = all.filter((it) => it.kind === 'reading').filter(isInOrder);
  // A known layout allows a host's lines in any order, but that is weaker evidence.
  const [chosen, ...others] = ordered.length > 0 ? ordered : known;
  if (chosen === undefined) {
    const error = attempts.find((it) => it.kind === 'invalid')!;
    const fitsNoEvent = !layouts
      .flatMap(eventsIn)
      .some(({ clock, host }) => isClockOf(clock, host));
    const hasLoggerPrefix = loggerPrefixIn(sample) !== undefined;
    const isLayoutInDoubt =
      hasRival || fitsNoEvent || hasLoggerPrefix || LAYOUT_ERRORS.has(error.diagnostic.code);
    return isLayoutInDoubt ? withSuggestion(error) : error;
  }
  const sides = sidesOf(chosen.layout);
  if (sides.length > 0 && hasTextAtBothEnds(logText, span, chosen.entries)) {
    const [above, below] = sides.map((it) =>
      it.title === chosen.layout.title ? chosen : read(it),
    );
    if (hasTexts(above) && hasTexts(below) && !isSameRun(above.result, below.result))
      return sideQuestion(logText, above, below);
  }
  const other = others.find(({ result }) => !isSameRun(result, chosen.result));
  if (other === undefined) return chosen;
  const titles = `${chosen.layout.title}; or ${other.layout.title}`;
  return withSuggestion(reject(`two layouts match the log equally well: ${titles}`));
}

/** Reads a log with one layout. */
export function readingWith(
  logText: string,
  span: Span,
  layout: Layout,
  runOf: (entries: Entries, layout: Layout) => RunResult,
): LogReading | Invalid {
  const entries = entriesOf(logText, span, layout);
  if (entries.kind === 'invalid') return entries;
  const result = runOf(entries, layout);
  return result.kind === 'invalid' ? result : { kind: 'reading', layout, entries, result };
}

/** Whether there is text before the line of the first clock, and after the line of the last. */
function hasTextAtBothEnds(logText: string, span: Span, entries: Entries): boolean {
  const clocks = inLogOrder(entries);
  const before = logText.slice(span.start, clocks[0]!.start);
  const after = logText.slice(clocks.at(-1)!.start, span.end);
  return before.trimStart().includes('\n') && after.trimEnd().includes('\n');
}

/** Whether a layout gives a run, and finds more than the blank lines next to the clocks. */
function hasTexts(attempt: LogReading | Invalid | undefined): attempt is LogReading {
  return attempt?.kind === 'reading' && inLogOrder(attempt.entries).some((it) => it.text.trim());
}

/** Shows the text that each reading gives to the first clock. */
function sideQuestion(logText: string, above: LogReading, below: LogReading): Rejection {
  const { start, text } = inLogOrder(above.entries)[0]!;
  const message =
    'the log has two readings, which put a checkpoint or a crash in different places: this ' +
    `clock belongs to ${quote(text)} above it, or to ` +
    `${quote(inLogOrder(below.entries)[0]!.text)} below it`;
  return {
    ...layoutError(logText, start, message),
    parsers: { above: above.layout.pattern!, below: below.layout.pattern! },
  };
}

function layoutError(logText: string, offset: number, message: string): Invalid {
  const at = positionIn(logText, offset);
  return invalid(recoveryCode('log.layout'), at, message, 'specify the event format');
}

/** All events of a log, in the order of their lines. */
export function inLogOrder({ hosts }: Entries): readonly Entry[] {
  return [...hosts.values()].flatMap(withRepeatedClocks).sort((a, b) => a.start - b.start);
}

const LAYOUT_ERRORS: ReadonlySet<string> = new Set(['log.layout', 'log.no-event']);

/**
 * Whether the first words are worth reading as hosts. They must account for as many events as the
 * known layout, and say something else. If that layout is the only match and gives a run
 * (`isSettled`), they must also put one of its names in another place, since a name could then mean
 * either of two hosts.
 */
function competes(
  byFirstWord: readonly RawEvent[],
  byLayout: readonly RawEvent[],
  { isSettled }: { readonly isSettled: boolean },
): boolean {
  if (byFirstWord.length < byLayout.length) return false;
  const hostAt = new Map(byLayout.map(({ end, host }) => [end, bareName(host)]));
  const disputed = byFirstWord.filter(({ end, host }) => hostAt.get(end) !== bareName(host));
  if (!isSettled) return disputed.length > 0;
  if (hasFallingClock(byFirstWord)) return false;
  const names = new Set(hostAt.values());
  const firstWords = new Set(byFirstWord.map(({ host }) => bareName(host)));
  return disputed.some(
    ({ end, host }) =>
      hostAt.has(end) && (names.has(bareName(host)) || firstWords.has(hostAt.get(end)!)),
  );
}

/** A quick test on the sample, which saves reading a long log twice. */
function hasFallingClock(events: readonly RawEvent[]): boolean {
  const lastSums = new Map<string, number>();
  for (const { host, clock } of events) {
    const sum = [...(parseClock(clock)?.values() ?? [])].reduce((a, b) => a + b, 0);
    if (sum < (lastSums.get(host) ?? 0)) return true;
    lastSums.set(host, sum);
  }
  return false;
}

/** The first name such as `P1` in a text, and one at its end. */
const PROCESS_NAMES = [/\bp(\d+)\b/i, /\bp(\d+)\]?$/i];

/**
 * Clocks without names fit any words that happen to vary with the host, such as "sent" and
 * "received". Such words are suspect if each goes with its own name like `P1` in the text.
 */
function overlooksHosts(events: readonly RawEvent[]): boolean {
  const isUnproven = ({ host, clock }: RawEvent): boolean =>
    !/^p?\d+$/i.test(bareName(host)) && Array.isArray(parseClock(clock));
  const hosts = new Set(events.map(({ host }) => host));
  return PROCESS_NAMES.some((pattern) => {
    const numbers = events.map(({ text }) => pattern.exec(text)?.[1]);
    const pairs = new Set(events.map(({ host }, i) => `${host} ${numbers[i]}`));
    const isOneToOne = pairs.size === hosts.size && new Set(numbers).size === hosts.size;
    return !numbers.includes(undefined) && isOneToOne && events.some(isUnproven);
  });
}

/** Whether no host's own clock entry falls from one line to the next. */
function isInOrder({ entries }: LogReading): boolean {
  return [...entries.hosts.values()].every((own) =>
    own.every(({ start }, i) => i === 0 || own[i - 1]!.start < start),
  );
}

function isSameRun(a: ReadRun, b: ReadRun): boolean {
  return JSON.stringify([a.names, a.run]) === JSON.stringify([b.names, b.run]);
}
