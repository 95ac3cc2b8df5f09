import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { modelText } from '../../../model/variant.js';
import { length } from '../../../similarity/chain/derivation.js';
import { Connector } from '../../../similarity/connect/connector.js';
import { commonNeighbourTest, type PairTest } from '../../../similarity/graph/common-neighbour.js';
import { executionKey } from './answer-steps.js';

/** The search's graph is built once for a whole class, and is released with its task's model. */
const SEARCHES = new WeakMap<object, Map<string, PairTest>>();

/** The numbers of links with which sameview connects two executions, or infinity if it cannot. */
export class Distances {
  /** False once the construction could not tell whether two executions are connected. */
  areKnown = true;
  readonly #connector: Connector;
  readonly #known = new Map<string, number>();
  readonly #haveCommonNeighbour: PairTest;

  /** @param required what the task requires of the model, which all its answers share */
  constructor(
    readonly model: Model,
    required: object = model,
  ) {
    this.#connector = new Connector(model);
    const searches = SEARCHES.get(required) ?? new Map<string, PairTest>();
    this.#haveCommonNeighbour = searches.get(modelText(model)) ?? commonNeighbourTest(model);
    SEARCHES.set(required, searches.set(modelText(model), this.#haveCommonNeighbour));
  }

  /** The length of the constructed chain, which is the same in both directions. */
  constructed(from: Execution, to: Execution): number {
    const [one, other] = [from, to].map((it) => executionKey(it, this.model));
    if (one === other) return 0;
    if (one! > other!) return this.constructed(to, from);
    const pair = `${one} ≈ ${other}`;
    if (!this.#known.has(pair)) this.#known.set(pair, this.#construct(from, to));
    return this.#known.get(pair)!;
  }

  /** One missing line of a short proof costs two links, and not the textbook's price. */
  jump(from: Execution, to: Execution): number {
    const links = this.constructed(from, to);
    return links > 2 && Number.isFinite(links) && this.#haveCommonNeighbour(from, to) ? 2 : links;
  }

  #construct(from: Execution, to: Execution): number {
    const connection = this.#connector.construct(from, to);
    if (connection.kind === 'connected') return Number(length(connection.chain.derivation));
    if (connection.kind === 'undecided') this.areKnown = false;
    return Number.POSITIVE_INFINITY;
  }
}
