import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT, sharedFolder } from '../folder.js';

/** The script of the last step of the GitHub Action. */
function script(): string {
  const [, block = ''] = /run: \|\n([\s\S]*)$/.exec(
    readFileSync(join(ROOT, 'action.yml'), 'utf8'),
  )!;
  return block.replace(/^ {8}/gm, '');
}

const folder = sharedFolder();

test('the GitHub Action marks what is wrong, and adds the feedback to the summary', () => {
  cpSync(join(ROOT, 'examples/student-repository'), folder, { recursive: true });
  const summary = join(folder, 'summary.md');
  const { status, stdout } = spawnSync('bash', ['-e', '-o', 'pipefail', '-c', script()], {
    cwd: folder,
    encoding: 'utf8',
    env: {
      PATH: process.env['PATH'],
      GITHUB_ACTION_PATH: ROOT,
      GITHUB_STEP_SUMMARY: summary,
      ASSIGNMENT: 'homework.json',
      ANSWERS: 'answers',
      HINTS: '',
    },
  });
  expect(status).toBe(1);
  expect(stdout).toMatch(
    /^::error file=answers\/answer1\.chain,line=5,col=2,title=format\.syntax::the witness is/,
  );
  expect(readFileSync(summary, 'utf8')).toMatch(/^# Homework 3: answers\n\n0 of 5 points\n/);
});
