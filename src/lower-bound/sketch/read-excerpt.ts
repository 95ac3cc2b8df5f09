import {
  type Diagnostic,
  type Invalid,
  invalid,
  namingInstance,
  type Position,
  toInvalid,
} from '../../input/diagnostic.js';
import { type Chunks, openInput } from '../../input/input.js';
import type { Reading } from '../../input/reading.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { AgreementProblem, Model, Path } from '../../kernel/model/model.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import { explainExecutionFault } from '../../model/notation/explain-execution.js';
import {
  resolveName,
  type TextbookName,
  textbookNameOf,
} from '../../model/notation/textbook-name.js';
import { runToEnd } from '../../work.js';
import {
  type ChainDemands,
  explainDemand,
  knownModel,
  modelMismatch,
} from '../chain/check/demands.js';
import { explainUnreadable } from '../chain/check/explain-unreadable.js';
import { length } from '../chain/derivation.js';
import type { Excerpt, NumberedStep } from '../chain/excerpt.js';
import { DecisionTracker, type ForcedDecision } from '../chain/forced-decision.js';
import { readChain } from '../chain/format/read.js';
import type { ChainSink, Leap } from '../chain/format/result.js';
import { Connector } from '../connect/connector.js';
import { explainNoChain } from '../connect/explain.js';

/** An execution of a chain: its index, counted from 0, or its name. */
export type ChainPlace = bigint | TextbookName;

/** A test for the execution at a place. No execution has a name that the model does not define. */
export function isAt(
  place: ChainPlace,
  model: Model,
): (index: bigint, execution: Execution) => boolean {
  if (typeof place === 'bigint') return (index) => index === place;
  const named = resolveName(place, model);
  const wanted = 'message' in named ? '' : textbookNameOf(named);
  return (_, execution) => textbookNameOf(execution) === wanted;
}

/**
 * Executions `from` to `to` of a chain file, or up to the end without `to`. `too-long` means that
 * there are more than `limit`, and `reversed` that `to` comes only before `from`. `beyond-end`
 * means that the chain ends at index `last` without the place that is `missing`.
 */
export type ReadExcerpt =
  | { readonly kind: 'excerpt'; readonly excerpt: Excerpt }
  | { readonly kind: 'too-long' | 'reversed' }
  | { readonly kind: 'beyond-end'; readonly last: bigint; readonly missing: ChainPlace }
  | Invalid;

/**
 * Reads part of a chain, validates its executions, and decides its gaps. With `findsDecision`, it
 * also checks the steps before that part to find the decision that they force.
 * @param demands the model, which replaces the header, and the default problem
 */
export async function readExcerpt(
  chunks: Chunks,
  from: ChainPlace,
  to: ChainPlace | undefined,
  limit: number,
  findsDecision = false,
  demands: ChainDemands = {},
): Promise<ReadExcerpt> {
  const input = await openInput(chunks);
  const collector = new Collector({ from, to, limit, findsDecision, demands }, input.reading);
  const result = await readChain(input, collector, knownModel(demands));
  const { fault, pattern, steps, count, forced } = collector;
  if (result.kind === 'invalid')
    return toInvalid(fault ?? explainUnreadable(result, pattern?.model, input.reading.first));
  if (fault) return toInvalid(namingInstance({ ...fault, at: fault.at ?? result.at }));
  if (count === 0n) return invalid('chain.empty', result.at, 'the chain has no executions');
  if (steps.length > limit && !collector.hasPassedEnd) return { kind: 'too-long' };
  // A chain without a model is invalid.
  if (to === undefined || collector.isComplete)
    return { kind: 'excerpt', excerpt: { model: pattern!.model, steps, forced } };
  if (collector.hasPassedEnd && steps.length > 0) return { kind: 'reversed' };
  const lacksStart = steps.length === 0 && (typeof from !== 'bigint' || collector.hasPassedEnd);
  return { kind: 'beyond-end', last: count - 1n, missing: lacksStart ? from : to };
}

interface Request {
  readonly from: ChainPlace;
  readonly to: ChainPlace | undefined;
  readonly limit: number;
  readonly findsDecision: boolean;
  readonly demands: ChainDemands;
}

/** Keeps the requested executions, and then stops the reader. */
class Collector implements ChainSink {
  readonly steps: NumberedStep[] = [];
  count = 0n;
  /** Its position is missing if it is the place where the reader stops. */
  fault: Diagnostic | undefined;
  pattern: PackedExecution | undefined;
  forced: ForcedDecision | undefined;
  isComplete = false;
  /** Whether the last execution to keep has come up before the first. */
  hasPassedEnd = false;
  #isFirst: ReturnType<typeof isAt> | undefined;
  #isLast: ReturnType<typeof isAt> | undefined;
  #previous: Execution | undefined;
  #tracker: DecisionTracker | undefined;
  #connector: Connector | undefined;

  constructor(
    readonly request: Request,
    readonly reading: Reading,
  ) {}

  get defaultProblem(): AgreementProblem | undefined {
    return this.request.demands.problem;
  }

  get needsNames(): boolean {
    const { from } = this.request;
    return typeof from === 'bigint' ? this.count >= from : this.steps.length > 0;
  }

  model(model: Model, at: (path: Path) => Position): void {
    const { from, to, findsDecision, demands } = this.request;
    this.pattern = new PackedExecution(model);
    this.#connector = new Connector(model);
    this.#isFirst = isAt(from, model);
    this.#isLast = to === undefined ? undefined : isAt(to, model);
    if (findsDecision) this.#tracker = new DecisionTracker(model);
    const other = demands.model && modelMismatch(model, demands);
    this.fault = other && {
      code: other.code,
      at: at(other.path),
      ...explainDemand(other, demands),
    };
  }

  execution(
    execution: Execution,
    witness: number | undefined,
    name?: string,
    leap?: Leap,
  ): Path | undefined {
    const invalidPath = this.fault ? [] : this.#validate(execution);
    if (invalidPath) return invalidPath;
    const { steps } = this;
    const index = this.count++;
    const gap = leap && (steps.length > 0 || this.#tracker) && this.#decide(leap, execution);
    this.#previous = execution;
    if (steps.length === 0) this.forced = this.#tracker?.next({ execution, witness, gap });
    if (steps.length > 0 || this.#isFirst!(index, execution))
      steps.push({ index, execution, witness, name: name?.trim() || undefined, gap });
    if (this.#isLast?.(index, execution)) {
      this.isComplete = steps.length > 0;
      this.hasPassedEnd = !this.isComplete;
    }
    return this.isComplete || steps.length > this.request.limit ? [] : undefined;
  }

  rename(name: string): void {
    const step = this.steps.pop();
    if (step) this.steps.push({ ...step, name: step.name ?? (name.trim() || undefined) });
  }

  #validate(execution: Execution): Path | undefined {
    const fault = this.pattern!.load(execution);
    if (fault === undefined) return undefined;
    const explanation = explainExecutionFault(fault, this.pattern!.model, this.reading.first);
    this.fault = { code: fault.code, at: undefined, ...explanation };
    return fault.path;
  }

  #decide({ at, ends, isEllipsis }: Leap, execution: Execution): NumberedStep['gap'] {
    const connector = this.#connector!;
    const found = runToEnd(connector.connect(this.#previous!, execution));
    if (found.kind === 'connected' && !isEllipsis && length(found.chain.derivation) === 1n)
      return undefined;
    if (found.kind !== 'undecided') return found.kind;
    const names = { ends, first: this.reading.first };
    this.fault = { at, ...explainNoChain(found, connector.model, names) };
    return undefined;
  }
}
