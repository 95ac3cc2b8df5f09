import { bareName } from '../process-name.js';
import type { ParserSuggestion } from '../result.js';
import { sampledEvents } from './choose-layout.js';
import { isClockOf, parseClock } from './clock.js';
import { CLOCKS, TIME } from './known-layouts.js';
import { type Layout, matchesIn, type RawEvent, type Span, textWithLevel } from './layout.js';

/** Maximum number of words before the host that all lines share. */
const MAX_SHARED_WORDS = 3;

/**
 * Free-form lines that start with their host, such as `P1 sent m1, clock is now [1, 0]`. Words that
 * start every line of the sample, such as `INFO` or `Node`, are skipped.
 */
export function firstWordLayout(sample: string): Layout {
  for (let skipped = 0; skipped <= MAX_SHARED_WORDS; skipped++) {
    const layout = layoutAfter(skipped);
    const [first, ...others] = sampledEvents(sample, layout);
    if (others.some(({ host }) => host !== first!.host)) return layout;
    if (first === undefined || isKnownHost(first)) break;
  }
  return layoutAfter(0);
}

/** Whether the word is a host even if it starts every line, because it is numbered or a key. */
function isKnownHost({ host, clock }: RawEvent): boolean {
  return NUMBERED_HOST.test(bareName(host)) || parseClock(clock) instanceof Map;
}

function layoutAfter(skipped: number): Layout {
  const prefix = String.raw`^[ \t]*(?:${TIME})?(?:\S+[ \t]+){${skipped}}`;
  const pattern = new RegExp(
    String.raw`${prefix}(?:(?:[Pp]rocess|PROCESS)[ \t]+)?(?<host>\S+)(?<rest>.*)`,
  );
  return {
    title: 'host first, then text with a clock',
    events: (logText, span) => eventsIn(pattern, logText, span),
  };
}

const CLOCK_PATTERNS = [...CLOCKS, String.raw`<[\d, ]+>`];
const ANY_CLOCK = new RegExp(CLOCK_PATTERNS.join('|'), 'g');

function* eventsIn(pattern: RegExp, logText: string, span: Span): Generator<RawEvent> {
  const started = new Set<string>();
  for (const { 0: line, index: start, groups } of matchesIn(pattern, logText, span)) {
    const { host, rest } = groups as { readonly host: string; readonly rest: string };
    const isOwn = ([clock]: RegExpExecArray): boolean => isClockOf(clock, host);
    // Only a host's first event can have a clock of zeros. Later zeros are part of the text.
    const found =
      clocksIn(rest).findLast(isOwn) ?? clocksIn(rest, !started.has(host)).findLast(isOwn);
    if (found === undefined) continue;
    started.add(host);
    const { 0: clock, index } = found;
    const words = `${rest.slice(0, index).trim()} ${rest.slice(index + clock.length).trim()}`;
    const text = textWithLevel({ host, clock, text: words.trim() }, line.slice(0, -rest.length));
    const end = start + line.length;
    if (text !== '') yield { host, clock, text, start, end, clockStart: end - rest.length + index };
  }
}

/**
 * A single number in brackets is more likely to be part of the text than a clock.
 * @param withZeros whether to include clocks with names in which every entry is 0
 */
function clocksIn(line: string, withZeros = false): readonly RegExpExecArray[] {
  return [...line.matchAll(ANY_CLOCK)].filter(([text]) => {
    const clock = parseClock(text) ?? [];
    return 'size' in clock ? withZeros || clock.size > 0 : clock.length > 1;
  });
}

/** A name such as `2`, `P2` or `node-2`, but not a message such as `m2`. */
const NUMBERED_HOST = /^(?!m(?:sg)?\d)(?:\p{L}+[-_]?)?\d+$/iu;

/** The default prefixes of Python (`INFO:root:`) and Logback (`12:00:00 [main] INFO App - `). */
const LOGGER_PREFIXES: readonly string[] = [
  String.raw`[A-Z]+:[\w.]+:`,
  String.raw`[\d:.]+ \[[^\]\n]*\] [A-Z]+ +\S+ -+ `,
];

/** The pattern for a logger's default prefix, if a line of the text starts with one. */
export function loggerPrefixIn(text: string): string | undefined {
  return LOGGER_PREFIXES.find((prefix) => new RegExp(`^${prefix}`, 'm').test(text));
}

/** An event pattern that fits the first line with a clock, and takes its likeliest word as host. */
export function suggestParser(sample: string): ParserSuggestion | undefined {
  const written = sample.split('\n').find((it) => clocksIn(it).length > 0) ?? '';
  const prefix = loggerPrefixIn(written) ?? '';
  const line = written.replace(new RegExp(`^${prefix}`), '');
  const lastClock = clocksIn(line).at(-1);
  if (lastClock === undefined) {
    return undefined;
  }

  const { 0: clock, index } = lastClock;
  const parsed = parseClock(clock);
  const isHostLike = (word: string): boolean =>
    parsed instanceof Map ? parsed.has(bareName(word)) : NUMBERED_HOST.test(bareName(word));
  const words = [...line.matchAll(/\S+/g)];
  const isOutsideClock = (word: RegExpExecArray): boolean =>
    word.index + word[0].length <= index || word.index >= index + clock.length;
  const free = words.filter(isOutsideClock);
  const host = free.find(([word]) => isHostLike(word)) ?? free[0];
  if (host === undefined) return undefined;
  const skipped = words.indexOf(host);
  const before = skipped === 0 ? '' : String.raw`(?:\S+\s+){${skipped}}`;
  const indent = /^\s/.test(line) ? String.raw`[ \t]*` : '';
  const clockPattern = CLOCK_PATTERNS.find((it) => new RegExp(`^${it}$`).test(clock));
  const hostPattern = String.raw`(?=${indent}${before}(?<host>\S+))`;
  return {
    host: bareName(host[0]),
    pattern: `^${prefix}${hostPattern}(?=.*(?<clock>${clockPattern}))(?<event>.*)`,
  };
}
