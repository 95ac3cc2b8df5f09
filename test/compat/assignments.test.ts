import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { graded } from '../topics/teaching/graded.js';

/* Release 2.0.0 wrote `v1.json`, and printed `v1-key.txt` from it. The part was added later. */

function stored(name: string): string {
  return readFileSync(new URL(`files/assignments/${name}`, import.meta.url), 'utf8');
}

const KEY = stored('v1-key.txt');

test.each(['v1.json', 'v2.json'])('%s keeps the exercises that 2.0.0 printed', async (name) => {
  const files = { 'hw.json': stored(name), 'in/ada.txt': KEY };
  const printed = await graded(files, 'worksheet hw.json --solution --format form');
  expect(printed.stdout.slice(0, KEY.length)).toBe(KEY);

  const { points, written } = await graded(files, 'grade hw.json in');
  expect(points['ada']?.slice(0, 5)).toEqual([2, 1, 3, 2, 1]);
  expect(written).toEqual({});
});

test('printing a version 1 file names its program, and leaves the file alone', async () => {
  const assignment = JSON.parse(stored('v1.json'));
  assignment.parts.push({ name: 'king', points: 6, algorithm: { tests: [{ n: 3, f: 1 }] } });
  const files = { 'hw.json': JSON.stringify(assignment) };
  const { stdout, written } = await graded(files, 'worksheet hw.json');
  expect(stdout).toMatch(/^19 points$.*## 6\. Prove the bound.*\(6 points\)\s+The task `king`/ms);
  expect(written).toEqual({});
});

test('repeating the command that wrote a version 1 file does not rewrite it', async () => {
  const options = '--exercises witness,mistake,line --count 5 --points 2,1,3';
  const files = { 'hw.assignment.json': stored('v1.json') };
  const { written } = await graded(files, `worksheet ${options} --format form -o hw.txt`);
  expect(Object.keys(written)).toEqual(['hw.txt']);
});
