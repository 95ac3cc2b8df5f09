/*
 * `npm run bench -- grade` measures the wall time of grading 200 answers in statements, for
 * n = 3..8 and one crash, with feedback. Every fourth answer lacks a link for n=8 only.
 */

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const PROGRAM = fileURLToPath(new URL('../../bin/sameview.js', import.meta.url));
const STUDENTS = 200;
const RUNS = 3;

function answerOf(student: number): string {
  return `sameview/chain 1
n=${3 + (student % 3)} f=1 first=1
# Student ${student}
E_k := 1^k 0^{n-k}
F_{k,j} := E_{k-1} p_k@1-p_1..p_j
G_{k,j} := E_k p_k@1-p_1..p_j
E_{k-1} ~ F_{k,0}
F_{k,j} ~ F_{k,j+1}
F_{k,n} ~ G_{k,n}${student % 4 === 0 ? ' for k < 8' : ''}
G_{k,j+1} ~ G_{k,j}
G_{k,0} ~ E_k
`;
}

const cwd = mkdtempSync(join(tmpdir(), 'sameview-bench-'));
const parts = [{ name: 'proof', model: { n: '3..8', f: 1, rounds: 1 } }];
const assignment = { format: 'sameview/assignment', version: 1, title: 'One crash', parts };
writeFileSync(join(cwd, 'homework.json'), JSON.stringify(assignment));
for (let student = 0; student < STUDENTS; student++) {
  mkdirSync(join(cwd, `class/s${student}`), { recursive: true });
  writeFileSync(join(cwd, `class/s${student}/proof.chain`), answerOf(student));
}

const times = Array.from({ length: RUNS }, (_, run) => {
  const start = performance.now();
  const words = [PROGRAM, 'grade', 'homework.json', 'class', '--feedback', `feedback${run}`];
  const { stdout, stderr } = spawnSync(process.execPath, words, { cwd, encoding: 'utf8' });
  if (!stdout.includes(`${0.75 * STUDENTS} correct`)) throw new Error(stdout + stderr);
  return (performance.now() - start) / 1000;
});
rmSync(cwd, { recursive: true });
const median = times.sort((a, b) => a - b)[RUNS >> 1]!;
console.log(`grade ${STUDENTS} answers for n = 3..8: ${median.toFixed(1)} s`);
