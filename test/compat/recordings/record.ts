/*
 * `npx jiti test/compat/recordings/record.ts PROGRAM NAME` records each line of commands.txt with a
 * release's bin/sameview.js, and writes the scenarios to NAME.ndjson. It leaves out what that
 * release could not read. Never change an input, because the earlier recordings depend on it.
 */

import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { commandsOf } from '../../../src/scenario/command-line.js';

const [program, name] = process.argv.slice(2);
if (!program || !name) throw new Error('usage: record.ts PROGRAM NAME');

const cwd = mkdtempSync(join(tmpdir(), 'recordings-'));
cpSync(new URL('inputs', import.meta.url), cwd, { recursive: true });
const lines = readFileSync(new URL('commands.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n');
const recorded = lines.flatMap((line, i) => {
  const words = ['new', 'scenario', `checks/${i}`, '--trust', '--', ...commandsOf(line)[0]!];
  const { status } = spawnSync(process.execPath, [resolve(program), ...words], { cwd });
  const manifest = join(cwd, `checks/${i}/scenario.json`);
  const scenario = status === 0 && JSON.parse(readFileSync(manifest, 'utf8'));
  if (scenario && scenario.expect.exit !== 2) return `${JSON.stringify(scenario)}\n`;
  console.warn(`not recorded: ${line}`);
  return [];
});
writeFileSync(new URL(`${name}.ndjson`, import.meta.url), recorded.join(''));
rmSync(cwd, { recursive: true });
