/** Chooses the singular or plural form for a number, such as `is` or `are`. */
export function plural(n: number | bigint, one: string, many = pluralOf(one)): string {
  return n === 1 || n === 1n ? one : many;
}

/** A number of things: `1 link`, `3 links`, `2 processes`. */
export function count(n: number | bigint, one: string, many?: string): string {
  return `${n} ${plural(n, one, many)}`;
}

/** Like `count`, for large numbers: `26,166 links`, `4.38 · 10^191 links`. */
export function groupedCount(n: number | bigint, one: string, many?: string): string {
  return `${abbreviated(BigInt(n))} ${plural(n, one, many)}`;
}

function pluralOf(noun: string): string {
  return /(?:s|sh|ch|x)$/.test(noun) ? `${noun}es` : `${noun}s`;
}

/**
 * Formats an integer with thousands separators. Avoids `toLocaleString`, whose first call takes
 * longer than some commands do.
 */
export function grouped(number: bigint | number): string {
  return String(number).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** Like `grouped`, but uses scientific notation for numbers with more than `maxDigits`. */
export function abbreviated(number: bigint, maxDigits = 30): string {
  const digits = String(number);
  if (digits.length <= maxDigits) return grouped(number);
  return `${digits[0]}.${digits.slice(1, 3)} · 10^${digits.length - 1}`;
}

const BYTE_UNITS: readonly string[] = ['kB', 'MB', 'GB', 'TB', 'PB', 'EB'];

/** Formats a size in decimal units, rounded down: `12 bytes`, `1.4 kB`, `33 PB`. */
export function byteSize(bytes: bigint): string {
  const power = Math.floor((String(bytes).length - 1) / 3);
  const unit = BYTE_UNITS[power - 1];
  if (unit === undefined) return groupedCount(bytes, 'byte');
  return `${Number((10n * bytes) / 1000n ** BigInt(power)) / 10} ${unit}`;
}

const WORDS: readonly string[] = ['first', 'second', 'third'];
const SUFFIXES: readonly string[] = ['th', 'st', 'nd', 'rd'];

/** Formats an ordinal: `first`, `second`, `third`, `4th`, `21st`. */
export function ordinal(place: number): string {
  const isTeen = Math.floor(place / 10) % 10 === 1;
  const suffix = (isTeen ? undefined : SUFFIXES[place % 10]) ?? 'th';
  return WORDS[place - 1] ?? `${place}${suffix}`;
}

const PREFIX = { process: 'p', server: 'p', round: '' };

/**
 * Describes a valid range: `the processes are p0 to p3`, `the rounds are 1 and 2`, `the only round
 * is 1`, `there are no rounds`.
 */
export function range(thing: keyof typeof PREFIX, first: number, last: number): string {
  const [from, to] = [PREFIX[thing] + first, PREFIX[thing] + last];
  const things = plural(2, thing);
  if (last < first) return `there are no ${things}`;
  if (last === first) return `the only ${thing} is ${from}`;
  return `the ${things} are ${from} ${last === first + 1 ? 'and' : 'to'} ${to}`;
}
