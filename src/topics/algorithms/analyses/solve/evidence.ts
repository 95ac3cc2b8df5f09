/*
 * Nothing in `solve` is trusted: a result counts once the kernel (the trusted checkers in
 * `src/kernel`) or `refute` has confirmed it.
 */

import { windowProofFault } from '../../../../kernel/byzantine/checker.js';
import { Checker } from '../../../../kernel/chain/checker.js';
import type { Model } from '../../../../kernel/model/model.js';
import { failuresName } from '../../../../model/failures/adversary.js';
import type { NamedWindows } from '../../../../proof/byzantine/construction.js';
import { checkingProof } from '../../../../proof/lemmas/check.js';
import { readProof } from '../../../../proof/lemmas/format/kernel-proof.js';
import { textbookProof } from '../../../../proof/lemmas/textbook.js';
import { type Chain, stepsFrom } from '../../../../similarity/chain/chain.js';
import type { DecisionTable } from '../../../../similarity/problem-search/search.js';
import { bytesOf } from '../../../../support/input/bytes.js';
import { type AsyncWork, scaleProgress, type Work } from '../../../../support/work.js';
import { bundled } from '../../algorithm/bundled/bundled.js';
import type { SearchLimits } from '../../engine/search/extent.js';
import type { Proven } from '../plan/refutation.js';
import type { Request } from '../plan/request.js';
import { refuteInSteps } from '../refute.js';
import { tableAlgorithm } from './table-algorithm.js';

/**
 * Why no algorithm has this many rounds or fewer. The evidence is a `chain` that was checked link
 * by link, a `proof` that abbreviates a long chain with lemmas, or the `windows` (executions) of
 * the hexagon argument for n ≤ 3f.
 */
export type Impossibility = {
  readonly kind: 'impossible';
  readonly rounds: number;
  /** The last round in which something fails. */
  readonly lastFailure: number;
} & (
  | { readonly by: 'chain'; readonly chain: Chain; readonly links: bigint }
  | {
      readonly by: 'proof';
      readonly text: string;
      /** The model in which the proof was checked. */
      readonly model: Model;
      readonly chain: Chain;
      readonly links: bigint;
    }
  | { readonly by: 'windows'; readonly proof: NamedWindows }
);

/** An algorithm with this many rounds: a `bundled` one, or the `module` of a decision table. */
export type Possibility = {
  readonly kind: 'possible';
  readonly rounds: number;
  readonly proven: Proven;
} & ({ readonly bundled: string } | { readonly bundled?: undefined; readonly module: string });

/** Has the kernel check a chain for a problem. */
export function* checkedChain(chain: Chain): Work<Impossibility> {
  const checker = new Checker(chain.model, 'bound');
  let lastFailure = 0;
  for (const { execution, witness } of stepsFrom(chain)) {
    checker.push(execution, witness);
    for (const { round } of [...execution.crashes, ...(execution.omissions ?? [])])
      lastFailure = Math.max(lastFailure, round);
    if (checker.count % 1024 === 0) yield checker.count;
  }
  const verdict = checker.verdict();
  if (verdict.kind === 'rejected') throw new Error(`a chain was rejected: ${verdict.fault.code}`);
  const { rounds } = chain.model;
  const links = BigInt(verdict.links);
  return { kind: 'impossible', rounds, lastFailure, by: 'chain', chain, links };
}

/**
 * Has the kernel check the textbook lower bound for crashes at this size, written as a proof with
 * lemmas. Returns undefined if the check reaches its limit.
 * @param chain the part of the proof that the problem needs
 */
export async function* checkedProof(
  { n, f, rounds }: Model,
  chain: Chain,
): AsyncWork<Impossibility | undefined> {
  const model = { n, f, rounds };
  const text = textbookProof(model);
  const read = await readProof([bytesOf(text)]);
  if (read.kind === 'invalid') throw new Error(read.diagnostic.message);
  const verdict = yield* checkingProof(read.proof, model, 'bound');
  if (verdict.kind === 'too-long') return undefined;
  if (verdict.kind === 'rejected') throw new Error(`a proof was rejected: ${verdict.fault.code}`);
  const extent = { rounds: chain.model.rounds, lastFailure: rounds };
  return { kind: 'impossible', ...extent, by: 'proof', text, model, chain, links: verdict.links };
}

/** Has the kernel check that no number of rounds is enough if n ≤ 3f. */
export function checkedWindows(proof: NamedWindows, { rounds }: Model): Impossibility {
  if (windowProofFault(proof)) throw new Error('the proof for n ≤ 3f was rejected');
  return { kind: 'impossible', rounds, lastFailure: rounds, by: 'windows', proof };
}

/** An algorithm is `unchecked` if its proof is out of reach, or needs assumptions. */
export type FailedProof = 'refuted' | 'unchecked';

/** Has `refute` test a bundled algorithm. */
export function* provenBundled(
  model: Model,
  name: string,
  limits: SearchLimits,
): Work<Possibility | FailedProof> {
  const work = refuteInSteps(bundled.get(name)!, requestFor(model), undefined, limits);
  // The number of states stands still for a whole round, so only the time is worth showing.
  const proven = yield* scaleProgress(work, 0, 0);
  if (proven.kind === 'refuted') return 'refuted';
  if (proven.kind !== 'proven' || proven.assumptions?.length) return 'unchecked';
  return { kind: 'possible', rounds: model.rounds, bundled: name, proven };
}

/** Has `refute` test a decision table. Returns undefined unless it is proven. */
export function* provenTable(table: DecisionTable): Work<Possibility | undefined> {
  const { algorithm, module } = tableAlgorithm(table);
  // The search has bounded a decision table's size, and its code changes no variable.
  const statelessSearch = { method: { kind: 'exhaustive' }, assumeStateless: true } as const;
  const proven = yield* refuteInSteps(algorithm, {
    ...requestFor(table.model),
    ...statelessSearch,
  });
  if (proven.kind !== 'proven') return undefined;
  return { kind: 'possible', rounds: table.model.rounds, module, proven };
}

function requestFor(model: Model): Request {
  const { n, f, rounds, problem = { validity: 'weak' } } = model;
  return { n, f, rounds, failures: failuresName(model), ...problem, shrinkLimit: 0 };
}
