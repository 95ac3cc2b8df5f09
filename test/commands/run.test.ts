import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { sameview } from '../cli/sameview.js';
import { sharedFolder } from '../folder.js';

const folder = sharedFolder();

const LINE = "run floodset '011 p0@1:p1' -f 1";

test('a picture of a trace has the messages at their arrows, and the states below', async () => {
  const { stdout } = await sameview(`${LINE} --trace --format text`);
  expect(stdout).toMatch(/│1 /);
  expect(stdout).toContain('after round 1: p1 3 · p2 2');
});

test('a report and a picture can be had at once, if the picture goes to a file', async () => {
  const file = join(folder, 'run.svg');
  const { stdout } = await sameview(`${LINE} --json -o ${file}`);
  expect(JSON.parse(stdout).verdict).toBe('holds');
  expect(readFileSync(file, 'utf8')).toMatch(/^<svg/);
  const refused = await sameview(`${LINE} --json --format svg`);
  expect(refused.exit).toBe(2);
  expect(refused.stderr).toContain('cannot both go to standard output');
});

test.skipIf(process.platform === 'win32')('a folder that was deleted is named', () => {
  const program = fileURLToPath(new URL('../../bin/sameview.js', import.meta.url));
  const script = 'cd "$(mktemp -d)"; rmdir "$PWD"; exec "$0" "$1" run floodset 000 -f 1';
  const { status, stderr } = spawnSync('sh', ['-c', script, process.execPath, program]);
  expect(status).toBe(2);
  expect(String(stderr)).toMatch(/^sameview: file.unreadable: cannot read the current folder: /);
});
