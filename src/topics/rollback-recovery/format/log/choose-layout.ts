import { cleanLine } from '../../../../support/input/clean-line.js';
import { type Invalid, invalid } from '../../../../support/input/diagnostic.js';
import { withTimeLimit } from '../../../../support/input/time-limit.js';
import { quote } from '../../../../support/text/json.js';
import { hostIn, isClockOf, parseClock } from './clock.js';
import { LAYOUTS, LOOSE_LAYOUTS, TEXT_ABOVE, TEXT_BELOW } from './known-layouts.js';
import { type Layout, layoutOf, type RawEvent, type Span, withoutPrefixes } from './layout.js';

/** For longer logs, only this many characters at each end are examined. */
const SAMPLE_LENGTH = 1 << 16;

/** The known layouts that match the most lines of a log's sample. The default is ShiViz's. */
export function matchingLayouts(sample: string): readonly Layout[] {
  const { found, best } = bestLayouts(sample);
  const [layout, other] = [found[0]!, found[1]];
  if (other === undefined || best === 0) return [layout];
  // A single extra or missing line causes this tie, which the clocks cannot break.
  if (found.length === 2 && layout.title === TEXT_ABOVE && other.title === TEXT_BELOW)
    return [chooseSide(sample, layout, other)];
  return found;
}

/**
 * The highest line count (`best`), and the layouts that reach it (`found`). A later group, such as
 * the loose layouts, wins only if it matches more lines than the earlier ones.
 */
function bestLayouts(sample: string, groups = [LAYOUTS, LOOSE_LAYOUTS]) {
  const results = groups.map((layouts) => {
    const scores = layouts.map((layout) => countMatchedLines(sample, layout));
    const best = Math.max(...scores);
    return { best, found: layouts.filter((_, i) => scores[i] === best) };
  });
  return results.reduce((first, next) => (next.best > first.best ? next : first));
}

/**
 * Whether more of a log parses after stripping what look like container prefixes, such as Docker
 * Compose's `web-1 | `. `parser` is the user's event pattern, if any.
 */
export function hasPrefixes(logText: string, parser: RegExp | undefined): boolean {
  const sample = sampleOf(logText, { start: 0, end: logText.length });
  if (sample.split('\n').every((line) => cleanLine(line).text === line)) return false;
  const header = uploadHeader(logText);
  const given = parser
    ? layoutOf(parser, '')
    : header && 'layout' in header
      ? header.layout
      : undefined;
  const score = (text: string) => bestLayouts(text, given && [[given]]).best;
  return score(withoutPrefixes(sample, true).text) > score(sample);
}

/** The part of a log from which its layout is detected. */
export function sampleOf(logText: string, { start, end }: Span): string {
  const middle = Math.min(start + SAMPLE_LENGTH, end);
  return logText.slice(start, middle) + logText.slice(Math.max(middle, end - SAMPLE_LENGTH), end);
}

/** The events in a sample, except for one that spans the place where the middle was cut out. */
export function sampledEvents(sample: string, layout: Layout): readonly RawEvent[] {
  const events = [...layout.events(sample, { start: 0, end: sample.length })];
  return events.filter(({ start, end }) => end < SAMPLE_LENGTH || start > SAMPLE_LENGTH);
}

/**
 * Counts the non-blank lines that belong to events, ignoring events without text. An event with an
 * invalid clock counts half, so that a single typo does not hide the layout.
 */
function countMatchedLines(text: string, layout: Layout): number {
  let lines = 0;
  for (const event of layout.events(text, { start: 0, end: text.length })) {
    if (event.text.trim() === '') continue;
    const count = text.slice(event.start, event.end).match(/\S.*/g)?.length ?? 0;
    lines += isClockOf(event.clock, event.host) ? count : count / 2;
  }
  return lines;
}

/**
 * The header of a log in ShiViz's upload format, which GoVector writes when it merges the logs of
 * several hosts. The first line is the event pattern. The second is the pattern that separates
 * executions, and is usually empty.
 */
interface UploadHeader {
  readonly layout: Layout;
  readonly separator: RegExp | undefined;
  /** The offset of the log itself. */
  readonly start: number;
}

/** Parses a ShiViz upload header. Returns undefined if the log has none. */
export function uploadHeader(logText: string): UploadHeader | Invalid | undefined {
  const [first = '', second = ''] = logText.split('\n', 2);
  if (!/\(\?<(?:host|clock|event)>/.test(first)) return undefined;
  const missing = ['event', 'host', 'clock'].find((group) => !first.includes(`(?<${group}>`));
  if (missing !== undefined)
    return invalidAt(1, `the expression is missing the group (?<${missing}>…)`);
  const parser = wholeLines(first);
  if (parser === undefined) return invalidAt(1, `${quote(first)} is not a regular expression`);
  const layout = layoutOf(parser, 'the expression in the first line');
  const start = first.length + 1;
  if (beginsWithEvent(parser, logText.slice(start))) return { layout, separator: undefined, start };
  const separator = second.trim() === '' ? undefined : wholeLines(second.trim());
  if (second.trim() !== '' && separator === undefined)
    return invalidAt(2, `${quote(second)} is not a regular expression`);
  return { layout, separator, start: start + second.length + 1 };
}

/** ShiViz matches both patterns against whole lines. Trailing whitespace is ignored. */
function wholeLines(source: string): RegExp | undefined {
  try {
    return new RegExp(`^(?:${source})[ \\t]*$`);
  } catch {
    return undefined;
  }
}

/** Some files omit the separator line, so the log begins on the second line. */
function beginsWithEvent(parser: RegExp, log: string): boolean {
  return (
    !log.startsWith('\n') && withTimeLimit(log.length, () => new RegExp(parser, 'my').test(log))
  );
}

function invalidAt(line: number, message: string): Invalid {
  return invalid(
    'log.expression',
    { line, column: 1 },
    message,
    'put the event pattern on line 1 and the execution separator on line 2',
  );
}

/**
 * Decides whether event text is above or below its clock when both layouts fit. The wording decides
 * if it can. Otherwise the first line starts an event unless it looks like a banner, and the end is
 * assumed to be truncated.
 */
function chooseSide(log: string, above: Layout, below: Layout): Layout {
  const [aboveEvidence, belowEvidence] = [evidence(log, above), evidence(log, below)];
  const aboveAdvantage = aboveEvidence.agreement - belowEvidence.agreement;
  const isAbove =
    aboveAdvantage === 0
      ? aboveEvidence.start < belowEvidence.start && !BANNER.test(log)
      : aboveAdvantage > 0;
  const [taken, other] = isAbove ? ['above', 'below'] : ['below', 'above'];
  const why = aboveAdvantage === 0 ? 'based on the first line' : 'based on its wording';
  const warning = `assuming that event text is ${taken} its clock rather than ${other} it, ${why}`;
  return { ...(isAbove ? above : below), warning };
}

const BANNER = /^\s*(?:[=*#>$]|--|.*\b(?:v\d+\.\d|version|welcome|listening|attaching)\b)/i;
const RECEIPT = /\b(?:rece?iv|re?cv|got\b|deliver)/i;

/** GoVector begins each log with this. */
const FIRST_EVENT = 'Initialization Complete';

/** Finds where the first event begins, and counts the events whose text agrees with their clock. */
function evidence(log: string, layout: Layout) {
  const lastClockSums = new Map<string, number>();
  let [start, agreement] = [log.length, 0];
  for (const event of layout.events(log, { start: 0, end: log.length })) {
    const clock = parseClock(event.clock);
    if (clock === undefined) continue;
    if (event.text.trim() !== '') start = Math.min(start, event.start);
    const host = hostIn(clock, event.host);
    const sum = [...clock.values()].reduce((a, b) => a + b, 0);
    // A local event or a send adds 1 to the clock's sum, so a larger jump means a receive.
    const hasReceived = sum > (lastClockSums.get(host) ?? 0) + 1;
    if (hasReceived ? RECEIPT.test(event.text) : sum === 1 && event.text === FIRST_EVENT)
      agreement++;
    lastClockSums.set(host, sum);
  }
  return { start, agreement };
}
