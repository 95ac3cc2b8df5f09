import { similarity } from '../../kernel/chain/similarity.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { nameOrNotation } from '../../model/notation/textbook-name.js';
import { LimitReached, type Work } from '../../work.js';
import { type IterableChain, iterable } from '../chain/chain.js';
import { linkTo } from '../chain/changes-between.js';
import { type Derivation, lemmaOf } from '../chain/derivation.js';
import { EXECUTION_NAMES } from '../chain/name.js';
import type { TitleWording } from '../chain/step-titles.js';
import { hasMoreWitnesses } from '../link/deadline-witness.js';
import { searchableGraph, shortestBetween } from '../similarity-graph/between.js';
import type { SimilarityGraph } from '../similarity-graph/similarity-graph.js';
import { type CrashPaths, crashPathsIn } from './crash-path.js';
import { isConstructive, type Separation, separation } from './critical-round.js';

/** Whether A ≈ B. The chain has at least one link, and the kernel has not checked it. */
export type Connection =
  | { readonly kind: 'connected'; readonly chain: IterableChain }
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

  /** Answers with the construction if it can, and otherwise with a search. */
  *connect(from: Execution, to: Execution): Work<Connection> {
    const constructed = this.construct(from, to);
    return constructed.kind === 'undecided' ? yield* this.search(from, to) : constructed;
  }

  /** Builds a chain from the textbook's lemmas. It is lazy, so it may have any length. */
  construct(from: Execution, to: Execution): Connection {
    const compared = similarity(this.model, from, to);
    if (compared.kind === 'invalid')
      throw new RangeError(`invalid execution: ${compared.fault.code}`);
    const [witness] = compared.witnesses;
    if (witness !== undefined)
      return this.#connected(from, to, [linkTo({ execution: to, witness }, from)]);
    const paths = this.#paths;
    if (
      !paths ||
      [from, to].some((it) => it.omissions?.length || it.crashes.length > paths.model.f)
    )
      return UNDECIDED;
    const reason = separation(paths.model, from, to);
    if (reason === undefined) return this.#connected(from, to, paths.between(from, to));
    return isConstructive(this.model) ? { kind: 'separate', reason } : UNDECIDED;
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
    return this.#connected(from, to, links);
  }

  #connected(start: Execution, end: Execution, parts: readonly Derivation[]): Connection {
    const title: TitleWording = (names) =>
      [start, end].map((it) => nameOrNotation(it, names)).join(' to ');
    const chain = {
      model: this.model,
      start,
      derivation: lemmaOf(title, parts),
      ...EXECUTION_NAMES,
    };
    return { kind: 'connected', chain: iterable(chain) };
  }
}
