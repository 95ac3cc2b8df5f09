import { type Board, boardMessages } from '../../draw/board/board.js';
import { Checker } from '../../kernel/chain/checker.js';
import { forcedValue } from '../../kernel/chain/problem.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { formatNumbered } from '../../model/notation/notation.js';
import { claimOf } from '../../proof/requirements/requirements.js';
import { compare } from '../../similarity/link/comparison.js';
import { input } from '../lesson/move.js';
import type { Draft, DraftStep } from './draft.js';

const TAP = 'Tap a message or an input to write the next line.';

/** What to do next. The differences are not marked while they would give away the witness. */
export function promptFor(
  { model, first, steps }: Draft,
  { execution, witness, isGap }: DraftStep,
  before: Execution | undefined,
): { readonly words: string; readonly isMarked?: true } {
  const isGoal = claimOf(model, steps[0]!.execution, execution) === 'bound';
  const next = isGoal ? 'This execution is the goal.' : TAP;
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

/** A step's execution with all its handles. Differences from `before` are marked. */
export function tappableBoard(
  { model, first }: Draft,
  { execution }: DraftStep,
  before: Execution | undefined,
): Board {
  const comparison = compare(model, before ?? execution, execution);
  const decisions = execution.inputs.map(() => `${forcedValue(model, execution) ?? '?'}`);
  const plain: Board = { comparison, names: { first }, marks: 'none', decisions };
  const handles = [...comparison.processes.map(input), ...boardMessages(plain)];
  return { ...plain, handles, marks: before ? 'step' : 'none' };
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
