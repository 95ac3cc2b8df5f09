import {
  chmodSync,
  chownSync,
  lstatSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { DiskFiles } from '../../../src/app/cli/files/disk-files.js';
import { nodeHost } from '../../../src/app/cli/node-host.js';
import { capture } from '../../../src/app/program/capture.js';
import { MemoryFiles } from '../../../src/commands/framework/host/memory-files.js';
import { sameview } from '../../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../../folder.js';
import { testIo } from '../../io.js';
import { law, posixTest, rotated } from '../../law.js';

const folder = emptyFolder();
const write = writerIn(folder);
const read = (path: string): string => readFileSync(path, 'utf8');

const WRONG = 'sameview/chain 1\nn=3 f=1\n000\n~p2 000 p0@1-p2 # café\n';
const FIXED = WRONG.replace('~p2', '~p1');

test.each([
  [[], true],
  [['-n', '3..4'], true],
  [['--claim', 'similar'], false],
])('with %j, whether the statement that a hint names is added: %s', async (options, isAdded) => {
  const unfinished = 'sameview/chain 1\nn=4 f=1\nα_j^i ~ α_{j+1}^i\n';
  const path = write('a.chain', unfinished);
  const { stdout } = await sameview(['check', path]);
  const [, statement] = /Add "(.*?)"/.exec(stdout)!;

  expect((await sameview(['check', path, '--fix', ...options])).exit).toBe(Number(isAdded));
  expect(read(path)).toBe(isAdded ? `${unfinished}${statement}\n` : unfinished);
});

law(
  [
    fc.constantFrom(
      (text: string) => Buffer.from(text),
      (text: string) => Buffer.from(`\ufeff${text}`),
      (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
      (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
    ),
    fc.array(fc.constantFrom('\n', '\r\n', '\r', ' \n', '\r\n\r\n'), {
      minLength: 4,
      maxLength: 4,
    }),
    fc.constantFrom('', '\t', '> '),
    fc.boolean(),
  ],
  { numRuns: 40 },
)('--fix changes only the bytes of the fix', async (encode, endings, margin, isTrimmed) => {
  const saved = (text: string): Buffer => {
    const lines = text.trimEnd().split('\n');
    const whole = lines.map((line, i) => margin + line + endings[i]).join('');
    return encode(isTrimmed ? whole.trimEnd() : whole);
  };
  const path = join(folder, 'a.chain');
  writeFileSync(path, saved(WRONG));

  expect((await sameview(['check', path, '--fix', '--claim=similar'])).exit).toBe(0);
  expect(readFileSync(path)).toEqual(saved(FIXED));
});

/** Drafts with characters beyond ASCII, and the option that each one needs. */
const DRAFTS = [
  [
    'n=4 f=1\nalpha^i = alpha_0^i ~ alpha_1^i ~ … ~ alpha_{n-1}^i ~ beta_{n-1}^i ~ … ~ ' +
      'beta_0^i = alpha^{i+2}',
    '--fix',
  ],
  ['n=3 f=1\n000\n~p1\xa0000 p0@1–p2\n~p1 000 p0@1', '--fix'],
  ['n=3 f=1\n000\n~p1\xa0000 p0@1–p2', '--fix --next'],
] as const;

test.each(
  DRAFTS.flatMap(([draft, options], i) =>
    ['', ' # café', ' # 1 – 2 … n'].flatMap((comment, j) =>
      rotated(['\n', '\r\n'], i + j).map((ending) => ({ draft, options, comment, ending })),
    ),
  ),
)(
  'a text gets the same fix in UTF-16, and none if it has an invalid byte (%#)',
  async ({ draft, options, comment, ending }) => {
    const text = `sameview/chain 1\n${draft}${comment}\n`.replaceAll('\n', ending);
    const fixedFile = async (bytes: Buffer): Promise<Buffer> => {
      const path = join(folder, 'a.chain');
      writeFileSync(path, bytes);
      await sameview(['check', path, ...options.split(' ')]);
      return readFileSync(path);
    };

    const fixed = (await fixedFile(Buffer.from(text))).toString();
    expect(fixed).not.toBe(text);
    const inUtf16 = (it: string) => Buffer.from(`\ufeff${it}`, 'utf16le');
    expect(await fixedFile(inUtf16(text))).toEqual(inUtf16(fixed));

    const damaged = Buffer.concat([Buffer.from(`${text}# caf`), Buffer.of(0xe9)]);
    expect(await fixedFile(damaged)).toEqual(damaged);
  },
);

test.each(['human', 'json', 'junit', 'sarif', 'github'])(
  '--fix prints the diff as a note, and then the %s output of the fixed file',
  async (reporter) => {
    const line = ['check', write('a.chain', WRONG), '--reporter', reporter];
    const { exit, stdout, stderr } = await sameview([...line, '--fix']);
    expect(stderr).toMatch(/edited .*a\.chain to fix .*\n\n {2}4 - ~p2 000.*\n {2}4 \+ ~p1 000/);
    const untimed = (output: string) => output.replaceAll(/ time="[\d.]+"/g, '');
    const again = await sameview(line);
    expect([again.exit, untimed(again.stdout)]).toEqual([exit, untimed(stdout)]);
  },
);

test('--fix edits a file once, even if it is named twice, and then checks it', async () => {
  const rest = '~p2 000 p0@1\n~p0 100 p0@1\n';
  const path = write('a.chain', WRONG + rest);
  expect((await sameview(['check', path, `${folder}/./a.chain`, '--fix'])).exit).toBe(1);
  expect(read(path)).toBe(FIXED + rest);
});

test('--fix repairs a proof with lemmas for a range of sizes', async () => {
  const { stdout: proof } = await sameview('generate -n 4 -f 2 --format proof');
  const path = write('a.proof', proof.replace('undo', 'undoo'));
  expect(read(path)).not.toBe(proof);
  expect((await sameview(['check', path, '-f', '1..2', '--fix'])).exit).toBe(0);
  expect(read(path)).toBe(proof);
});

test('--fix --next adds one line in each run, until the proof is finished', async () => {
  const path = write('a.chain', 'sameview/chain 1\r\nn=2 f=0\r\n00');
  await sameview(['check', path, '--fix']);
  expect(read(path)).toMatch(/\n00$/);

  for (const ending of ['00\r\n~p1 10', '10\r\n~p0 11', '10\r\n~p0 11']) {
    await sameview(['check', path, '--fix', '--next']);
    expect(read(path).slice(-ending.length)).toBe(ending);
  }
  expect((await sameview(['verify', path, '-f', '0'])).exit).toBe(0);
});

test('--fix leaves a file without a fix alone, and says so', async () => {
  const path = write('a.chain', 'Dear all,\n');
  const { exit, stderr } = await sameview(['check', path, '--fix']);
  expect([exit, read(path)]).toEqual([2, 'Dear all,\n']);
  expect(stderr).toContain('was not changed, because no fix was found');
});

test.each([
  ['lines', '#\n'.repeat(2000)],
  ['characters in a line', `#${'-'.repeat(10_000)}\n`],
  ['bytes', `#${'-'.repeat(999)}\n`.repeat(201)],
  ['bytes to be read', `#${'-'.repeat(999)}\n`.repeat(2001)],
])('--fix names its limits if a file has too many %s', async (_, padding) => {
  const path = write('a.chain', WRONG + padding);
  const { exit, stderr } = await sameview(['check', path, '--fix']);
  expect([exit, read(path)]).toEqual([1, WRONG + padding]);
  expect(stderr).toContain('at most 2,000 lines, 10,000 characters in a line, and 200 kB');
});

test('--fix changes a scenario only if it is named', async () => {
  const scenario = write('a.chain', `# expect: rejected\n${WRONG}`);
  const draft = write('b.chain', WRONG);
  await sameview(['check', folder, '--fix']);
  expect([read(scenario), read(draft)]).toEqual([`# expect: rejected\n${WRONG}`, FIXED]);

  await sameview(['check', scenario, '--fix']);
  expect(read(scenario)).toBe(`# expect: rejected\n${FIXED}`);
});

posixTest('--fix writes through a symbolic link, and keeps the permissions', async () => {
  const target = write('a.chain', WRONG);
  const link = join(folder, 'link.chain');
  chmodSync(target, 0o640);
  symlinkSync(target, link);

  await sameview(['check', link, '--fix']);
  expect(read(target)).toBe(FIXED);
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
  expect(statSync(target).mode & 0o777).toBe(0o640);
});

const [OWNER, USER, TEAM] = [1001, 1002, 2000];

/** Replaces a file of the team as a user who is not its owner. Only root can set that up. */
async function replaceAsUser(mode: number, groups: readonly number[]): Promise<string> {
  const path = write('a.chain', WRONG);
  chmodSync(folder, 0o777);
  chownSync(path, OWNER, TEAM);
  chmodSync(path, mode);

  const ownGroups = process.getgroups!();
  const ownGroup = process.getegid!();
  process.setgroups!(groups);
  process.setegid!(USER);
  process.seteuid!(USER);
  try {
    await new DiskFiles(testIo()).replace(path, Buffer.from(WRONG), Buffer.from(FIXED));
    return path;
  } finally {
    process.seteuid!(0);
    process.setegid!(ownGroup);
    process.setgroups!(ownGroups);
  }
}

const rootTest = test.runIf(process.getuid?.() === 0);

rootTest('a file keeps its group if a member of that group replaces it', async () => {
  const { gid, mode } = statSync(await replaceAsUser(0o660, [TEAM]));
  expect([gid, mode & 0o777]).toEqual([TEAM, 0o660]);
});

rootTest('a file that would lose its group is replaced only if nobody loses access', async () => {
  await expect(replaceAsUser(0o676, [])).rejects.toThrow('it would lose its group');
  expect(readdirSync(folder)).toEqual(['a.chain']);
  expect(read(await replaceAsUser(0o666, []))).toBe(FIXED);
});

posixTest('--fix needs --force for a read-only file, and still fixes the others', async () => {
  const locked = write('a.chain', WRONG);
  const other = write('b.chain', WRONG);
  chmodSync(locked, 0o444);

  const { exit, stderr } = await sameview(['check', folder, '--fix']);
  expect([exit, read(locked), read(other)]).toEqual([2, WRONG, FIXED]);
  expect(stderr).toContain('it is read-only');

  await sameview(['check', locked, '--fix', '--force']);
  expect(read(locked)).toBe(FIXED);
});

posixTest('--fix names every file that it could not change', async () => {
  const locked = ['a.chain', 'b.chain', 'c.chain'].map((name) => write(name, WRONG));
  for (const path of locked) {
    chmodSync(path, 0o444);
  }

  const { exit, stderr } = await sameview(['check', folder, '--fix']);
  expect(exit).toBe(2);
  expect(locked.filter((path) => !stderr.includes(`${path}: it is read-only`))).toEqual([]);
});

test('a file that has changed since it was read is not replaced', async () => {
  const path = write('a.chain', 'newer');
  const replacing = new DiskFiles(testIo()).replace(path, Buffer.from('old'), Buffer.from('fixed'));
  await expect(replacing).rejects.toThrow('it changed while it was being checked');
  expect([read(path), readdirSync(folder)]).toEqual(['newer', ['a.chain']]);
});

test.each([
  ['check - --fix', 'cannot change standard input'],
  ['check -n 3 -f 1 --fix', '--fix needs a file'],
  ["check '000 ~ 100' --fix", 'cannot change a chain in quotes'],
  ['check a.chain --fix --hints few', 'cannot be used with --hints few'],
  ['check a.chain --fix --shard 1/2', '--shard'],
  ['check a.chain --fix --watch', '--watch'],
])('%s is a usage error', async (line, words) => {
  expect(await sameview(line)).toMatchObject({ exit: 2, stderr: expect.stringContaining(words) });
});

test.each([
  ['check', '--fix'],
  ['check', '--watch'],
  ['draw', '--watch'],
])('even a trusted scenario cannot run %s %s', async (command, option) => {
  const path = write('a.chain', WRONG);
  const env = { SAMEVIEW_SCENARIO: `trusted:${folder}` };
  const { stderr } = await sameview([command, path, option], { env });
  expect(stderr).toContain(`scenario.forbidden: a scenario cannot use ${option}`);
  expect(read(path)).toBe(WRONG);
});

test.each([
  ['--fix', undefined, FIXED, 'edited a.chain'],
  ['--fix', true, WRONG, '--fix is not available here'],
  ['--watch', undefined, WRONG, '--watch is not available here'],
] as const)('%s with files in memory (in a page: %s)', async (option, isPage, text, words) => {
  const files = new MemoryFiles([['a.chain', WRONG]]);
  const host = { ...nodeHost(testIo(), []), files, isPage };
  const { stderr } = await capture([['check', 'a.chain', option]], () => host);
  expect(stderr).toContain(words);
  expect(Buffer.from(await files.readWhole('a.chain')).toString()).toBe(text);
});

test('--fix turns no prose into comments, because it may be a claim', async () => {
  const path = join(folder, 'prose.chain');
  const text = [
    'n=3 f=1',
    'Assume send omissions.',
    'α^i = α_0^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1} (only when i < 2)',
  ].join('\n');
  writeFileSync(path, text);

  expect((await sameview(['check', path, '--fix'])).exit).toBe(2);
  expect(read(path)).toBe(text);
});
