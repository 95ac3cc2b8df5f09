import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pipeline } from '../app/cli/pipeline.js';
import { everyCommand } from '../commands/every-command.js';
import { ROOT, sharedFolder } from '../folder.js';
import { shareScenarioWorker } from '../scenario/shared-worker.js';

shareScenarioWorker();

const linesOf = (path: string) =>
  readFileSync(`${ROOT}test/compat/${path}`, 'utf8').trimEnd().split('\n');

const { version } = JSON.parse(readFileSync(`${ROOT}package.json`, 'utf8'));
const listed = linesOf('releases.txt').map((it) => it.split(/ +/)[1]);
const RELEASES = [...new Set([...listed.slice(listed.indexOf('1.4.0')), version])];
const SCENARIOS = [...new Set(RELEASES.flatMap((it) => linesOf(`recordings/${it}.ndjson`)))];

const root = sharedFolder();

/** Writes the scenarios into a folder of their own, and returns a function that replays them. */
function replayer(name: string, scenarios: readonly string[]) {
  const cwd = join(root, name);
  cpSync(`${ROOT}test/compat/recordings/inputs`, cwd, { recursive: true });
  for (const [i, scenario] of scenarios.entries()) {
    mkdirSync(join(cwd, `checks/${i}`), { recursive: true });
    writeFileSync(join(cwd, `checks/${i}/scenario.json`), scenario);
  }
  return (...words: string[]) => pipeline([['scenarios', '--trust', ...words]], cwd);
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

/**
 * In 1.4 and 1.5, every ellipsis was a gap. In 1.4, each false instance had a diagnostic. Up to
 * 2.0.0, a sketch was `rejected` by `verify`, and a proof with a late deadline was `accepted`. Up
 * to 5.1.0, an inferred f could be less than the number of rounds.
 */
const CHANGED = [
  'verify sketch.chain false-steps.chain',
  'check -n 4 -f 2 --deadline 1,2,3',
  'check ellipsis.chain',
  'view 010',
  'similar 000 111',
  'check false-steps.chain --all',
  'check ellipsis.chain',
  'check false-steps.chain class/bob/proof.chain --all',
  'draw ellipsis.chain --levels',
  'similar 000 111',
  'similar 000 111',
  'check -n 4 -f 2 --deadline 1,2,3',
  'view 010',
  "view '0100 p0@1-p3' -r 2 --process p1",
];

test('the scenarios of each release since 1.4.0 pass, or do so after one update', async () => {
  const replay = replayer('all', SCENARIOS);
  const { stdout } = await replay('checks');
  const changed = [...stdout.matchAll(/^FAIL +(checks\/(\d+))/gm)];
  expect(changed.map((match) => JSON.parse(SCENARIOS[Number(match[2])]!).run)).toEqual(CHANGED);
  expect(stdout.match(/^ok /gm)).toHaveLength(SCENARIOS.length - CHANGED.length);

  const folders = changed.map((match) => match[1]!);
  // A `check` with a late deadline used to exit with 0, so its update counts as a lost proof.
  expect((await replay(...folders, '--update', '--no-strict')).exit).toBe(0);
  expect((await replay(...folders, '--strict')).exit).toBe(0);
});
