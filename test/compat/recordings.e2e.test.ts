import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { everyCommand } from '../commands/every-command.js';
import { PROGRAM, ROOT, sharedFolder } from '../folder.js';

const linesOf = (path: string) =>
  readFileSync(`${ROOT}test/compat/${path}`, 'utf8').trimEnd().split('\n');

const { version } = JSON.parse(readFileSync(`${ROOT}package.json`, 'utf8'));
const listed = linesOf('releases.txt').map((it) => it.split(/ +/)[1]);
const RELEASES = [...new Set([...listed.slice(listed.indexOf('1.4.0')), version])];
const SCENARIOS = [...new Set(RELEASES.flatMap((it) => linesOf(`recordings/${it}.ndjson`)))];

const root = sharedFolder();

function replay(name: string, scenarios: readonly string[]) {
  const cwd = join(root, name);
  cpSync(`${ROOT}test/compat/recordings/inputs`, cwd, { recursive: true });
  for (const [i, scenario] of scenarios.entries()) {
    mkdirSync(join(cwd, `checks/${i}`), { recursive: true });
    writeFileSync(join(cwd, `checks/${i}/scenario.json`), scenario);
  }
  const words = [PROGRAM, 'scenarios', 'checks', '--trust'];
  return spawnSync(process.execPath, words, { cwd, encoding: 'utf8' }).stdout;
}

test('every command that a scenario may run has been recorded', async () => {
  const lines = linesOf(`recordings/${version}.ndjson`).map((it) => `${JSON.parse(it).run} `);
  const names = [...(await everyCommand()).keys()];
  const others = names.filter((name) => !lines.some((it) => it.startsWith(`${name} `)));
  expect(others).toEqual(['scenarios']);
});

test('every version that has recordings is listed as a release', () => {
  const files = readdirSync(`${ROOT}test/compat/recordings`).filter((it) => it.endsWith('.ndjson'));
  expect(files.sort()).toEqual(RELEASES.map((it) => `${it}.ndjson`).sort());
});

test('the scenarios that each release since 1.4.0 recorded still pass', () => {
  const report = replay('all', SCENARIOS).replace(/^ok .*\n/gm, '');
  expect(report).toBe(`all as expected: ${SCENARIOS.length} scenarios, with 3 warnings\n`);
});

test('a recording of --all from 1.4.0 fails if one of its lines no longer has an error', () => {
  const scenario = JSON.parse(SCENARIOS.find((it) => it.includes('false-steps.chain --all'))!);
  scenario.expect.result.diagnostics.push({ code: 'link.no-witness', at: { line: 5 } });
  expect(replay('changed', [JSON.stringify(scenario)])).toContain(
    'item 3 of "diagnostics" is missing',
  );
});
