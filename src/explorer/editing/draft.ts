import type { Handle } from '../../draw/board/board.js';
import { slotOf } from '../../draw/board/board.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import { withMessageToggled, withNextInput } from '../../model/failures/edits.js';
import { failuresOf } from '../../model/failures/failure-kinds.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { explainExecutionFault } from '../../model/notation/explain-execution.js';
import { textReader } from '../../proof/read/plain-chain.js';
import type { ChainHeader, StepConsumer, Unreadable } from '../../proof/read/step.js';
import { areOppositeEnds } from '../../proof/requirements/backwards-proof.js';
import { DEFAULT_REQUIREMENTS, suppliedModel } from '../../proof/requirements/requirements.js';
import type { Step } from '../../similarity/chain/chain.js';
import { bytesOf } from '../../support/input/bytes.js';
import type { Position } from '../../support/input/diagnostic.js';
import { Reading } from '../../support/input/reading.js';
import type { ChainOptions } from '../editable-text.js';
import { applyMove } from '../lesson/move.js';

/** A chain that is being written: every execution that can be read, whether it is linked or not. */
export interface Draft {
  readonly model: Model;
  /** The number of the first process in the text. */
  readonly first: number;
  readonly steps: readonly DraftStep[];
  /** Whether the text has definitions or variables, so that `steps` is not its chain. */
  readonly hasStatements: boolean;
  /** The first line that cannot be read, or whose execution the model does not allow. */
  readonly brokenLine: number | undefined;
  /** Whether the page has checked the whole text, and found no error. */
  readonly isErrorFree: boolean;
}

export interface DraftStep extends Step {
  /** The position of the step's ~ or ≈. */
  readonly at: Position;
  readonly isGap: boolean;
}

/** Undefined if the model is unknown. */
export function readDraft(
  text: string,
  { requirements = DEFAULT_REQUIREMENTS, first = 0 }: ChainOptions,
): Draft | undefined {
  const steps: DraftStep[] = [];
  let hasStatements = false;
  let brokenLine: number | undefined;
  const skip = ({ isStatement, startsPiece, diagnostic }: Unreadable): void => {
    if (isStatement) hasStatements = true;
    else if (!startsPiece) brokenLine ??= diagnostic.at?.line;
  };
  const start = ({ model }: ChainHeader): StepConsumer & { readonly model: Model } => ({
    model,
    labels: 'none',
    take(step) {
      if (step.kind === 'invalid') {
        skip(step);
      } else if (new PackedExecution(model).load(step.execution)) {
        brokenLine ??= step.at.line;
      } else if (step.sign !== '=') {
        const { execution, witness, gap } = step;
        const at = gap?.isEllipsis ? gap.end : step.locate([]);
        steps.push({ execution, witness, at, isGap: gap !== undefined });
      }
      return true;
    },
  });
  const reading = new Reading(false, first);
  const reader = textReader(reading, { supplied: suppliedModel({ requirements }), start });
  if (!reader.write(bytesOf(`${text}\n`))) reader.end();
  const model = reader.consumer?.model;
  if (model === undefined) return undefined;
  return { model, first: reading.first, steps, hasStatements, brokenLine, isErrorFree: false };
}

/** The last step of a plain chain whose ends do not prove the bound yet. */
export function openEndOf({ model, steps, hasStatements }: Draft): DraftStep | undefined {
  const start = steps[0];
  const end = steps.at(-1);
  if (hasStatements || !start || !end) return undefined;
  return areOppositeEnds(model, start.execution, end.execution) ? undefined : end;
}

/** The execution after a tap, or the reason why the model does not allow it. */
export function afterTap({ model, first }: Draft, run: Execution, tap: Handle): Execution | string {
  if (tap.kind !== 'message') return withNextInput(run, tap.process, model);
  const next = failuresOf(model).lossOf(true, true)
    ? withMessageToggled(run, slotOf(tap), model)
    : applyMove({ ...model, f: model.n }, run, tap)!;
  const fault = new PackedExecution(model).load(next);
  return fault ? explainExecutionFault(fault, model, first).message : next;
}

/** What is left of the adversary's budget, as a label and a value. */
export function failuresLeft(model: Model, run: Execution): readonly [string, string] {
  const { f, failures, rounds } = model;
  if (failures !== 'message-loss') {
    const kind = failuresOf(model).lossOf(true, true) ? 'Failures' : 'Crashes';
    return [`${kind} left`, `${f - faultyIn(run).size} of ${f}`];
  }
  const left = new Array<number>(rounds).fill(f);
  for (const { round, peers } of run.omissions ?? []) left[round - 1]! -= peers.length;
  return ['Losses left by round', left.join(', ')];
}
