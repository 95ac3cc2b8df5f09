import { jsonIn } from '../../../../support/text/json.js';
import { bareName } from '../process-name.js';

/**
 * A vector clock (Fidge, Mattern): for each host, the number of its events that an event knows of,
 * including the event itself. Hosts with a count of zero are omitted.
 */
export type Clock = ReadonlyMap<string, number>;

/** Event number `count` (from 1) of a host. */
export interface Source {
  readonly host: string;
  readonly count: number;
}

/** For each other host, the latest event that `clock` knows of and the previous clock did not. */
export function newSources(
  host: string,
  clock: Clock,
  before: Clock | undefined,
): readonly Source[] {
  const found: Source[] = [];
  for (const [other, count] of clock)
    if (other !== host && count > (before?.get(other) ?? 0)) found.push({ host: other, count });
  return found;
}

/**
 * Drops each source that another source knows of, because the host learnt of it indirectly.
 * `clockOf` returns an event's clock.
 */
export function directSources(
  sources: readonly Source[],
  clockOf: (source: Source) => Clock | undefined,
): readonly Source[] {
  const knows = (a: Source, b: Source) => (clockOf(a)?.get(b.host) ?? 0) >= b.count;
  return sources.filter(
    (source) => !sources.some((other) => knows(other, source) && !knows(source, other)),
  );
}

/** A clock that names a host twice. It is parsed like any other, so that its layout is found. */
export class AmbiguousClock extends Map<string, number> {
  constructor(
    counts: Clock,
    readonly repeatedHost: string,
  ) {
    super(counts);
  }
}

/** A positional clock, in which each host has an index instead of a name. */
export type PositionalClock = readonly number[];

/**
 * Parses a vector clock in one of the notations in use:
 *
 * - JSON, `{"a":1,"b":2}`, also with escapes as in a TLA+ string, `{\"a\":1}`
 * - Erlang, Lisp or TLA+ pairs, `[{a,1},{b,2}]`, `((a . 1) (b . 2))`, `(a :> 1 @@ b :> 2)`
 * - a list, `a:1, b:2`, `a=1 b=2`, `a.1 b.2`
 * - bare numbers, `[1, 2]`, `<<1, 2>>`, `<1,2>`, `1,2`, `1 2`
 * - any of these with a type name, `map[a:1]`, `%{a: 1}`, `Counter({'a': 1})`
 *
 * Typographic quotation marks count as plain ones. Returns undefined for everything else.
 */
export function parseClock(text: string): Clock | PositionalClock | undefined {
  const clock = clockWithZeros(text);
  if (clock instanceof Map) for (const [host, count] of clock) if (count === 0) clock.delete(host);
  return clock;
}

function clockWithZeros(text: string): Clock | PositionalClock | undefined {
  const plain = text.replaceAll(/[“”„‟]/g, '"');
  return bareClock(plain) ?? bareClock(plain.replace(TYPED, '$1$2'));
}

const TYPED = /^(?:[\w.]+\((?:<[^<>]*>, )?([{[].*)\)|[%\w.=]+([{[(<].*))$/;

function bareClock(text: string): Clock | PositionalClock | undefined {
  return clockInJson(text) ?? positionalClock(text) ?? clockOfPairs(text);
}

function clockInJson(text: string, { isUnescaped = false } = {}): Clock | undefined {
  if (!/^"?\s*\{\s*\\?["}]/.test(text)) return undefined;
  const value = jsonIn(text);
  if (value === undefined && text.includes('\\"') && !isUnescaped)
    return clockInJson(text.replaceAll('\\"', '"'), { isUnescaped: true });
  if (typeof value === 'string') return clockInJson(value);
  if (typeof value !== 'object' || value === null) return undefined;
  const clock = new Map<string, number>();
  for (const [host, count] of Object.entries(value)) {
    if (!isCount(count)) return undefined;
    clock.set(host, count);
  }

  // `JSON.parse` keeps only the last of two equal keys, and each key has a colon.
  if (text.split(':').length - 1 === clock.size) return clock;
  return withHosts(
    clock,
    Array.from(text.matchAll(JSON_STRING), ([key]) => JSON.parse(key)),
  );
}

const JSON_STRING = /"(?:[^"\\]|\\.)*"/g;

/** @param hosts the names in the clock, as they were written */
function withHosts(clock: Clock, hosts: readonly string[]): Clock {
  if (hosts.length === clock.size) return clock;
  const repeated = hosts.toSorted().find((host, i, sorted) => host === sorted[i + 1]);
  return repeated === undefined ? clock : new AmbiguousClock(clock, repeated);
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}

function positionalClock(text: string): PositionalClock | undefined {
  if (!/^(?:(?:\[|<<?|\()[\s,]*\d[\s\d,]*(?:\]|>>?|\))|\d+[ ,][ \d,]*\d)$/.test(text.trim()))
    return undefined;
  const counts = Array.from(text.matchAll(/\d+/g), ([digits]) => Number(digits));
  return counts.every(isCount) ? counts : undefined;
}

/** Names and whitespace have a bounded length, so that matching takes linear time on any input. */
const NAME = String.raw`(?:'(?<a>[^']*)'|"(?<b>[^"]*)"|(?<c>[^\s,;(){}[\]'"]{1,200}?))`;
const BLANKS = String.raw`\s{0,9}`;

/** Bracketed pairs, and bare pairs. */
const PAIRS = [
  String.raw`[({]${BLANKS}${NAME}${BLANKS}(?:=>|:>|[,.:\s])${BLANKS}(?<count>\d+)${BLANKS}[)}]`,
  String.raw`${NAME}${BLANKS}(?:=>|:>|[.:=])${BLANKS}(?<count>\d+)(?=[\s,;)}\]]|$)`,
].map((source) => new RegExp(source, 'g'));

function clockOfPairs(text: string): Clock | undefined {
  const pair = PAIRS.find((it) => /^[\s,;@#(){}[\]]*$/.test(text.replace(it, '')));
  if (pair === undefined) return undefined;
  const clock = new Map<string, number>();
  const hosts: string[] = [];
  for (const { groups } of text.matchAll(pair)) {
    const { a, b, c, count } = groups!;
    if (!isCount(Number(count))) return undefined;
    const host = a ?? b ?? c ?? '';
    hosts.push(host);
    clock.set(host, Number(count));
  }
  return withHosts(clock, hosts);
}

/** Whether a text is a clock that this host could have written. */
export function isClockOf(text: string, host: string): boolean {
  const clock = parseClock(text);
  if (!(clock instanceof Map)) return clock !== undefined;
  return clock.has(hostIn(clock, host)) || isInitial(clock, text, host);
}

/** Whether a clock with names is all zeros, and names the host. `{"dropped":0}` is no clock. */
export function isInitial(clock: Clock, written: string, host: string): boolean {
  if (clock.size > 0) return false;
  const names = clockWithZeros(written);
  return names instanceof Map && names.has(hostIn(names, host));
}

/** Strips `[bank]` or `bank:` to the host name, unless the clock uses that exact spelling. */
export function hostIn(clock: Clock | PositionalClock, written: string): string {
  return clock instanceof Map && clock.has(written) ? written : bareName(written);
}

export function isSameClock(a: Clock | PositionalClock, b: Clock | PositionalClock): boolean {
  if (!(a instanceof Map && b instanceof Map)) return String(a) === String(b);
  for (const [host, count] of a) if (b.get(host) !== count) return false;
  return a.size === b.size;
}
