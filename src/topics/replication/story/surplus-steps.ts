import { COLON, COMMA, JsonScanner } from '../../../support/input/json/scanner.js';
import { MAX_STEPS } from './story-schema.js';

const SPACE = 0x20;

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
  const scanner = new JsonScanner(2);
  const commas: number[] = [];
  let isInSteps = false;
  for (let i = scanner.next(bytes, 0); i < bytes.length; i = scanner.next(bytes, i + 1)) {
    const { depth } = scanner;
    if (bytes[i] === COLON && depth === 1) isInSteps = scanner.lastString === 'steps';
    if (bytes[i] === COMMA && depth === 2 && isInSteps) commas.push(i);
    if (depth < 2 && commas.length > 0) break;
  }
  return commas;
}
