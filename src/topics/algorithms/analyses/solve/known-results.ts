/*
 * The known results for any n (docs/more/other-models.md). A row only proposes an answer: `solve`
 * has the kernel check each construction, and `refute` each algorithm, before it reports them.
 */

import type { AgreementProblem, Model } from '../../../../kernel/model/model.js';
import {
  type AlgorithmFailures,
  type AlgorithmModel,
  failuresName,
} from '../../../../model/failures/adversary.js';
import { lyingProof, type NamedWindows } from '../../../../proof/byzantine/construction.js';
import type { Chain } from '../../../../similarity/chain/chain.js';
import {
  constructedChain,
  hasTwoHalves,
  textbookModelFor,
} from '../../../../similarity/generate/construction.js';
import { provableRounds } from '../../../../similarity/generate/provable.js';
import { bundled } from '../../algorithm/bundled/bundled.js';
import { followP0 } from '../../algorithm/bundled/lost-messages/follow-p0.js';

/** Why one construction rules out every number of rounds. */
export type KnownTheorem = 'message-loss' | 'byzantine' | 'two-halves';

/** A model and its problem, in the terms that the rows use. */
interface Facts extends Pick<Model, 'n' | 'f'> {
  readonly model: Model;
  readonly failures: AlgorithmFailures;
  readonly problem: 'consensus' | 'broadcast' | 'commit';
  readonly validity: AgreementProblem['validity'];
  readonly uniform: boolean;
}

type KnownResult = { readonly applies: (facts: Facts) => boolean } & (
  | { readonly windows: (model: Model) => NamedWindows | undefined }
  /** With a `theorem`, there is such a chain for every number of rounds. */
  | { readonly chain: (model: Model) => Chain | undefined; readonly theorem?: KnownTheorem }
  | {
      /** The name of a bundled algorithm. */
      readonly algorithm: string;
      /** Its number of rounds, if that is not its own. */
      readonly rounds?: (n: number, f: number) => number;
      /** The largest f for which the default limit can be enough to prove it. */
      readonly maxProvableF?: number;
      /** The round by which it decides with e crashes, if that can be before its last round. */
      readonly decidesBy?: (e: number, facts: Facts) => number;
    }
);

/** Among the algorithms with the fewest rounds, the first is preferred. */
const KNOWN_RESULTS: readonly KnownResult[] = [
  // Fischer, Lynch and Merritt: n > 3f. Validity must apply despite a Byzantine process.
  {
    applies: ({ failures, model, problem }) =>
      failures === 'byzantine' && model.problem !== undefined && problem !== 'commit',
    windows: ({ n, f, problem }) =>
      lyingProof({ n, f, validity: problem?.validity === 'sender' ? 'sender' : undefined }),
  },
  // Santoro and Widmayer, and the two generals: f ≥ n−1 lost messages per round.
  {
    applies: ({ model }) => provableRounds(model) === Number.POSITIVE_INFINITY,
    chain: constructedChain,
    theorem: 'message-loss',
  },
  // Uniform agreement with general omissions needs n > 2f.
  { applies: ({ model }) => hasTwoHalves(model), chain: constructedChain, theorem: 'two-halves' },
  // The textbook's f+1 rounds, and Keidar and Rajsbaum's e+2 rounds for uniform agreement.
  { applies: () => true, chain: constructedChain },

  {
    applies: (it) => isClean(it) && it.problem === 'consensus',
    algorithm: 'floodset',
    rounds: () => 1,
  },
  {
    applies: (it) => isClean(it) && it.problem === 'commit',
    algorithm: 'commit-bit',
    rounds: () => 1,
  },
  {
    applies: (it) => isClean(it) && it.problem === 'broadcast',
    algorithm: 'relay-once',
    rounds: () => 1,
  },
  { applies: (it) => canFlood(it) && it.problem === 'consensus', algorithm: 'floodset' },
  { applies: (it) => canFlood(it) && it.problem === 'commit', algorithm: 'commit-bit' },
  {
    applies: (it) =>
      (onlyCrashes(it) || it.failures === 'send-omission') && it.problem !== 'commit',
    algorithm: 'rotating-coordinator',
  },
  {
    applies: (it) => (onlyCrashes(it) || (omits(it) && !it.uniform)) && it.problem !== 'commit',
    algorithm: 'relay-once',
  },
  {
    applies: (it) => onlyCrashes(it) && !it.uniform,
    algorithm: 'early-count',
    decidesBy: (e) => e + 1,
  },
  {
    applies: (it) => onlyCrashes(it) && it.uniform,
    algorithm: 'uniform-early',
    decidesBy: (e, { f }) => (e <= f - 2 ? e + 2 : e + 1),
  },
  {
    applies: (it) => canFlood(it) && omits(it) && it.problem === 'consensus',
    algorithm: 'early-floodset',
    decidesBy: (e) => e + 1,
  },
  {
    applies: (it) => omits(it) && it.n > 2 * it.f && it.problem === 'consensus',
    algorithm: 'trusted-flooding',
  },
  { applies: (it) => losesFew(it) && it.problem !== 'commit', algorithm: 'follow-p0' },
  // Every input spreads as fast as p0's, so all processes decide the minimum of all inputs.
  {
    applies: (it) => losesFew(it) && it.problem !== 'broadcast',
    algorithm: 'floodset',
    rounds: followP0.rounds,
  },
  {
    applies: (it) => (hasQuorums(it) || isByzantinePair(it)) && it.problem === 'broadcast',
    algorithm: 'oral-messages',
    rounds: (n, f) => Math.min(f + 1, n - 1),
    maxProvableF: 1,
  },
  {
    applies: (it) => isByzantinePair(it) && (it.validity === 'weak' || it.problem === 'commit'),
    algorithm: 'eig-majority',
    rounds: () => 1,
  },
  {
    applies: (it) => hasQuorums(it) && it.problem === 'consensus' && it.n === 3 * it.f + 1,
    algorithm: 'eig-majority',
    maxProvableF: 1,
  },
  {
    applies: (it) => hasQuorums(it) && it.problem === 'consensus' && it.n > 3 * it.f + 1,
    algorithm: 'eig-committee',
    maxProvableF: 1,
  },
  { applies: (it) => hasQuorums(it) && it.problem === 'consensus', algorithm: 'phase-king-3' },
];

/** The bundled algorithms that `solve` may write. */
export const KNOWN_ALGORITHMS: ReadonlySet<string> = new Set(
  KNOWN_RESULTS.flatMap((row) => ('algorithm' in row ? row.algorithm : [])),
);

/** Whether a process's messages of one round reach either all processes or none. */
function isClean({ failures, f }: Facts): boolean {
  return failures === 'clean-crash' || f === 0;
}

function onlyCrashes({ failures }: Facts): boolean {
  return failures === 'crash' || failures === 'one-per-round' || failures === 'clean-crash';
}

/** Whether a round without a crash gives the same messages to all processes that must agree. */
function canFlood(facts: Facts): boolean {
  return onlyCrashes(facts) || (facts.failures === 'receive-omission' && !facts.uniform);
}

function losesFew({ failures, n, f }: Facts): boolean {
  return failures === 'message-loss' && f <= n - 2;
}

function omits({ failures }: Facts): boolean {
  return failures.endsWith('-omission');
}

/** With two processes, agreement is trivial once one of them is Byzantine. */
function isByzantinePair({ failures, n }: Facts): boolean {
  return failures === 'byzantine' && n === 2;
}

function hasQuorums({ failures, n, f }: Facts): boolean {
  return failures === 'byzantine' && n > 3 * f;
}

/** The proof that no number of rounds is enough with Byzantine failures, if there is one. */
export function knownWindows(model: Model): NamedWindows | undefined {
  return rowsFor(model).flatMap((row) => ('windows' in row ? (row.windows(model) ?? []) : []))[0];
}

/** The theorem by which every number of rounds has a chain, if there is one. */
export function knownTheorem(model: Model): KnownTheorem | undefined {
  return rowsFor(model).flatMap((row) => ('theorem' in row ? row.theorem : []))[0];
}

/** A chain that rules out the model's number of rounds, for the kernel's form of the model. */
export function knownChain(model: Model): Chain | undefined {
  const [row] = rowsFor(model).filter((it) => 'chain' in it);
  // The kernel's model has more chains than one with clean crashes.
  return textbookModelFor(model) || !('adversary' in model)
    ? row?.chain(forKernel(model))
    : undefined;
}

/** A bundled algorithm, and the number of rounds in which it should solve a problem. */
export interface KnownAlgorithm {
  readonly name: string;
  readonly rounds: number;
  /** Whether its proof is known to take more work than the default limit allows. */
  readonly needsHigherLimit: boolean;
}

/** The algorithms that should meet the problem's deadline, those with the fewest rounds first. */
export function knownAlgorithms(model: Model): readonly KnownAlgorithm[] {
  const { n, f, problem } = model;
  const facts = factsOf(model);
  return rowsFor(model)
    .filter((row) => 'algorithm' in row)
    .flatMap(({ algorithm: name, rounds: roundsFor, decidesBy, maxProvableF = f }) => {
      const rounds = (roundsFor ?? bundled.get(name)!.rounds)(n, f);
      const known = { name, rounds, needsHigherLimit: f > maxProvableF };
      const isInTime = (round: number, e: number): boolean =>
        e > f || Math.min(rounds, decidesBy?.(e, facts) ?? rounds) <= round;
      const isNeeded = decidesBy === undefined || problem?.deadline !== undefined;
      return isNeeded && (problem?.deadline ?? []).every(isInTime) ? known : [];
    })
    .toSorted((a, b) => a.rounds - b.rounds);
}

function rowsFor(model: Model): readonly KnownResult[] {
  const facts = factsOf(model);
  return KNOWN_RESULTS.filter(({ applies }) => applies(facts));
}

function factsOf(model: Model): Facts {
  const { validity = 'weak', uniform = false }: Partial<AgreementProblem> = model.problem ?? {};
  const problem =
    validity === 'sender' ? 'broadcast' : validity === 'commit' ? validity : 'consensus';
  return {
    model,
    n: model.n,
    f: model.f,
    failures: failuresName(model),
    problem,
    validity,
    uniform,
  };
}

/**
 * The model in which the kernel, the trusted checker, checks a chain. The kernel's chains have
 * neither Byzantine failures nor clean crashes, so both become ordinary crashes. That is sound
 * because a Byzantine process can crash, and a chain for clean crashes has no other crashes.
 */
export function forKernel({ adversary, failures, ...model }: AlgorithmModel): Model {
  return adversary || !failures ? model : { ...model, failures };
}
