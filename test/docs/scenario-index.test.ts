import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { bundledScenarios } from '../../src/cli/commands/scenarios/find.js';
import { ROOT } from '../folder.js';

/**
 * A scenario belongs to the first subject that matches its name. The last subject takes the rest.
 */
const SUBJECTS = [
  ['The textbook’s proof', /^slides-/],
  ['Generated chains', /^(generated|stretch|enough|fewer|n-is)-/],
  ['Similar executions', /^(not-)?similar/],
  ['Proofs with lemmas', /^proof-/],
  ['Other failures', /^(failures|omission|loss|generals|liars)-/],
  ['Other problems', /^(problem|simplices)-/],
  ['Diagrams and pages', /^(drawn|explore)-/],
  ['Testing algorithms', /^(refute|run)-/],
  ['The similarity graph', /^graph-/],
  ['Very long chains', /^(shard|merge)-/],
  ['Grading', /^(grade-|few-hints)/],
  ['Rollback-recovery', /^(recover-|cut-(?!off))/],
  ['Replication', /^(replicate|trace)-/],
  ['Mistakes in chains', /./],
] as const;

const INTRODUCTION = `# Scenarios

Each folder holds a command and its expected result. \`sameview scenarios NAME\` replays one, and
[the guide](../docs/how-to/ci.md) shows how to record your own. \`npm run docs\` writes this index.
`;

function entry(name: string): string {
  const { title } = JSON.parse(readFileSync(`${ROOT}scenarios/${name}/scenario.json`, 'utf8'));
  return `- [${name}](${name}/scenario.json): ${title}\n`;
}

test('the index lists every bundled scenario by subject (npm run docs rewrites it)', async () => {
  const names = bundledScenarios().toSorted();
  const subjectOf = (name: string) => SUBJECTS.find(([, pattern]) => pattern.test(name))![0];
  const order = [SUBJECTS[0], SUBJECTS.at(-1)!, ...SUBJECTS.slice(1, -1)];
  const sections = order.map(([subject]) => {
    const own = names.filter((name) => subjectOf(name) === subject);
    expect(own.length, subject).toBeGreaterThan(0);
    return `\n## ${subject}\n\n${own.map(entry).join('')}`;
  });
  await expect(INTRODUCTION + sections.join('')).toMatchFileSnapshot(`${ROOT}scenarios/README.md`);
});
