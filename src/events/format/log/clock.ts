/**
 * A vector clock (Fidge, Mattern): how many events of each host an event knows, itself included.
 * Hosts of which it knows no event are left out.
 */
export type Clock = ReadonlyMap<string, number>;

/** Event number `count` (from 1) of a host. */
export interface Source {
  readonly host: string;
  readonly count: number;
}

/**
 * The events of other hosts that `clock` knows and the clock before it did not, the latest of each
 * host.
 */
export function news(host: string, clock: Clock, before: Clock | undefined): readonly Source[] {
  const found: Source[] = [];
  for (const [other, count] of clock)
    if (other !== host && count > (before?.get(other) ?? 0)) found.push({ host: other, count });
  return found;
}

/**
 * Leaves out the sources that another source knows: the host learnt of them from that one.
 * `clockOf` is the clock of an event.
 */
export function direct(
  sources: readonly Source[],
  clockOf: (source: Source) => Clock | undefined,
): readonly Source[] {
  const knows = (a: Source, b: Source) => (clockOf(a)?.get(b.host) ?? 0) >= b.count;
  return sources.filter(
    (source) => !sources.some((other) => knows(other, source) && !knows(source, other)),
  );
}

/** A clock without names: each host has a place in it. */
export type ClockOfPlaces = readonly number[];

/**
 * Parses a vector clock in one of the notations in use:
 *
 * - JSON, `{"a":1,"b":2}`, also with escapes as in a string of TLA+, `{\"a\":1}`
 * - pairs of Erlang, Lisp or TLA+, `[{a,1},{b,2}]`, `((a . 1) (b . 2))`, `(a :> 1 @@ b :> 2)`
 * - a list, `a:1, b:2`, `a=1 b=2`, `a.1 b.2`
 * - numbers alone, `[1, 2]`, `<<1, 2>>`, `<1,2>`, `1,2`
 * - any of these with the name of its type, `map[a:1]`, `%{a: 1}`, `Counter({'a': 1})`
 *
 * Typographic quotation marks count as plain ones. Returns undefined for everything else.
 */
export function parseClock(text: string): Clock | ClockOfPlaces | undefined {
  const plain = text.replaceAll(/[“”„‟]/g, '"');
  return bareClock(plain) ?? bareClock(plain.replace(TYPED, '$1$2'));
}

const TYPED = /^(?:[\w.]+\((?:<[^<>]*>, )?([{[].*)\)|[%\w.=]+([{[(<].*))$/;

function bareClock(text: string): Clock | ClockOfPlaces | undefined {
  return clockInJson(text) ?? clockOfPlaces(text) ?? clockOfPairs(text);
}

function clockInJson(text: string): Clock | undefined {
  if (!/^"?\s*\{\s*\\?["}]/.test(text)) return undefined;
  const value = parseJson(text) ?? parseJson(text.replaceAll('\\"', '"'));
  if (typeof value === 'string') return clockInJson(value);
  if (typeof value !== 'object' || value === null) return undefined;
  const clock = new Map<string, number>();
  for (const [host, count] of Object.entries(value)) {
    if (!isCount(count)) return undefined;
    if (count > 0) clock.set(host, count);
  }
  return clock;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}

function clockOfPlaces(text: string): ClockOfPlaces | undefined {
  if (!/^(?:(?:\[|<<?|\()[\s,]*\d[\s\d,]*(?:\]|>>?|\))|\d+,[ \d,]*\d)$/.test(text))
    return undefined;
  const counts = Array.from(text.matchAll(/\d+/g), ([digits]) => Number(digits));
  return counts.every(isCount) ? counts : undefined;
}

/** A name and blanks are not endless, so that no text takes more than linear time. */
const NAME = String.raw`(?:'(?<a>[^']*)'|"(?<b>[^"]*)"|(?<c>[^\s,;(){}[\]'"]{1,200}?))`;
const BLANKS = String.raw`\s{0,9}`;

/** Pairs in brackets of their own, and pairs without them. */
const PAIRS = [
  String.raw`[({]${BLANKS}${NAME}${BLANKS}(?:=>|:>|[,.:\s])${BLANKS}(?<count>\d+)${BLANKS}[)}]`,
  String.raw`${NAME}${BLANKS}(?:=>|:>|[.:=])${BLANKS}(?<count>\d+)(?=[\s,;)}\]]|$)`,
].map((source) => new RegExp(source, 'g'));

function clockOfPairs(text: string): Clock | undefined {
  const pair = PAIRS.find((it) => /^[\s,;@#(){}[\]]*$/.test(text.replace(it, '')));
  if (pair === undefined) return undefined;
  const clock = new Map<string, number>();
  for (const { groups } of text.matchAll(pair)) {
    const { a, b, c, count } = groups!;
    if (!isCount(Number(count))) return undefined;
    if (Number(count) > 0) clock.set((a ?? b ?? c)!, Number(count));
  }
  return clock;
}

/** Whether a text is a clock that this host can have written. */
export function isClockOf(text: string, host: string): boolean {
  const clock = parseClock(text);
  return clock instanceof Map ? clock.has(hostIn(clock, host)) : clock !== undefined;
}

/** The host that `[bank]` or `bank:` stands for, unless the clock calls it just so. */
export function hostIn(clock: Clock | ClockOfPlaces, written: string): string {
  const bare = written.replace(/^\[(.+)\]:?$/, '$1');
  if (!(clock instanceof Map)) return bare;
  return clock.has(written) ? written : bare.replace(/:$/, '');
}

export function isSameClock(a: Clock | ClockOfPlaces, b: Clock | ClockOfPlaces): boolean {
  if (!(a instanceof Map && b instanceof Map)) return String(a) === String(b);
  for (const [host, count] of a) if (b.get(host) !== count) return false;
  return a.size === b.size;
}
