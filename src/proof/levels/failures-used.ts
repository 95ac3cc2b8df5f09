import type { Execution, Model } from '../../kernel/index.js';
import { failuresOf } from '../../model/failures/failure-kinds.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { Walk } from '../../similarity/chain/chain.js';
import { count } from '../../support/text/count.js';
import type { ProofLevel } from './level.js';

/* Counts the failures that a step uses: the most in any one execution, also inside a ≈. */

/** In the textbook chain, a ≈ borrows one crash for each round after the one that it changes. */
export function textbookCrashes({ action, isLink, faulty, chain }: ProofLevel): number {
  return faulty.length + (isLink ? 0 : chain.model.rounds - ('round' in action ? action.round : 0));
}

/** A longer part of a chain would take too long to walk. */
const MAX_WALKED = 50_000;

/** Some executions of a step, and whether they are all of them. */
export interface Walked {
  readonly executions: readonly Execution[];
  readonly isComplete: boolean;
}

export function walked({ chain, from, links, path }: ProofLevel, most = MAX_WALKED): Walked {
  const walk = new Walk({ ...chain, name: () => '' }, from - path[0]!.from);
  const length = Math.min(most, Number(links));
  const executions = [
    walk.current.execution,
    ...Array.from({ length }, () => walk.next()!.execution),
  ];
  return { executions, isComplete: links <= most };
}

/** Such as `uses 2 crashes`. If some executions are unknown, it may only give the model's bound. */
export function failuresUsed({ executions, isComplete }: Walked, model: Model): string {
  const kind = failuresOf(model);
  const failuresIn = (it: Execution): number =>
    kind.blamesProcesses
      ? faultyIn(it).size
      : (it.omissions ?? []).flatMap(({ peers }) => peers).length;
  const most = executions.reduce((max, it) => Math.max(max, failuresIn(it)), 0);
  const isExact = isComplete || (kind.blamesProcesses && most === model.f);
  if (!isExact) return `uses ${kind.budget(model.f)}`;
  if (!executions.some((it) => it.omissions?.length)) return crashesUsed(most);
  return `uses ${count(most, kind.blamesProcesses ? 'faulty process' : 'lost message')}`;
}

export function crashesUsed(crashes: number): string {
  return crashes === 0 ? 'no failures' : `uses ${count(crashes, 'crash', 'crashes')}`;
}
