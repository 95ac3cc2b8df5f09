import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';

const PROGRAM = fileURLToPath(new URL('../../../../bin/sameview.js', import.meta.url));

test('a rerun that cannot write its worksheet leaves the assignment file as it was', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'sameview-rerun-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const run = (script: string) =>
    spawnSync('sh', ['-c', script, process.execPath, PROGRAM], { cwd }).status;
  const saved = () => readFileSync(join(cwd, 'hw.assignment.json'), 'utf8');

  expect(run('"$0" "$1" worksheet -o hw.html')).toBe(0);
  const before = saved();
  // The assignment file fits this limit, but the worksheet does not.
  expect(run('ulimit -f 8; "$0" "$1" worksheet -o hw.html -n 5')).toBe(2);
  expect(saved()).toBe(before);
  expect(readdirSync(cwd).sort()).toEqual(['hw.assignment.json', 'hw.html']);
});
