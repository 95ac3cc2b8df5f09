import { mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { DiskFiles } from '../../src/app/cli/files/disk-files.js';
import { sameview } from '../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../folder.js';
import { draws, law, posixTest, premise } from '../law.js';
import { shareScenarioWorker } from './shared-worker.js';

shareScenarioWorker();

const folder = emptyFolder();
const write = writerIn(folder);

const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;
const fenced = (text: string) => `\`\`\`\n${text}\`\`\`\n`;
const withoutLastLine = (text: string) => text.replace(/.*\n$/, '');

const PROOF = await generated('-n 3 -f 1');
const ACCEPTED = `# expect: accepted\n${PROOF}`;
const LEMMAS = await generated('-n 3 -f 1 --format proof');
const WRONG = {
  chain: await generated('-n 3 -f 1 --count 9'),
  json: await generated('-n 3 -f 1 --count 9 --json'),
  ndjson: await generated('-n 3 -f 1 --count 9 --format ndjson'),
  proof: withoutLastLine(LEMMAS),
  windows: withoutLastLine(await generated('-n 3 -f 1 --failures byzantine')),
  simplices: withoutLastLine(await generated('-n 3 -f 1 --agreement 2')),
};

async function report(...words: string[]) {
  const { exit, stdout } = await sameview([...words, '--reporter', 'json']);
  return { exit, ...JSON.parse(stdout) };
}

/** Returns the files of a folder that fail `scenarios`, and those that it only names. */
async function account(root = folder) {
  const listed = await report('scenarios', root, '--list', '--forbid-unchecked');
  const { exit, unchecked, skipped = [] } = listed;
  expect(exit).toBe(unchecked.length > 0 ? 1 : 0);
  return {
    unchecked: unchecked.map(({ source }: { source: string }) => relative(root, source)),
    skipped: skipped.map(({ file }: { file: string }) => relative(root, file)),
  };
}

const wrongProof = fc.constantFrom(...Object.values(WRONG));
const content = fc.oneof(
  wrongProof,
  wrongProof.map((text) => `Week 2\n${fenced(text)}`),
  fc.constantFrom(PROOF, 'notes\n', '\0\0\0'),
);
const path = fc
  .tuple(
    fc.constantFrom('', 'sub/', '.hidden/'),
    fc.constantFrom('a', 'b', '.c'),
    fc.constantFrom('', '.chain', '.WINDOWS', '.json', '.ndjson', '.md', '.txt', '.proof.txt'),
    fc.constantFrom('', '', '', '~', '.bak'),
  )
  .map((parts) => parts.join(''));

law([fc.dictionary(path, content, { minKeys: 1, maxKeys: 4 }), fc.boolean()], {
  numRuns: draws(400),
})(
  'a proof that fails verify is unchecked, unless a scenario checks it',
  async (files, checksFolder) => {
    const root = mkdtempSync(join(folder, 'project-'));
    for (const [name, text] of Object.entries({ 'right.chain': ACCEPTED, ...files })) {
      writerIn(root)(name, text);
    }
    const filesOf = (verdicts: { file: string }[]) =>
      verdicts.map(({ file }) => relative(root, file));

    const verified = await report('verify', root);
    const failed = filesOf(verified.files.filter((file: { verified: boolean }) => !file.verified));
    const covered = checksFolder ? filesOf((await report('check', root)).files) : [];
    if (checksFolder) {
      writerIn(root)('scenario.json', { run: 'check .', expect: {} });
    }

    const { unchecked, skipped } = await account(root);
    const uncovered = failed.filter((file) => !covered.includes(file));
    premise(uncovered.length > 0);
    expect(unchecked).toEqual(expect.arrayContaining(uncovered));
    expect(covered.filter((file) => unchecked.includes(file))).toEqual([]);

    // Whatever holds a proof as text is at least named by both commands.
    const named = [...filesOf(verified.files), ...filesOf(verified.unchecked ?? [])];
    for (const [name, text] of Object.entries(files)) {
      if (text.includes('sameview/')) {
        expect([...unchecked, ...skipped, ...covered]).toContain(name);
        expect(named).toContain(name.startsWith('.hidden') ? dirname(name) : name);
      }
    }
  },
);

const LAYOUTS: Record<string, (first: string, second: string) => string> = {
  below: (first, second) => `${first}\n${second}`,
  'in a second fence': (first, second) => `${fenced(first)}\nAnd also:\n${fenced(second)}`,
  'in a sentence': (first, second) => `${fenced(first)}\nAnd also: ${second}`,
  above: (first, second) => `Two proofs\n${second}\n${first}`,
};

test.each(Object.entries(WRONG))('a second proof as %s fails both commands', async (_, second) => {
  for (const [name, first] of [
    ['a.chain', PROOF],
    ['a.proof', LEMMAS],
  ] as const) {
    for (const [place, layout] of Object.entries(LAYOUTS)) {
      const root = mkdtempSync(join(folder, 'project-'));
      writerIn(root)(name, `# expect: accepted\n${layout(first, second)}`);
      const verified = await sameview(['verify', root]);
      const replayed = await sameview(['scenarios', root, '--forbid-unchecked']);
      expect(Math.min(verified.exit, replayed.exit), `${name}, ${place}`).toBeGreaterThan(0);
    }
  }
});

test('links above the header are unchecked, but the expectation still holds', async () => {
  write('a.chain', `# expect: accepted\n000 ~ 111\n${PROOF}`);
  expect(await report('scenarios', folder, '--strict')).toMatchObject({
    exit: 0,
    unchecked: [{ code: 'scenario.missing', at: { line: 2 } }],
  });
});

test.each([
  ['check a.chain', ['a.chain']],
  ['check .', ['a.chain']],
  ['verify a.chain', []],
])('with the scenario "%s", a second proof is unchecked in %j', async (run, unchecked) => {
  write('a.chain', `000 ~ 111\n${PROOF}`);
  write('scenario.json', { run, expect: {} });
  expect(await account()).toEqual({ unchecked, skipped: [] });
});

test.each([
  ['check proofs', ['bound', 'proofs/b.json', 'proofs/c.chain.txt']],
  ['verify proofs', ['bound']],
  ['grade week.json proofs', ['bound']],
  ['draw proofs/b.json', ['bound', 'proofs/a.chain', 'proofs/c.chain.txt']],
  ['verify proofs | check --claim bound', ['bound']],
  ['verify proofs | check --all bound', []],
])('the scenario "%s" leaves %j unchecked', async (run, unchecked) => {
  write('scenario.json', { run, expect: {} });
  write('bound', PROOF);
  write('proofs/a.chain', PROOF);
  write('proofs/b.json', WRONG.json);
  write('proofs/c.chain.txt', PROOF);
  expect(await account()).toEqual({ unchecked, skipped: [] });
});

test('the hint for a proof in JSON names "new scenario"', async () => {
  write('a.chain', ACCEPTED);
  write('b.json', WRONG.json);
  const { exit, stderr } = await sameview(['scenarios', folder, '--strict']);
  expect([exit, stderr]).toEqual([0, expect.stringMatching(/b\.json.*\n.*new scenario/)]);
});

test('a backup fails only if it has an expectation and its original is not covered', async () => {
  write('a.chain', ACCEPTED);
  write('a.chain~', ACCEPTED);
  write('b.chain', PROOF);
  write('b.chain.bak', ACCEPTED);
  write('b.chain.orig', PROOF);
  expect(await account()).toEqual({
    unchecked: ['b.chain', 'b.chain.bak'],
    skipped: ['a.chain~', 'b.chain.orig'],
  });
});

test("a proof in one of Git's own files is not unchecked", async () => {
  write('a.chain', ACCEPTED);
  write('.git/COMMIT_EDITMSG', `Add a proof\n\n${PROOF.replace(/^(?=.)/gm, '+')}`);
  expect(await account()).toEqual({ unchecked: [], skipped: [] });
});

test("Git's own files are not searched for proofs", async () => {
  write('a.chain', ACCEPTED);
  const notes = write('notes.md', 'notes');
  const object = write('.git/objects/ab/cdef', 'data');
  const read = vi.spyOn(DiskFiles.prototype, 'read');
  onTestFinished(() => read.mockRestore());

  await account();
  const paths = read.mock.calls.map(([path]) => path);
  expect(paths).toContain(notes);
  expect(paths).not.toContain(object);
});

posixTest('a link to a proof that is a scenario is not unchecked', async () => {
  write('a.chain', ACCEPTED);
  symlinkSync('a.chain', join(folder, 'answer.json'));
  expect(await account()).toEqual({ unchecked: [], skipped: [] });
});

posixTest('both commands name what may hide a proof, and do not fail for it', async () => {
  write('a.chain', ACCEPTED);
  write('README.md', `My answer:\n${fenced(WRONG.chain)}`);
  symlinkSync('moved', join(folder, 'week2'));
  const codePoints = Uint32Array.from(PROOF, (character) => character.codePointAt(0) ?? 0);
  writeFileSync(join(folder, 'wide'), codePoints);

  const skipped = [
    { file: join(folder, 'README.md'), reason: 'quotation' },
    { file: join(folder, 'week2'), reason: 'broken-link' },
    { file: join(folder, 'wide'), reason: 'utf-32' },
  ];
  expect(await report('verify', folder)).toMatchObject({ exit: 0, unchecked: skipped });
  expect(await report('scenarios', folder, '--strict', '--forbid-unchecked')).toMatchObject({
    exit: 0,
    unchecked: [],
    skipped,
  });
});
