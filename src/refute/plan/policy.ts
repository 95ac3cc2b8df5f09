import { adversaryOf } from '../adversary/adversaries.js';
import { limitsFor, type SearchLimits } from '../search/extent.js';
import { beyondProof } from '../stages/chain.js';
import { type Inquiry, isSmall } from './inquiry.js';

/** One way to look for a counterexample. `stages.ts` runs them. */
export type Stage =
  /** The proof that no number of rounds is enough. */
  | { readonly kind: 'impossibility' }
  /** The chain of the lower bound. `samples` also reports that many decisions along it. */
  | { readonly kind: 'chain'; readonly samples?: number | undefined }
  | { readonly kind: 'exhaustive'; readonly limits: SearchLimits }
  | { readonly kind: 'random'; readonly limit: number; readonly seed: number };

/** The default number of random executions. */
const DRAWN = 10_000;

/**
 * The stages that answer a request, in order. The first counterexample ends the plan.
 * @param limits for an exhaustive search that the request does not ask for
 */
export function planOf(inquiry: Inquiry, limits: SearchLimits): readonly Stage[] {
  const requested = requestedStages(inquiry, limits);
  if (!mayBeImpossible(inquiry)) return requested;
  const impossibility = { kind: 'impossibility' } as const;
  return isRequestFirst(inquiry) ? [...requested, impossibility] : [impossibility, ...requested];
}

function requestedStages(
  { request: { method, properties } }: Inquiry,
  limits: SearchLimits,
): readonly Stage[] {
  switch (method?.kind) {
    case 'proof':
      return [{ kind: 'chain', samples: method.samples }];
    case 'exhaustive':
      return [{ kind: 'exhaustive', limits: limitsFor(method.limit) }];
    case 'random':
      return [{ kind: 'random', limit: method.limit ?? DRAWN, seed: method.seed ?? 1 }];
    case undefined:
      // The chain does not determine which property is violated.
      return [
        ...(properties === undefined ? [{ kind: 'chain' } as const] : []),
        { kind: 'exhaustive', limits },
      ];
  }
}

function mayBeImpossible({ simulator: { model }, problem, request: { method } }: Inquiry): boolean {
  const needsChain = method?.kind === 'proof' && method.trials !== undefined;
  return (
    adversaryOf(model).impossibility !== undefined &&
    model.rounds > 0 &&
    problem.agreement === 1 &&
    !needsChain
  );
}

/**
 * The crash chain and an exhaustive search give simpler counterexamples than the impossibility
 * proof, but they are only as fast in small models.
 */
function isRequestFirst({ simulator: { algorithm, model }, request }: Inquiry): boolean {
  const { method, properties } = request;
  if (method?.kind === 'random') return true;
  if (method?.kind === 'exhaustive') return model.n <= 3;
  if (properties !== undefined || beyondProof(algorithm.name, model, 1)) return false;
  return method?.samples !== undefined || isSmall(model);
}
