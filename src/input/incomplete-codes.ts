import type { Code } from './codes.js';

/** Returns true if the code means that no verdict was reached, although the input may be valid. */
export function isIncomplete(code: Code): boolean {
  return Object.hasOwn(INCOMPLETE, code);
}

/** The key type makes the compiler reject a list that omits a code with one of these suffixes. */
const INCOMPLETE: Record<Extract<Code, `${string}.${'too-large' | 'unchecked'}`>, true> = {
  'algorithm.too-large': true,
  'chain.too-large': true,
  'picture.too-large': true,
  'proof.too-large': true,
  'simplices.too-large': true,
  'spans.too-large': true,
  'story.too-large': true,
  'trace.unchecked': true,
  'view.too-large': true,
};
