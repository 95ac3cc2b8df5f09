import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../folder.js';

const [course, answers] = [sharedFolder(), sharedFolder()];

test.each(['value', 'value.no.field'])(
  'feedback on an algorithm that decides %s counts from p1 with --first 1',
  async (decision) => {
    const parts = [{ name: 'consensus', algorithm: { tests: [{ n: 3, f: 1 }] } }];
    const assignment = { format: 'sameview/assignment', version: 1, title: 'T', parts };
    writerIn(answers)(
      'ada/consensus.mjs',
      `export default {
        rounds: () => 1,
        init: (p, n, f, value) => value,
        send: (value) => value,
        receive: (value, round, inbox) => Math.min(value, ...inbox.map((it) => it.message)),
        decide: (value) => ${decision},
      };`,
    );
    const sheet = writerIn(course)('hw.json', JSON.stringify(assignment));
    const options = [
      '--trust',
      '--first',
      '1',
      '--hints',
      'all',
      '--feedback',
      join(course, 'out'),
    ];
    const { stdout } = await sameview(['grade', sheet, answers, ...options]);
    const feedback = readFileSync(join(course, 'out/ada.md'), 'utf8');
    expect(feedback).toMatch(/sameview run .*--first 1/);
    expect(stdout + feedback).not.toMatch(/\bp0\b/);
  },
);
