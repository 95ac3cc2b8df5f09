import { lastingReason } from '../../proof/verdict/explain-shortfall.js';
import type { FinalVerdict } from '../../proof/verdict/judge.js';
import type { PageRejection, VerdictWords } from './subject.js';

/**
 * What a page says about a proof in which nothing is false.
 * @param description what the proof shows, in sentences
 */
export function verdictWords(
  verdict: FinalVerdict,
  description: readonly string[],
): Exclude<VerdictWords, PageRejection> {
  if (verdict.word === 'rejected') {
    throw new Error('a rejected proof is described as a valid one');
  }
  return { kind: verdict.word, words: [...description, ...lastingSentence(verdict)] };
}

/** The sentence that says why a proof would be unfinished even with all its links, if it would. */
export function lastingSentence({ shortfalls }: FinalVerdict): readonly string[] {
  const reason = lastingReason(shortfalls);
  return reason ? [`This file ${reason}.`] : [];
}
