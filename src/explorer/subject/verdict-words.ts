import type { Model } from '../../kernel/model/model.js';
import {
  isLasting,
  type LastingShortfall,
  predicateOf,
} from '../../proof/verdict/explain-shortfall.js';
import type { FinalVerdict } from '../../proof/verdict/judge.js';
import { isWarning, shortfallHint } from '../../report/chain/shortfall-hint.js';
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
  return { kind: verdict.word, words: [...description, ...lastingSentences(verdict)] };
}

/** The sentences that say what a proof would not cover even with all its links. */
export function lastingSentences(verdict: FinalVerdict): readonly string[] {
  return lastingShortfalls(verdict).map((shortfall) => `This file ${predicateOf(shortfall)}.`);
}

/** The hints that `check` gives for those shortfalls, without the options that it suggests. */
export function lastingHints(verdict: FinalVerdict, model: Model | undefined): readonly string[] {
  return lastingShortfalls(verdict).flatMap((shortfall) => shortfallHint(shortfall, model) ?? []);
}

function lastingShortfalls({ shortfalls, caveats }: FinalVerdict): readonly LastingShortfall[] {
  return [...shortfalls, ...caveats.filter(isWarning)].filter(isLasting);
}
