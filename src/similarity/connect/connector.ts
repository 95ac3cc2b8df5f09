import { similarity } from '../../kernel/chain/similarity.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { executionFault } from '../../model/failures/execution-fault.js';
import { nameOrNotation } from '../../model/notation/textbook-name.js';
import { once } from '../../support/collections/lazy.js';
import { LimitReached, type Work } from '../../support/work.js';
import { type IterableChain, iterable } from '../chain/chain.js';
import { linkTo } from '../chain/changes-between.js';
import { type Derivation, type Link, lemmaOf } from '../chain/derivation.js';
import { EXECUTION_NAMES } from '../chain/name.js';
import { named } from '../chain/step-action.js';
import { searchableGraph, shortestBetween } from '../graph/between.js';
import type { SimilarityGraph } from '../graph/similarity-graph.js';
import { hasMoreWitnesses } from '../link/deadline-witness.js';
import { type CrashPaths, crashPathsIn } from './crash-path.js';
import { isConstructive, type Separation, separation } from './critical-round.js';

/** Whether A ≈ B. The chain has at least one link, and the kernel has not checked it. */
export type Connection =
  | {
      readonly kind: 'connected';
      /** A constructed chain is built on first access. */
      readonly chain: IterableChain;
      /**
       * Set if the chain comes from `CrashPaths.between`, and not from a search or a single link.
       * @internal
       */
      readonly isConstructed?: true | undefined;
    }
  /** A search gives no reason. */
  | { readonly kind: 'separate'; readonly reason: Separation | undefined }
  | { readonly kind: 'undecided' };

const UNDECIDED: Connection = { kind: 'undecided' };

/**
 * Decides A ≈ B for valid executions of one model, and builds the chain. The construction takes
 * polynomial time and decides every question about crash failures with n ≥ f+2 and no deadline.
 * Other models may need a search of all executions, whose graph is kept for further questions.
 */
export class Connector {
  readonly #paths: CrashPaths | undefined;
  #graph: SimilarityGraph | LimitReached | undefined;

  constructor(readonly model: Model) {
    this.#paths = crashPathsIn(model);
  }

  /**
   * Answers with the construction if it can, and otherwise with a search. With one crash per round
   * the search comes first, so that a gap gets the same chain as in earlier releases.
   */
  *connect(from: Execution, to: Execution): Work<Connection> {
    const constructed = this.construct(from, to);
    const isFallback =
      this.#paths?.spelling && constructed.kind === 'connected' && constructed.isConstructed;
    if (constructed.kind !== 'undecided' && !isFallback) return constructed;
    const found = yield* this.search(from, to);
    return found.kind === 'undecided' ? constructed : found;
  }

  /** Builds a chain from the textbook's lemmas. It is lazy, so it may have any length. */
  construct(from: Execution, to: Execution): Connection {
    const fault = executionFault(this.model, from) ?? executionFault(this.model, to);
    if (fault) throw new RangeError(`invalid execution: ${fault.code}`);
    // Comparing all views takes much longer than finding the critical round, so it is put off.
    const link = once(() => singleLink(this.model, from, to));
    const paths = this.#paths;
    const applies =
      paths &&
      [from, to].every((it) => !it.omissions?.length && it.crashes.length <= paths.model.f);
    const reason = applies ? separation(paths.model, from, to) : undefined;
    if ((!applies || reason) && !link())
      return reason && isConstructive(this.model) ? { kind: 'separate', reason } : UNDECIDED;
    const chain = once(() => {
      const only = link();
      return only
        ? this.#chain(from, to, [only])
        : this.#chain(from, to, paths!.between(from, to), paths!.spelling);
    });
    return {
      kind: 'connected',
      get chain() {
        return chain();
      },
      get isConstructed() {
        return link() ? undefined : true;
      },
    };
  }

  /** Searches for a shortest chain, without the links that uniform agreement and deadlines add. */
  *search(from: Execution, to: Execution): Work<Connection> {
    try {
      this.#graph ??= yield* searchableGraph(this.model);
    } catch (error) {
      if (!(error instanceof LimitReached)) throw error;
      this.#graph = error;
    }
    if (this.#graph instanceof LimitReached) return UNDECIDED;
    const steps = shortestBetween(this.#graph, from, to);
    if (steps === undefined)
      return hasMoreWitnesses(this.model) ? UNDECIDED : { kind: 'separate', reason: undefined };
    const links = steps.slice(1).map((step, i) => linkTo(step, steps[i]!.execution));
    return { kind: 'connected', chain: this.#chain(from, to, links) };
  }

  #chain(
    start: Execution,
    end: Execution,
    parts: readonly Derivation[],
    spelling?: IterableChain['spelling'],
  ): IterableChain {
    const ends = named((names) => [start, end].map((it) => nameOrNotation(it, names)).join(' to '));
    return iterable({
      model: this.model,
      start,
      derivation: lemmaOf(ends, parts),
      ...EXECUTION_NAMES,
      ...(spelling && { spelling }),
    });
  }
}

/** The link between two valid executions, if they are similar. */
function singleLink(model: Model, from: Execution, to: Execution): Link | undefined {
  const failures = [from, to].flatMap(({ crashes, omissions = [] }) => [...crashes, ...omissions]);
  const lastRound = failures.reduce((last, { round }) => Math.max(last, round), 0);
  // One round without failures spreads every difference, so the later ones change no witness.
  const rounds = model.problem ? model.rounds : Math.min(model.rounds, lastRound + 1);
  const compared = similarity({ ...model, rounds }, from, to);
  const witness = compared.kind === 'compared' ? compared.witnesses[0] : undefined;
  return witness === undefined ? undefined : linkTo({ execution: to, witness }, from);
}
