import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../folder.js';

const [course, answers] = [sharedFolder(), sharedFolder()];

test('the instructor is told if a proof rests on ignoring early decisions', async () => {
  const parts = [{ name: 'consensus', algorithm: { tests: [{ n: 3, f: 1, uniform: true }] } }];
  const assignment = { format: 'sameview/assignment', version: 1, title: 'T', parts };
  writerIn(answers)(
    'consensus.mjs',
    `export default {
      rounds: (n, f) => f + 1,
      init: (p, n, f, value) => ({ value }),
      send: ({ value }) => value,
      receive({ value }, round, inbox) {
        const least = Math.min(value, ...inbox.map((it) => it.message));
        return { value: least, isDone: least === 0 || round === 2 };
      },
      decide: ({ value, isDone }) => (isDone ? value : undefined),
    };`,
  );
  const sheet = writerIn(course)('hw.json', JSON.stringify(assignment));
  const { stdout } = await sameview(['grade', sheet, answers, '--single', '--trust']);
  expect(stdout).toMatch(/consensus +right.*Early decisions are ignored/s);
});
