import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { failureFields } from '../../../../../src/model/failures/adversary.js';
import { tooFewProcesses } from '../../../../../src/topics/algorithms/commands/explore/too-few-processes.js';
import type { AlgorithmSubject } from '../../../../../src/topics/algorithms/page/place.js';
import { sameview } from '../../../../app/cli/sameview.js';
import { sharedFolder } from '../../../../folder.js';
import { searchInTestProcess } from '../../isolation/in-test-process.js';
import { minimumProgram } from '../../isolation/minimum.js';

searchInTestProcess();

const folder = sharedFolder();

async function explore(...options: readonly string[]) {
  const { stdout, stderr, exit } = await sameview(['explore', '-n3', '-f1', ...options]);
  expect(exit, stderr).toBe(0);
  const subject: AlgorithmSubject = JSON.parse(/id="front">(.*?)<\/script>/s.exec(stdout)![1]!);
  return { subject, stderr };
}

function program(rounds: number): string {
  writeFileSync(`${folder}/minimum-${rounds}.cjs`, minimumProgram(rounds));
  return `node "${folder}/minimum-${rounds}.cjs"`;
}

test('the page for an external program includes every round of its counterexample', async () => {
  const { recording } = (await explore('--exec', program(1))).subject;
  expect(recording?.sentences[0]).toContain('Violates agreement');
  expect(recording?.violation).toEqual({ round: 1 });
  expect(recording?.diagram.marks.filter((it) => it.isWrong)).toHaveLength(2);
  expect(recording?.trace.map(({ steps }) => steps.length)).toEqual([3, 3]);
});

test('the page for an --exec program replays the execution that --run names', async () => {
  const { subject, stderr } = await explore('--exec', program(2), '--run', '011 p0@1');
  expect([subject.recording?.decisions, stderr]).toEqual([['–', '1', '1'], '']);
});

test('if a module cannot run in a browser, the page has a replay and no source code', async () => {
  writeFileSync(
    `${folder}/reads.mjs`,
    `import 'node:fs';
    export default { name: 'own', rounds: () => 1, init: (p, n, f, value) => value,
      send: () => undefined, receive: (value) => value, decide: (value) => value };`,
  );
  const { subject, stderr } = await explore('--algorithm', `${folder}/reads.mjs`);
  expect(stderr).toContain('The page shows a recording, because reads.mjs imports "node:fs".');
  expect(subject).toMatchObject({ modules: [], recording: { violation: { round: 1 } } });
});

test.each([
  ['phase-king', { n: 4 }, 'requires n > 4f'],
  ['phase-king', { n: 5 }, undefined],
  ['phase-king', { n: 4, ...failureFields('crash'), adversary: undefined }, undefined],
  ['mine.py', { n: 3 }, 'requires n > 3f'],
  ['mine.py', { n: 4 }, undefined],
  ['mine.py', { n: 2 }, undefined],
  ['dolev-strong', { n: 3, signatures: true }, undefined],
])(
  'the page warns only if n is too small for the algorithm %s (f=1, model %j, warning: %s)',
  (reference, size, words) => {
    const model = { f: 1, rounds: 2, ...failureFields('byzantine'), ...size };
    const remark = tooFewProcesses(reference, model, {});
    expect(remark).toEqual(words && expect.stringContaining(words));
  },
);
