import type { Model } from '../../kernel/model/model.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import { count } from '../../words/count.js';

/** A moving picture of a larger model is unreadable. */
export const MOST_DRAWN = { n: 8, rounds: 5 } as const;

/** The largest model whose executions are easy to read in a picture. */
const MOST = { n: 5, rounds: 3 } as const;

/**
 * The model that the tour of a proof uses: the same one if it is small, else a smaller one with the
 * same proof. As many processes may crash as there are rounds, since more of them change nothing.
 */
export function tourModel({ n, rounds }: Model): Model {
  const shown = Math.max(1, Math.min(rounds, MOST.rounds));
  return { n: Math.max(shown + 2, Math.min(n, MOST.n)), f: shown, rounds: shown };
}

/** Says for which model the tour tells the proof, if that is not the one of the page. */
export function tourNote(model: Model, shown: Model): string | undefined {
  if (isSameChain(model, shown)) return undefined;
  const { n, f, rounds } = shown;
  const size = `${n} processes, ${count(rounds, 'round')} and ${count(f, 'crash', 'crashes')}`;
  return `The tour shows the same proof for ${size}.`;
}

/** Whether the tour shows the chain of the proof itself. */
export function isSameChain(model: Model, shown: Model): boolean {
  const { n, f, rounds, failures = 'crash', values = 2 } = model;
  const isUsual = failures === 'crash' && values === 2;
  return isUsual && n === shown.n && f === shown.f && rounds === shown.rounds;
}

/** The tour and the exercises tell the proof by crashes, which holds where processes may fail. */
export function hasTour(model: Model): boolean {
  return failuresOf(model).blamesProcesses;
}
