import type { Execution } from '../../kernel/model/execution.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import { type Chain, stepsFrom } from '../../similarity/chain/chain.js';
import { compare } from '../../similarity/link/comparison.js';
import type { Puzzle, PuzzleState } from './scene.js';

/**
 * One execution in a trail, which is the lesson's overview of a short chain as a row of miniatures.
 */
export interface TrailStop {
  readonly run: Execution;
  readonly name: string | undefined;
  /** The witness of the link that leads here. The first execution and a goal have none. */
  readonly witness: number | undefined;
  /** `ahead` is not reached yet, and `wrong` is where the decision contradicts validity. */
  readonly state: 'passed' | 'current' | 'ahead' | 'wrong';
}

/** `position` is the current execution's index, or one past the last for the contradiction. */
export function chainTrail(chain: Chain, position: number): readonly TrailStop[] {
  const steps = [...stepsFrom(chain)];
  return steps.map(({ execution, witness }, i) => {
    const isWrong = position === steps.length && i === position - 1;
    const state = isWrong ? 'wrong' : stateAt(i, position);
    const name = execution.crashes.length === 0 ? textbookNameOf(execution) : undefined;
    return { run: execution, name, witness, state };
  });
}

/** The reader's chain so far, followed by the puzzle's goal until the chain reaches it. */
export function ownTrail(
  { model, goal }: Puzzle,
  { runs, isDone }: PuzzleState,
): readonly TrailStop[] {
  const stops = runs.map(
    (run, i): TrailStop => ({
      run,
      name: i === 0 ? 'start' : isDone && i === runs.length - 1 ? 'goal' : undefined,
      witness: i === 0 ? undefined : compare(model, runs[i - 1]!, run).witnesses[0],
      state: stateAt(i, runs.length - 1),
    }),
  );
  if (isDone || goal === undefined) return stops;
  return [...stops, { run: goal, name: 'goal', witness: undefined, state: 'ahead' }];
}

function stateAt(index: number, position: number): TrailStop['state'] {
  if (index === position) return 'current';
  return index < position ? 'passed' : 'ahead';
}
