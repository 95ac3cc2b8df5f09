import { mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../../../folder.js';
import { draws, posixTest, premise, slowLaw } from '../../../law.js';

const folder = emptyFolder();
const write = writerIn(folder);

const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;
const PROOF = await generated('-n 3 -f 1');
const UNFINISHED = await generated('-n 3 -f 1 --count 9');

async function report(...words: string[]) {
  const { exit, stdout, stderr } = await sameview([...words, '--json']);
  return { exit, stderr, ...JSON.parse(stdout) };
}

const namesIn = (files: { file: string }[] = []) => files.map(({ file }) => basename(file));

/** Longer than the part of an input from which its format is inferred. */
const PADDING = 70_000;
const prose = (mark: string) => `${mark}${'words '.repeat(100)}\n`.repeat(PADDING / 600);

interface Layout {
  readonly text: string;
  readonly isQuoted: boolean;
}

const textProof = fc.constantFrom(
  PROOF,
  UNFINISHED,
  await generated('-n 3 -f 1 --format proof'),
  await generated('-n 3 -f 1 --failures byzantine'),
  await generated('-n 3 -f 1 --agreement 2'),
);

const textLayout = textProof.chain((text) =>
  fc.constantFrom<Layout>(
    { text, isQuoted: false },
    { text: prose('# ') + text, isQuoted: false },
    { text: '\n'.repeat(PADDING) + text, isQuoted: false },
    { text: text.replace('sameview/', 'Sameview/'), isQuoted: false },
    { text: `P1: the lower bound\n${text}`, isQuoted: true },
    { text: `Clocks such as {"p0": 1}\n${text}`, isQuoted: true },
    { text: `${prose('')}~~~\n${text}~~~\n`, isQuoted: true },
    { text: text.replace(/^(?=.)/gm, '> '), isQuoted: true },
  ),
);

const jsonLayout = fc
  .constantFrom(await generated('-n 3 -f 1 --json'), await generated('-n 3 -f 1 --count 9 --json'))
  .map((text) => Object.entries(JSON.parse(text)))
  .chain((fields) => fc.shuffledSubarray(fields, { minLength: fields.length }))
  .map((fields): Layout => {
    const members = fields.map(([key, value]) => `"${key}": ${JSON.stringify(value)}`);
    return { text: `{${members.join(`,${' '.repeat(PADDING)}`)}}`, isQuoted: false };
  });

const encoding = fc.constantFrom(
  (text: string) => Buffer.from(text),
  (text: string) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`),
  (text: string) => Buffer.from(text.replaceAll('\n', '\r')),
  (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
);

const PLAIN_NAMES = ['b', 'b.txt', 'b.TXT', 'b.json', 'b.chain', 'b.proof.txt'];
const DOCUMENT_NAMES = ['b.md', 'b.tex', 'b.log', 'b.v2', 'b.chain~', 'b.chain.bak'];
const BACKUP_NAMES = ['a.chain~', '#a.chain#', 'a.chain.bak', 'a.chain.orig'];
const name = fc.constantFrom(...PLAIN_NAMES, ...DOCUMENT_NAMES, ...BACKUP_NAMES);

slowLaw([fc.oneof(textLayout, jsonLayout), encoding, name], { numRuns: draws(600) })(
  'in a folder, a proof gets the verdict that it gets by name, or else it is listed',
  async ({ text, isQuoted }, encode, name) => {
    const root = mkdtempSync(join(folder, 'proofs-'));
    writeFileSync(join(root, 'a.chain'), PROOF);
    writeFileSync(join(root, name), encode(text));

    const alone = await report('verify', join(root, name));
    const together = await report('verify', root);

    expect(alone.exit).toBeLessThan(2);
    const isListed = BACKUP_NAMES.includes(name) || (isQuoted && DOCUMENT_NAMES.includes(name));
    if (premise(!isListed)) {
      expect(together).toMatchObject({ exit: alone.exit, proofs: 2 });
      expect(together.files[1]).toEqual(alone.files[0]);
    } else {
      expect(together).toMatchObject({ exit: 0, proofs: 1 });
    }
    expect(namesIn(together.unchecked)).toEqual(isListed ? [name] : []);
  },
);

slowLaw([fc.oneof(textLayout, jsonLayout), encoding], { numRuns: draws(100) })(
  'a redirected proof is checked in place of a generated one',
  async ({ text }, encode) => {
    const bytes = encode(text);
    writeFileSync(join(folder, 'a'), bytes);
    const words = ['check', '-n', '3', '-f', '1', '--json'];
    const named = await sameview([...words, join(folder, 'a')]);
    const redirected = await sameview(words, { stdin: bytes, peekStdin: () => [bytes] });
    expect(redirected.stdout.replaceAll('<stdin>', join(folder, 'a'))).toBe(named.stdout);
  },
);

test('a quoted JSON proof is noticed even if its format field lies in two chunks', async () => {
  const CHUNK_BYTES = 1 << 18;
  const json = await generated('-n 3 -f 1 --json');
  const before = 'My answer:'.padEnd(CHUNK_BYTES - json.indexOf('/chain'), '\n');
  write('a.chain', PROOF);
  const file = write('answer.md', before + json);

  expect((await report('verify', folder)).unchecked).toEqual([{ file, reason: 'quotation' }]);
});

test('a backup is skipped only if its original is verified, and it is not named', async () => {
  for (const name of ['a.chain', 'a.chain~', 'a.chain~.bak', 'a.chain.old', 'gone.chain~']) {
    write(name, PROOF);
  }
  const named = write('a.chain.orig', PROOF);
  const { files, unchecked } = await report('verify', folder, named);
  expect(unchecked).toEqual([{ file: join(folder, 'a.chain~'), reason: 'backup' }]);
  expect(files).toHaveLength(5);
});

test('a named backup is verified, even if its folder lists it under another path', async () => {
  write('a.chain', PROOF);
  write('a.chain.bak', UNFINISHED);
  const named = `${folder}/./a.chain.bak`;
  expect(await report('verify', folder, named)).toMatchObject({ exit: 1, proofs: 2 });
});

posixTest.each(['check', 'verify'])(
  '%s counts a file once, however it is named',
  async (command) => {
    const path = write('a.chain', PROOF);
    symlinkSync(path, join(folder, 'link.chain'));
    const { files } = await report(command, folder, `${folder}/./a.chain`, path, folder);
    expect(files).toMatchObject([{ file: path }]);
  },
);

test.each(['check', 'verify'])('%s lists the text files that it leaves out', async (command) => {
  write('a.chain', PROOF);
  for (const name of ['1.md', '2.md', '3.md', '.hidden']) write(name, 'notes');
  write('z.chain.old', 'notes');
  write('image.png', 'PNG\0\0\0');
  writeFileSync(join(folder, 'wide.md'), Buffer.from('\uFEFFnotes', 'utf16le'));
  const named = write('named.md', 'n=3 f=1\n000');

  const { stderr, unchecked } = await report(command, folder, named);
  expect(namesIn(unchecked)).toEqual(['1.md', '2.md', '3.md', 'wide.md', 'z.chain.old']);
  expect(stderr).toMatch(/^note: skipped 5 text files: \S+z\.chain\.old .* 2 more/);
});

posixTest('a file is reported under its own path, and not under a link to it', async () => {
  const path = write('week3.chain', UNFINISHED);
  const link = join(folder, 'latest.chain');
  symlinkSync('week3.chain', link);
  expect((await report('verify', folder)).files).toMatchObject([{ file: path }]);
  expect((await report('check', link, path)).files).toMatchObject([{ file: path }]);
  expect((await report('check', folder, link)).files).toMatchObject([{ file: link }]);
});

test('verify names the folders that it does not enter, apart from .git', async () => {
  for (const name of ['.', '.drafts', '.git', '.named', 'node_modules']) {
    write(`${name}/a.chain`, PROOF);
  }
  const { exit, stderr, unchecked } = await report('verify', folder, join(folder, '.named'));
  expect([exit, namesIn(unchecked)]).toEqual([0, ['.drafts', 'node_modules']]);
  expect(stderr).toMatch(/^note: did not enter 2 folders: \S+\.drafts and /);
});

test.each(['check', 'verify'])(
  'in JUnit, %s makes a skipped test of a skipped proof, but not of other text',
  async (command) => {
    write('a.chain', PROOF);
    write('answer.md', `My answer:\n${PROOF}`);
    write('README.md', 'Proofs');
    const { stdout } = await sameview([command, folder, '--reporter', 'junit']);
    expect(stdout).toContain('<testsuites name="sameview" tests="2" failures="0" errors="0" ');
    expect(stdout).toMatch(/<testsuite .* skipped="1">/);
    expect(stdout).toMatch(/<testcase .*answer\.md" time="0.000">\s*<skipped /);
  },
);

const WITHOUT_NOTICE: Record<string, (report: string) => string> = {
  json: (report) => JSON.stringify({ ...JSON.parse(report), unchecked: undefined }),
  github: (report) => report.replace(/^::notice::.*\n/, ''),
  junit: (report) => report.replace(/^ {4}<system-out>.*\n/m, ''),
  sarif: (report) => JSON.stringify({ ...JSON.parse(report).runs[0], invocations: undefined }),
  gradescope: (report) =>
    JSON.stringify({ ...JSON.parse(report), output: undefined, output_format: undefined }),
};

test.each(Object.entries(WITHOUT_NOTICE))(
  'the reporter %s shows the notice, and nothing else changes',
  async (reporter, withoutNotice) => {
    const words = ['verify', folder, '--reporter', reporter];
    write('a.chain', PROOF);
    const before = await sameview(words);
    write('notes.txt', 'to do');
    const after = await sameview(words);

    expect([after.exit, after.stdout]).toEqual([0, expect.stringContaining('notes.txt')]);
    const resultOf = (report: string) => withoutNotice(report).replace(/ time="[\d.]+"/g, '');
    expect(resultOf(after.stdout)).toBe(resultOf(before.stdout));
  },
);

test('a missing file decides the exit code of check, and hides no verdict', async () => {
  const missing = join(folder, 'missing.chain');
  const paths = [write('a.chain', PROOF), missing, write('b.chain', `${UNFINISHED}~ 111\n`)];

  const alone = await report('check', missing);
  const { stderr, ...fields } = alone;
  expect(await report('check', ...paths)).toMatchObject({
    ...fields,
    verified: false,
    files: [{ verdict: 'accepted' }, { verdict: 'rejected' }, { file: missing }],
  });

  expect(await sameview(['check', ...paths])).toMatchObject({
    exit: 2,
    stdout: expect.stringMatching(/^accepted: .*^rejected: /ms),
    stderr: expect.stringContaining(`cannot read ${missing}`),
  });
});

test('a model that is given as arguments is not taken for missing files', async () => {
  const { exit, stdout, stderr } = await sameview(['check', write('a.chain', PROOF), 'n=3', 'f=1']);
  expect([exit, stdout, stderr]).toEqual([2, '', expect.stringContaining('-n 3 -f 1"?')]);
});

test('an error that is not about any one file is reported once', async () => {
  const paths = [write('a.chain', PROOF), write('b.chain', PROOF)];
  write('notes.txt', 'to do');
  const inFolder = await sameview(['check', folder, '--from', 'nonsense']);
  expect(inFolder.stderr.match(/hint:/g)).toHaveLength(1);

  const { exit, stderr } = await sameview(['check', ...paths, '--from', 'nonsense']);
  expect([exit, stderr]).toEqual([
    2,
    (await sameview(['check', paths[0]!, '--from', 'nonsense'])).stderr,
  ]);
});

test.each([
  ['-n 4 -f 2 --rounds 1', 'check -n 4 -f 2 --rounds 1'],
  ['-f 2', 'check -n 4 -f 2'],
  ['--problem commit', 'check -n 3 -f 1 --problem commit'],
])('verify %s without a file suggests "%s"', async (options, suggestion) => {
  const { exit, stderr } = await sameview(`verify ${options}`);
  expect([exit, stderr]).toEqual([2, expect.stringContaining(`"sameview ${suggestion}"`)]);
  expect(stderr).toContain(`"sameview verify FILE ${options}"`);
});

test('a chain without a header is checked, and a document that quotes it is named', async () => {
  const chain = 'n=3 f=1\n000  # the start\n~p2 000 p0@1-p2\n';
  write('proofs/a.chain', PROOF);
  write('proofs/b.txt', chain);
  write('proofs/README.md', `# Example\n\n~~~\n${chain}~~~\n`);

  const { exit, files, unchecked } = await report('verify', join(folder, 'proofs'));
  expect([exit, namesIn(files)]).toEqual([1, ['a.chain', 'b.txt']]);
  expect(unchecked).toMatchObject([{ reason: 'quotation' }]);
});
