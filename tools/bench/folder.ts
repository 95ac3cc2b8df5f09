/*
 * `npm run bench -- folder` times the commands that search a folder, which has one proof and 1,000
 * unrelated files of 100 kB. It exits with 1 if a command takes too much processor time.
 */

import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { secondsOfChildren } from './measure.js';

const PROGRAM = fileURLToPath(new URL('../../bin/sameview.js', import.meta.url));
const FILES = 1000;
const BYTES = 100_000;
const MAX_SECONDS = 3;

/**
 * Random bytes are the worst case. A proof may start anywhere, so all 100 MB are decoded, and that
 * is several times slower for invalid UTF-8. Most real binary files end the search with two NULs.
 */
const MAX_SECONDS_FOR_RANDOM_BYTES = 10;

const CONTENTS: Readonly<Record<string, () => string | Uint8Array>> = {
  txt: () => filledWith('Some notes on the lecture, which have nothing to do with any proof.\n'),
  log: () => filledWith('[12:00:00] GET /index.html 200\n'),
  md: () => filledWith('Заметки к лекции о консенсусе и/или репликации.\n'),
  json: () => `{"rows": [${filledWith('{"name": "a row", "value": 1},\n')}{}]}`,
  bin: () => randomBytes(BYTES),
};

const proof = execFileSync(process.execPath, [PROGRAM, 'generate', '-n', '3', '-f', '1']);
const rows = Object.entries(CONTENTS).map(([extension, contentOf]) => {
  const folder = mkdtempSync(join(tmpdir(), 'sameview-'));
  try {
    writeFileSync(join(folder, 'proof.chain'), `# expect: accepted\n${proof}`);
    for (let index = 0; index < FILES; index++) {
      writeFileSync(join(folder, `${index}.${extension}`), contentOf());
    }
    const budget = extension === 'bin' ? MAX_SECONDS_FOR_RANDOM_BYTES : MAX_SECONDS;
    const times = ['verify', 'check', 'scenarios'].map((name) => [
      name,
      secondsOf(name, folder, budget),
    ]);
    return [extension, Object.fromEntries(times)];
  } finally {
    rmSync(folder, { recursive: true });
  }
});
console.table(Object.fromEntries(rows));

function filledWith(line: string): string {
  return line.repeat(BYTES / Buffer.byteLength(line));
}

function secondsOf(command: string, folder: string, budget: number): number {
  const start = secondsOfChildren();
  execFileSync(process.execPath, [PROGRAM, command, folder], { stdio: 'ignore' });
  const seconds = secondsOfChildren() - start;
  if (seconds > budget) {
    process.exitCode = 1;
  }
  return Number(seconds.toFixed(2));
}
