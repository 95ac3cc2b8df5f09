import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { bundled } from '../../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import type { Request } from '../../../../../src/topics/algorithms/analyses/plan/request.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { replay } from '../../../../../src/topics/algorithms/analyses/replay.js';
import { loadAlgorithm } from '../../../../../src/topics/algorithms/isolation/load/load.js';
import { ROOT } from '../../../../folder.js';
import { sampled } from '../../../../law.js';
import { needsPython } from './python.js';

needsPython();

const FILES = ['flooding', 'early_stopping', 'algorithms'].map(
  (it) => `test/topics/algorithms/isolation/python/${it}.py`,
);

const exhaustive = { kind: 'exhaustive' } as const;
const REQUESTS: readonly Request[] = [
  { n: 3, f: 1, rounds: 1 },
  { n: 3, f: 2, rounds: 2, method: exhaustive },
  { n: 3, f: 0, method: exhaustive },
  { n: 3, f: 1, properties: ['uniform'] },
  { n: 3, f: 1, validity: 'commit', method: exhaustive },
  { n: 3, f: 1, method: { kind: 'random', limit: 20, seed: 1 } },
  { n: 3, f: 1, failures: 'one-per-round', method: exhaustive },
  { n: 3, f: 1, failures: 'send-omission', method: exhaustive },
  { n: 3, f: 1, failures: 'receive-omission', method: exhaustive },
  { n: 3, f: 1, failures: 'general-omission', method: exhaustive },
  { n: 2, f: 1, failures: 'message-loss' },
];

test.each([
  ['FloodSet', 'floodset', 'proven'],
  ['Eig', 'eig', 'proven'],
  ['EarlyStopping', 'early-floodset', 'proven'],
  ['RotatingCoordinator', 'rotating-coordinator', 'proven'],
  ['TwoPhaseCommit', 'two-phase-commit', 'refuted'],
  ['Majority', 'majority', 'refuted'],
  ['WaitsForAll', 'waits-for-all', 'refuted'],
  ['Forgetful', 'forgetful-floodset', 'refuted'],
  ['Hasty', 'hasty-floodset', 'refuted'],
  ['SilentDecider', 'silent-decider', 'refuted'],
])('%s in Python gets the same verdicts as %s in TypeScript', async (name, twin, expected) => {
  const file = FILES.find((it) => readFileSync(ROOT + it, 'utf8').includes(`class ${name}`));
  const loaded = await loadAlgorithm(`${file}#${name}`, ROOT);
  if (loaded.kind !== 'loaded') return expect.fail(JSON.stringify(loaded));
  const [python, typescript] = [loaded.algorithm, bundled.get(twin)!];
  // These two are only wrong with two crashes and two correct processes.
  const larger = ['Hasty', 'SilentDecider'].includes(name) ? [{ n: 4, f: 2 }] : [];
  const verdicts = [{ n: 3, f: 1 }, ...sampled(REQUESTS), ...larger].map((request) => {
    const found = refute(python, request);
    expect(found.kind, JSON.stringify(request)).toBe(refute(typescript, request).kind);
    if (found.kind !== 'refuted') return found.kind;
    const { execution, decisions, violation } = found.shrunk.counterexample;
    for (const algorithm of [python, typescript])
      expect(replay(algorithm, execution, request)).toMatchObject({
        outcome: { decisions },
        violations: expect.arrayContaining([violation]),
      });
    return found.kind;
  });
  expect(verdicts.at(larger.length > 0 ? -1 : 0)).toBe(expected);
});
