import type { Random } from '../../src/support/random.js';

/** Numbers and words that may be right elsewhere. */
const USUAL = [
  ...['0', '1', '2', '3', '5', '9', '10', '999', '1000', '1001', '-1', '0.5', '2147483648'],
  ...['9007199254740993', '1e999', 'null', 'true', '{}', '[]', '""', '__proto__'],
].map((fragment) => Buffer.from(fragment));

/** What readers and terminals stumble over. */
const STRANGE = [
  ...['\u001b[31m', '\u001b]8;;x\u0007', '\0', '\r', '\n', '\t', '\u0085', '\u009b', '\u2028'],
  ...['\u202e', '\u2066', '\ufeff', 'é', '👻', '::error::x', '\\u0000', '\\ud800'],
  ...['{', '}', '[', ']', '"', ',', ':', '#', '~', '@', '!', '?', ' ', '  '],
].map((fragment) => Buffer.from(fragment));

/** Bytes that are not UTF-8: a stray one, a surrogate, an overlong slash. */
const BROKEN = [[0xff], [0xed, 0xa0, 0x80], [0xc0, 0xaf]].map((bytes) => Buffer.from(bytes));

/** A text with a few changes, mostly one or two; `other` lends parts of its own. */
export function mutated(random: Random, text: Buffer, other: Buffer): Buffer {
  let result = text;
  for (let more = true; more; more = random.below(3) === 0) result = changed(random, result, other);
  return result;
}

/** Puts something else in the place of a stretch, which may be empty. */
function changed(random: Random, text: Buffer, other: Buffer): Buffer {
  const [from, to] = stretchOf(random, text);
  // Like a file of which only half was written.
  if (random.below(50) === 0) return text.subarray(0, from);
  return Buffer.concat([text.subarray(0, from), insertion(random, text, other), text.subarray(to)]);
}

function insertion(random: Random, text: Buffer, other: Buffer): Buffer {
  const way = random.below(60);
  if (way === 0) return random.pick(BROKEN)!;
  if (way === 1) return Buffer.from([random.below(256)]);
  if (way < 10) return random.pick(STRANGE)!;
  if (way < 15) return Buffer.alloc(0);
  if (way < 35) return random.pick(USUAL)!;
  const source = way < 40 ? other : text;
  return source.subarray(...stretchOf(random, source));
}

/** Mostly a word or a number, sometimes a line, else any few bytes. */
function stretchOf(random: Random, text: Buffer): [number, number] {
  const from = random.below(text.length + 1);
  const way = random.below(8);
  const kind = way < 3 ? /[0-9]+/ : way < 5 ? /[a-z]+/i : way < 6 ? /\n[^\n]*/ : undefined;
  const found = kind?.exec(text.toString('latin1', from, from + 200));
  if (found) return [from + found.index, from + found.index + found[0].length];
  return [from, Math.min(text.length, from + random.below(random.below(30) + 1))];
}
