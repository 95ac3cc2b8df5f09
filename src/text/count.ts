/** The word that goes with a number: `one` or `many`, as in `is` or `are`. */
export function plural(n: number | bigint, one: string, many = pluralOf(one)): string {
  return n === 1 || n === 1n ? one : many;
}

/** A number of things: `1 link`, `3 links`, `2 processes`. */
export function count(n: number | bigint, one: string, many?: string): string {
  return `${n} ${plural(n, one, many)}`;
}

/** The same for large numbers: `26,166 links`, `4.38 · 10^191 links`. */
export function groupedCount(n: number | bigint, one: string, many?: string): string {
  return `${abbreviated(BigInt(n))} ${plural(n, one, many)}`;
}

function pluralOf(noun: string): string {
  return /(?:s|sh|ch|x)$/.test(noun) ? `${noun}es` : `${noun}s`;
}

/**
 * A whole number as people read it: 1,234,567. Without the language tables of `toLocaleString`,
 * whose first use costs more than some answers.
 */
export function grouped(number: bigint | number): string {
  return String(number).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** The same; of a number with more than 30 digits only the first three and how many there are. */
export function abbreviated(number: bigint): string {
  const digits = String(number);
  if (digits.length <= 30) return grouped(number);
  return `${digits[0]}.${digits.slice(1, 3)} · 10^${digits.length - 1}`;
}

const WORDS: readonly string[] = ['first', 'second', 'third'];
const SUFFIXES: readonly string[] = ['th', 'st', 'nd', 'rd'];

/** The place of a thing in a list: `first`, `second`, `third`, `4th`, `21st`. */
export function ordinal(place: number): string {
  const isTeen = Math.floor(place / 10) % 10 === 1;
  const suffix = (isTeen ? undefined : SUFFIXES[place % 10]) ?? 'th';
  return WORDS[place - 1] ?? `${place}${suffix}`;
}

const PREFIX = { process: 'p', server: 'p', round: '' };

/**
 * All that there are, by their numbers: `the processes are p0 to p3`, `the rounds are 1 and 2`,
 * `the only round is 1`, `there are no rounds`.
 */
export function range(thing: keyof typeof PREFIX, first: number, last: number): string {
  const [from, to] = [PREFIX[thing] + first, PREFIX[thing] + last];
  const things = plural(2, thing);
  if (last < first) return `there are no ${things}`;
  if (last === first) return `the only ${thing} is ${from}`;
  return `the ${things} are ${from} ${last === first + 1 ? 'and' : 'to'} ${to}`;
}
