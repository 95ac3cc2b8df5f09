import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pipeline } from '../../app/cli/pipeline.js';
import { sameview } from '../../app/cli/sameview.js';
import { subjects } from '../../app/playground/subject-commands.js';
import { sharedFolder } from '../../folder.js';
import { shareScenarioWorker } from '../../scenario/shared-worker.js';

shareScenarioWorker();

const folder = sharedFolder();
const UNFINISHED = 'sameview/chain 1\nn=3 f=1\n000\n~p1 000 p0@1-p2\n';

test('an option that only check has is said to belong to check', async () => {
  const { stderr } = await sameview('verify - --allow-gaps', { stdin: UNFINISHED });
  expect(stderr).toContain('that belongs to check');
});

test('the playground shows the chain of verify as it shows that of check', () => {
  const args = ['mine.chain', '-n', '3'];
  expect(subjects.draw([['verify', ...args]], undefined, 500)).toEqual([
    ['draw', ...args, '--format', 'svg', '--width', '500'],
  ]);
  expect(subjects.explore([['verify', ...args]])).toEqual([['explore', ...args]]);
});

test('an update warns if a scenario in which verify succeeded loses its proof', async () => {
  const scenario = { format: 'sameview/scenario', version: 1, run: 'verify a.chain', expect: {} };
  writeFileSync(join(folder, 'scenario.json'), JSON.stringify(scenario));
  writeFileSync(join(folder, 'a.chain'), UNFINISHED);

  const { stdout, stderr } = await pipeline([['scenarios', '.', '--update']], folder);
  expect(stdout + stderr).toContain('scenario.lost-proof');
});
