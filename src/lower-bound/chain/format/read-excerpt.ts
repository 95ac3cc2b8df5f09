import { type Diagnostic, toInvalid } from '../../../input/diagnostic.js';
import { type Chunks, openInput } from '../../../input/input.js';
import type { Execution, ExecutionFault } from '../../../kernel/model/execution.js';
import type { AgreementProblem, Model, Path } from '../../../kernel/model/model.js';
import { PackedExecution } from '../../../kernel/model/packed-execution.js';
import type { Excerpt, NumberedStep } from '../excerpt.js';
import { explainExecutionFault } from '../explain-execution.js';
import { explainUnreadable } from '../explain-unreadable.js';
import { DecisionTracker, type ForcedDecision } from '../forced-decision.js';
import { readChain } from './read.js';
import type { ChainSink } from './result.js';

/**
 * Executions `from` to `to` of a chain file, or up to the end without `to`. `too-long` means that
 * there are more than `limit`. `beyond-end` means that `to` is past the last index, `last`.
 */
export type ReadExcerpt =
  | { readonly kind: 'excerpt'; readonly excerpt: Excerpt }
  | { readonly kind: 'too-long' }
  | { readonly kind: 'beyond-end'; readonly last: bigint }
  | { readonly kind: 'invalid'; readonly diagnostic: Diagnostic };

/**
 * Reads part of a chain, and validates the executions. With `findsDecision`, it also checks the
 * links before that part to find the decision that they force.
 */
export async function readExcerpt(
  chunks: Chunks,
  from: bigint,
  to: bigint | undefined,
  limit: number,
  findsDecision = false,
  defaultProblem?: AgreementProblem,
): Promise<ReadExcerpt> {
  const tooFar = from + BigInt(limit);
  const collector = new Collector(
    from,
    to === undefined || to > tooFar ? tooFar : to,
    findsDecision,
    defaultProblem,
  );
  const input = await openInput(chunks);
  const result = await readChain(input, collector);
  const { first } = input.reading;
  const { fault, pattern, steps, count, forced } = collector;
  if (result.kind === 'invalid') return toInvalid(explainUnreadable(result, pattern?.model, first));
  // A chain without a model is invalid.
  const { model } = pattern!;
  if (fault) {
    const explanation = explainExecutionFault(fault, model, first);
    return { kind: 'invalid', diagnostic: { code: fault.code, at: result.at, ...explanation } };
  }
  if (count === 0n) {
    const message = 'the chain has no executions';
    return { kind: 'invalid', diagnostic: { code: 'chain.empty', at: result.at, message } };
  }
  if (steps.length > limit) return { kind: 'too-long' };
  if (to !== undefined && count <= to) return { kind: 'beyond-end', last: count - 1n };
  return { kind: 'excerpt', excerpt: { model, steps, forced } };
}

/** Keeps the executions `from` to `to`, and then stops the reader. */
class Collector implements ChainSink {
  readonly steps: NumberedStep[] = [];
  count = 0n;
  fault: ExecutionFault | undefined;
  pattern: PackedExecution | undefined;
  forced: ForcedDecision | undefined;
  #tracker: DecisionTracker | undefined;

  constructor(
    readonly from: bigint,
    readonly to: bigint,
    readonly findsDecision: boolean,
    readonly defaultProblem: AgreementProblem | undefined,
  ) {}

  get needsNames(): boolean {
    return this.count >= this.from;
  }

  model(model: Model): void {
    this.pattern = new PackedExecution(model);
    if (this.findsDecision) this.#tracker = new DecisionTracker(model);
  }

  execution(execution: Execution, witness: number | undefined, name?: string): Path | undefined {
    this.fault = this.pattern?.load(execution);
    if (this.fault) return this.fault.path;
    const index = this.count++;
    if (index <= this.from) this.forced = this.#tracker?.next({ execution, witness });
    if (index >= this.from)
      this.steps.push({ index, execution, witness, name: name?.trim() || undefined });
    return index === this.to ? [] : undefined;
  }
}
