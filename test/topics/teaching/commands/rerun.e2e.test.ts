import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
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

test('grade saves a new scoring in the file that it reads, and keeps the file private', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'sameview-rerun-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const script = `
    "$0" "$1" worksheet -o hw.html && chmod 600 hw.assignment.json &&
    "$0" "$1" worksheet hw.assignment.json --solution --format form --split in &&
    "$0" "$1" grade hw.assignment.json in --partial`;
  expect(spawnSync('sh', ['-c', script, process.execPath, PROGRAM], { cwd }).status).toBe(0);

  const file = join(cwd, 'hw.assignment.json');
  const copy = join(cwd, '.sameview-backups/1/hw.assignment.json');
  expect(readFileSync(file, 'utf8')).toContain('"partial": true');
  expect([file, copy].map((path) => statSync(path).mode & 0o777)).toEqual([0o600, 0o600]);
});
