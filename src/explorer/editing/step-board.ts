import { type Board, boardMessages } from '../../draw/board/board.js';
import { Checker } from '../../kernel/chain/checker.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { formatExecution, formatNumbered } from '../../model/notation/notation.js';
import type { NextStep } from '../../proof/next/next-step.js';
import { areOppositeEnds } from '../../proof/requirements/backwards-proof.js';
import { DecisionTracker, type ForcedDecision } from '../../similarity/chain/forced-decision.js';
import { compare } from '../../similarity/link/comparison.js';
import { input, message } from '../lesson/move.js';
import type { Draft, DraftStep } from './draft.js';

const TAP = 'Tap a message or an input to write the next line.';

/** What to do next. The differences are not marked while they would give away the witness. */
export function promptFor(
  draft: Draft,
  step: DraftStep,
  before: Execution | undefined,
): { readonly words: string; readonly isMarked?: true } {
  const { model, first, steps } = draft;
  const { execution, witness, isGap } = step;
  const isGoal = areOppositeEnds(model, steps[0]!.execution, execution);
  const next = isGoal ? goalText(draft, step) : TAP;
  if (before === undefined || isGap) return { words: next };
  const holds = (p?: number): boolean => isLink(model, before, execution, p);
  if (!holds())
    return {
      words: 'No process is a witness. Tap again to change this line, or leave a gap.',
      isMarked: true,
    };
  if (witness === undefined)
    return { words: 'Which correct process cannot distinguish this from the previous execution?' };
  const result = holds(witness) ? `is a witness. ${next}` : 'is not a witness. Choose another.';
  return { words: `p${witness + first} ${result}`, isMarked: true };
}

function goalText(draft: Draft, step: DraftStep): string {
  const decision = decisionAt(draft, step);
  if (decision?.required === undefined)
    return 'This execution is the goal, but a link before it is missing or invalid.';
  if (!mayConclude(draft, step)) return 'This execution is the goal.';
  return (
    `This execution is the goal: the chain forces the decision ${decision.value}, but validity ` +
    `requires ${decision.required}, which is a contradiction.`
  );
}

/** A draft skips what it cannot read, so only the check of the whole text can confirm a proof. */
function mayConclude({ isErrorFree, steps }: Draft, step: DraftStep): boolean {
  return isErrorFree && step === steps.at(-1);
}

/** The decision that validity and the valid links up to a step force in it. */
function decisionAt({ model, steps }: Draft, step: DraftStep): ForcedDecision | undefined {
  const tracker = new DecisionTracker(model);
  return steps
    .slice(0, steps.indexOf(step) + 1)
    .map((it) => tracker.next(it))
    .at(-1);
}

/** A step's execution with all its handles. Differences from `before` are marked. */
export function tappableBoard(draft: Draft, step: DraftStep, before: Execution | undefined): Board {
  const { model, first } = draft;
  const { execution } = step;
  const decision = decisionAt(draft, step);
  const isWithheld = decision?.required !== undefined && !mayConclude(draft, step);
  const { value = '?', required } = (isWithheld ? undefined : decision) ?? {};
  const comparison = compare(model, before ?? execution, execution);
  const decisions = execution.inputs.map(() => `${value}`);
  const processes = comparison.processes.filter((it) => !comparison.second.pattern.isFaulty(it));
  const wrong = required === undefined ? undefined : { processes, demanded: `${required}` };
  const plain: Board = { comparison, names: { first }, marks: 'none', decisions, wrong };
  const handles = [...comparison.processes.map(input), ...boardMessages(plain)];
  return { ...plain, handles, marks: before ? 'step' : 'none' };
}

/** An execution without handles or decisions. */
export function stillBoard({ model, first }: Draft, { execution }: DraftStep): Board {
  const comparison = compare(model, execution, execution);
  const decisions = execution.inputs.map(() => '?');
  return { comparison, names: { first }, marks: 'none', decisions };
}

/** Points to the handle whose tap achieves the next goal, if the goals continue from this step. */
export function goalCue(step: DraftStep, next: NextStep): Board['cue'] {
  const goal = next.goals.at(-1);
  const continuesHere =
    step.at.line === next.at.line &&
    formatExecution(step.execution) === formatExecution(next.execution);
  if (goal === undefined || !continuesHere) return undefined;

  switch (goal.kind) {
    case 'change-input':
      return { handle: input(goal.process), words: 'next' };
    case 'remove':
    case 'deliver':
      return { handle: message(goal.process, goal.receiver, goal.round), words: 'next' };
    default:
      return undefined;
  }
}

/**
 * A step's line, followed by a line for `next`. A tapped line that still lacks its witness is
 * removed by the opposite tap, and replaced if it cannot have a witness.
 */
export function withStep(line: string, draft: Draft, index: number, next: Execution): string {
  const { model, first, steps } = draft;
  const lineOf = (it: Execution): string => `~ ${formatNumbered(it, first)}`;
  const [before, { execution }] = [steps.slice(0, index).at(-1)?.execution, steps.at(index)!];
  if (before && line === lineOf(execution)) {
    if (lineOf(next) === lineOf(before)) return '';
    if (!isLink(model, before, execution)) return lineOf(next);
  }
  return `${line}\n${lineOf(next)}`;
}

function isLink(model: Model, before: Execution, after: Execution, witness?: number): boolean {
  const checker = new Checker(model);
  return !(checker.push(before) ?? checker.push(after, witness));
}
