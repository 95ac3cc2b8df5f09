import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { bundledNamed, bundledScenarios } from '../../src/app/cli/commands/scenarios/bundled.js';
import { SCENARIO_GROUPS } from '../../src/scenario/groups.js';
import { ROOT } from '../folder.js';

const INTRODUCTION = `# Scenarios

Each folder holds a command and its expected result. \`sameview scenarios NAME\` replays one, or the
group of that name. [The guide](../docs/how-to/ci.md) shows how to record your own.
\`npm run docs\` writes this index.
`;

function entry(name: string): string {
  const { title } = JSON.parse(readFileSync(`${ROOT}scenarios/${name}/scenario.json`, 'utf8'));
  return `- [${name}](${name}/scenario.json): ${title}\n`;
}

test('the index lists every bundled scenario by subject (npm run docs rewrites it)', async () => {
  const sections = SCENARIO_GROUPS.map(({ name, heading }) => {
    expect(bundledScenarios()).not.toContain(name);
    expect(bundledNamed(name).length, name).toBeGreaterThan(0);
    return `\n## ${heading} (\`${name}\`)\n\n${bundledNamed(name).map(entry).join('')}`;
  });
  await expect(INTRODUCTION + sections.join('')).toMatchFileSnapshot(`${ROOT}scenarios/README.md`);
});

test('the table of slides has the command of each of the lecture’s scenarios, in order', () => {
  const page = readFileSync(`${ROOT}docs/reference/slides.md`, 'utf8');
  const rows = [...page.matchAll(/`(.*)` +\| .*scenarios\/(.*)\/scenario\.json/g)];
  const runOf = (name: string) =>
    JSON.parse(readFileSync(`${ROOT}scenarios/${name}/scenario.json`, 'utf8')).run;
  expect(rows.map(([, run, name]) => [name, run])).toEqual(
    bundledNamed('slides').map((name) => [name, runOf(name)]),
  );
});
