import { expect, test } from 'vitest';
import type { SearchProgress } from '../../../../src/topics/algorithms/algorithm/limits.js';
import type {
  SearchOutline,
  StageOutline,
} from '../../../../src/topics/algorithms/algorithm/plan-progress.js';
import { StageTimer } from '../../../../src/topics/algorithms/commands/stage-timer.js';

const RANDOM: SearchOutline = { kind: 'random', executions: 200, isEdited: false };
const SEARCH = { kind: 'merged', isSample: false, skipsExceptions: false } as const;
const WHOLE: SearchOutline = { ...SEARCH, forged: 'whole' };
const EDITED: SearchOutline = { ...SEARCH, forged: 'edit-added' };

const COUNTS: SearchProgress = {
  executions: 90,
  states: 72,
  unit: 'states',
  isFound: false,
  steps: 1200,
  tried: 50,
  share: 0.4,
  round: { now: 2, of: 3 },
};

type Report = readonly [seconds: number, current: StageOutline, ...passed: SearchOutline[]];

function read(...reports: readonly Report[]): ReturnType<StageTimer['read']>[] {
  let now = 0;
  const timer = new StageTimer(() => now);
  return reports.map(([seconds, current, ...passed]) => {
    now = 1000 * seconds;
    return timer.read(structuredClone({ ...COUNTS, plan: { current, passed } }));
  });
}

function kept(...reports: readonly Report[]): string[] {
  return read(...reports).flatMap((it) => it.kept ?? []);
}

test('the progress line names the stage, and says how much of it is done', () => {
  const lines = read([0, WHOLE], [10, RANDOM], [13, RANDOM], [14, { kind: 'plain-runs' }]);
  expect(lines[0]!.line).toBe('whole forged messages: 1,200 steps, 40 % of round 2 of 3');
  expect(lines[2]!.line).toBe('random search: 50 executions, 25 %, 9 s left');
  expect(lines[3]!.line).toBe('comparing with plain runs: 1,200 steps');
});

test('only a stage that passes after more than two seconds leaves a line', () => {
  expect(
    kept(
      [0, RANDOM],
      [2, WHOLE, RANDOM],
      [9, WHOLE, RANDOM],
      [10, EDITED, RANDOM, WHOLE],
      [20, EDITED, RANDOM, WHOLE],
    ),
  ).toEqual(['no violation in the search with whole forged messages, after 8 s']);
});

test('a slow stage that does not pass leaves no line, even if an equal one passed earlier', () => {
  expect(kept([0, WHOLE], [9, RANDOM])).toEqual([]);
  expect(kept([0, RANDOM, RANDOM], [9, { kind: 'counterexample' }, RANDOM])).toEqual([]);
});
