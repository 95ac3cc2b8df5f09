import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../../../src/app/cli/index.js';
import { hintFor, TABS, tabFor } from '../../../src/app/playground/tabs.js';
import { bundled } from '../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import { refute } from '../../../src/topics/algorithms/analyses/refute.js';
import { scenarioSession } from '../../../tools/build/playground-data.js';
import { slowTest } from '../../law.js';

/** A tab's hint and file, and a function that runs its command line on an edited file. */
function tab(name: string, file: string) {
  const { example, hint } = TABS.find((it) => it.title === name)!.starts!.at(-1)!;
  const { line, files } = scenarioSession(example);
  const run = (text: string, options = '') =>
    sameview(`${line} ${options}`, { files: { [file]: text } });
  return { hint, line, text: files[file] as string, run };
}

/** Every text that results from replacing one match of the pattern. */
function edits(text: string, pattern: RegExp, replacement = ''): readonly string[] {
  const once = new RegExp(pattern.source, 'm');
  return [...text.matchAll(pattern)].map(
    ({ index }) => text.slice(0, index) + text.slice(index).replace(once, replacement),
  );
}

slowTest(
  'deleting any line that ends in -p1 or -p2 from the example chain breaks a link',
  async () => {
    const { hint, text, run } = tab('Chain', 'homework.chain');
    expect(hint).toContain('Delete any line that ends in -p1 or -p2');
    const all = edits(text, /^.*-p[12]\n/gm);
    expect(all).toHaveLength(6);
    for (const edited of all)
      expect((await run(edited)).findings).toMatchObject([
        { diagnostic: { code: 'link.view-differs' } },
      ]);
  },
);

slowTest(
  'the example proof needs each "remove" and "restore" line, and holds for n=100',
  async () => {
    const { hint, line, text, run } = tab('Proof', 'homework.proof');
    expect(hint).toMatch(/Delete any line that starts with “remove” or “restore”.* to 100/);
    const all = edits(text, /^ *(remove|restore) .*\n/gm);
    expect(all).toHaveLength(9);
    for (const edited of all) expect((await run(edited, '--hints few')).exit).toBe(1);
    const raised = line.replace('-n 8', '-n 100');
    expect(raised).toContain('-n 100');
    expect((await sameview(raised, { files: { 'homework.proof': text } })).exit).toBe(0);
  },
);

test('moving any checkpoint in the example one event later stops the domino effect', async () => {
  const { hint, text, run } = tab('Checkpoints', 'domino.run');
  expect(hint).toContain('Move any checkpoint one event to the right');
  const all = edits(text, /\[\] (\S+)/g, '$1 []');
  expect(all).toHaveLength(8);
  expect((await run(text)).exit).toBe(1);
  for (const edited of all) expect((await run(edited)).exit).toBe(0);
});

slowTest(
  'the Multi-Paxos example’s leader fills any deleted slot up to 10 with a no-op',
  async () => {
    const { hint, text, run } = tab('Multi-Paxos', 'slides.json');
    expect(hint).toContain('Delete the line for any slot from 1 to 10');
    const all = edits(text, /^ *"(\d|10)":.*\n/gm);
    expect(all).toHaveLength(10);
    for (const [i, edited] of all.entries())
      expect((await run(edited)).stdout).toContain(`slot ${i + 1}: no-op`);
  },
);

test('the fix that the Algorithm tab suggests, keeping the minimum, needs f+1 rounds', () => {
  expect(tab('Algorithm', 'votes.ts').hint).toContain('keep the smallest vote');
  const verdict = (rounds: number) => refute(bundled.get('floodmin')!, { n: 5, f: 2, rounds }).kind;
  expect([verdict(2), verdict(3)]).toEqual(['refuted', 'proven']);
});

slowTest.each(TABS.find(({ id }) => id === 'bounds')!.questions!)(
  'the table of bounds says "$title" for $line, and so does the command',
  async ({ title, line }) => {
    const { data = {} } = await sameview(line);
    expect(data['verdict']).toBe(title === 'never' ? 'impossible' : 'solved');
    if (title.startsWith('f+1')) expect(data['rounds']).toBe(Object(data['model']).f + 1);
    // With no crash at all, e is 0.
    if (title.startsWith('e+')) expect(Object(data['deadline'])[0]).toBe(Number(title.slice(2)));
  },
);

test.each([
  ['check a.chain', 'a.chain', 'chain'],
  ['check a.proof -n 4 -f 2', 'a.proof', 'proof'],
  ['check answer.txt', 'answer.txt', 'chain'],
  ['refute ./a.py#Mine -n 3 -f 1', 'a.py', 'algorithm'],
  ['refute floodset -n 3 -f 1', undefined, 'commands'],
  ['generate -n 3 -f 1 | check -', undefined, 'commands'],
  ['solve -n 3 -f 1', undefined, 'bounds'],
  ['recover bank.log --log shiviz', 'bank.log', 'checkpoints'],
])('a shared URL with the command "%s" opens the matching playground tab', (line, file, id) => {
  expect(tabFor({ line, files: file ? { [file]: '' } : {} }).id).toBe(id);
});

test('an example’s hint stays after an edit, but goes if another algorithm is pasted in', () => {
  const { hint, text } = tab('Algorithm', 'votes.ts');
  const algorithm = TABS.find(({ id }) => id === 'algorithm')!;
  const session = (code: string) => ({ line: '', files: { 'votes.ts': code } });
  const start = { name: 'refute-my-module', ...session(text) };
  expect(hintFor(algorithm, start, session(text.replace('=> 2', '=> 3')))).toBe(hint);
  const other = readFileSync('examples/floodset/floodset.ts', 'utf8');
  expect(hintFor(algorithm, start, session(other))).toBe(algorithm.about);
});
