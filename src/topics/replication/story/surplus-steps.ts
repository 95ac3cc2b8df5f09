import { MAX_STEPS } from './story-schema.js';

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const COMMA = 0x2c;
const SPACE = 0x20;
const OPENING = [0x5b, 0x7b];
const CLOSING = [0x5d, 0x7d];

/**
 * Replaces most of the steps beyond the limit with spaces, in a copy of a story's JSON text.
 * Locating an error takes about 4 kB per step, which a huge story cannot afford. The copy still has
 * too many steps, and the same lines, so it is rejected with the same diagnostic.
 */
export function withoutSurplusSteps(bytes: Uint8Array): Uint8Array {
  const surplus = surplusIn(bytes);
  if (surplus === undefined) return bytes;

  const copy = new Uint8Array(bytes);
  for (let i = surplus.start; i < surplus.end; i++) {
    if ((copy[i] ?? 0) > SPACE) copy[i] = SPACE;
  }
  return copy;
}

/** The offsets of the comma after the last allowed step, and of the comma before the last step. */
function surplusIn(bytes: Uint8Array): { start: number; end: number } | undefined {
  const commas = commasBetweenSteps(bytes);
  const start = commas[MAX_STEPS - 1];
  const end = commas.at(-1);
  return start === undefined || end === undefined ? undefined : { start, end };
}

function commasBetweenSteps(bytes: Uint8Array): readonly number[] {
  const decoder = new TextDecoder();
  const commas: number[] = [];
  let depth = 0;
  let isInSteps = false;
  for (let i = 0; i < bytes.length; i++) {
    const byte = bytes[i] ?? 0;
    if (byte === QUOTE) {
      const end = closingQuote(bytes, i);
      // The last string before a top-level field's array is the field's name.
      if (depth === 1) isInSteps = decoder.decode(bytes.subarray(i + 1, end)) === 'steps';
      i = end;
    }
    depth += Number(OPENING.includes(byte)) - Number(CLOSING.includes(byte));

    if (byte === COMMA && depth === 2 && isInSteps) commas.push(i);
    if (depth < 2 && commas.length > 0) break;
  }
  return commas;
}

/** Returns the offset of the quote that ends a string, or the end of the text if there is none. */
function closingQuote(bytes: Uint8Array, opening: number): number {
  let i = opening + 1;
  while (i < bytes.length && bytes[i] !== QUOTE) i += bytes[i] === BACKSLASH ? 2 : 1;
  return i;
}
