import { expect, test } from 'vitest';
import {
  type AnyAlgorithm,
  sometimes,
} from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { bundled } from '../../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import type { SearchProgress } from '../../../../../src/topics/algorithms/algorithm/limits.js';
import type { PlanProgress } from '../../../../../src/topics/algorithms/algorithm/plan-progress.js';
import { planProgress } from '../../../../../src/topics/algorithms/analyses/plan/progress.js';
import type { Request } from '../../../../../src/topics/algorithms/analyses/plan/request.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import type {
  StageAttempt,
  StageResult,
} from '../../../../../src/topics/algorithms/analyses/stages/stage.js';
import { Recorder } from '../../../../../src/topics/algorithms/engine/runtime/recorder.js';
import { interruptedText } from '../../../../../src/topics/algorithms/report/refute/progress.js';

/** The progress at the start of each stage. */
function reportsOf(algorithm: AnyAlgorithm, request: Request): SearchProgress[] {
  const reports: SearchProgress[] = [];
  class Listening extends Recorder {
    override notePlan(plan: PlanProgress): void {
      super.notePlan(plan);
      reports.push(this.begun);
    }
  }
  const { cells } = Recorder.sized({ n: 4, f: 2, rounds: 4, failures: 'send-omission' });
  refute(algorithm, request, new Listening(new Int32Array(cells.length + 100_000)));
  return reports;
}

test('an interrupt during the edited messages says that the whole ones had passed', () => {
  const request = { n: 4, f: 1, failures: 'byzantine' } as const;
  const report = reportsOf(bundled.get('eig-majority')!, request).find(
    ({ plan }) => plan!.current.kind === 'merged' && plan!.current.forged?.startsWith('edit-'),
  );
  expect(interruptedText(report!).split('\n').slice(1)).toEqual([
    'This is not a proof, but these stages had passed:',
    '  200 random executions',
    '  the search with whole forged messages',
    '',
  ]);
});

test('looking for a "sometimes" example neither passes a stage nor finds a counterexample', () => {
  const checks = [sometimes('always', () => true), sometimes('never', () => false)];
  const reports = reportsOf({ ...bundled.get('floodset')!, checks }, { n: 3, f: 1 });
  const first = reports.find(({ plan }) => plan!.current.kind === 'sometimes')!;
  expect(first.plan!.passed).not.toEqual([]);
  expect(reports.at(-1)).toMatchObject({ isFound: false, plan: { passed: first.plan!.passed } });
});

test('the stages of smaller sizes are not reported as those of the requested size', () => {
  const reports = reportsOf(bundled.get('own-value')!, { n: 3, f: 1, smallest: true });
  expect(reports.at(-1)!.plan).toEqual({ current: { kind: 'smaller-sizes' }, passed: [] });
});

test('a stage has not passed if it reached its limit, or if its work was discarded', () => {
  const stage = { kind: 'each', role: 'required', limit: 9, because: '' } as const;
  const passedAfter = (...kinds: StageResult['kind'][]) => {
    const attempts = kinds.map((kind) => ({ stage, result: { kind } }) as StageAttempt);
    return planProgress(attempts, { kind: 'plain-runs' }).passed;
  };
  expect(passedAfter('passed')).toEqual([{ kind: 'each' }]);
  expect(passedAfter('limit')).toEqual([]);
  expect(passedAfter('passed', 'discarded')).toEqual([]);
});
