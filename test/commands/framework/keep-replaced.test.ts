import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Sink } from '../../../src/commands/framework/host/files.js';
import { MemoryFiles } from '../../../src/commands/framework/host/memory-files.js';
import { Backups } from '../../../src/commands/framework/output/backups.js';
import {
  keepIfEdited,
  writeKeepingCopy,
} from '../../../src/commands/framework/output/keep-replaced.js';
import { sameview } from '../../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../../folder.js';
import { posixTest } from '../../law.js';

const folder = emptyFolder();
const write = writerIn(folder);
const hidden = join(folder, '.sameview-backups');
const MINE = '# my own work\n';
const read = (path: string) => readFileSync(path, 'utf8');

test.each([
  ['generate -n 3 -f 1 -o', 'mine.chain'],
  [`expand 'α^0 ≈ α^3' -n 3 -f 1 -o`, 'mine.chain'],
  ['solve -n 3 -f 1 --algorithm', 'mine.ts'],
  ['solve -n 3 -f 1 --chain', 'mine.chain'],
  ['draw -n 3 -f 1 -o', 'figure.tex'],
  ['worksheet --seed 1 --edition 4 -o', 'exam.tex'],
])('"%s %s" keeps one copy of what it replaces', async (line, name) => {
  const path = write(name, MINE);
  const copy = join(hidden, '1', name);

  const first = await sameview(`${line} ${path}`);
  expect(first.exit).toBe(0);
  expect(first.stderr).toContain(`note: the previous ${path} is saved as ${copy}\n`);
  expect(read(copy)).toBe(MINE);
  expect(read(path)).not.toBe(MINE);

  const second = await sameview(`${line} ${path}`);
  expect(second.stderr).not.toContain('previous');
  expect(readdirSync(hidden).sort()).toEqual(['.gitignore', '1']);
});

const SHEET = 'worksheet --seed 1 --edition 4 --exercises witness';

test.each([
  'draw -n 3 -f 1',
  'draw -n 3 -f 1 --format beamer',
  `${SHEET} --solution`,
  `${SHEET} --format exam`,
])('the .tex file of "%s" gets no copy, whatever its line ends', async (line) => {
  const path = join(folder, 'a.tex');
  await sameview(`${line} -o ${path}`);
  expect(read(path)).toMatch(/[^\n]\n% sameview checksum: [\da-f]{16}\n$/);
  write('a.tex', read(path).replaceAll('\n', '\r\n'));

  expect((await sameview(`${SHEET} --format latex -o ${path}`)).exit).toBe(0);
  expect(existsSync(hidden)).toBe(false);
});

test.each([
  ['an edit before its checksum', (text: string) => `% mine\n${text}`],
  ['an edit after its checksum', (text: string) => `${text}% mine\n`],
  ['no checksum', (text: string) => text.replace(/% sameview checksum.*\n/, '')],
])('a key with %s is copied, and a note says to delete the copy', async (_, edit) => {
  const path = join(folder, 'hw.tex');
  const copy = join(hidden, '1', 'hw.tex');
  await sameview(`${SHEET} --solution -o ${path}`);
  const edited = edit(read(path));
  write('hw.tex', edited);

  const { stderr } = await sameview(`${SHEET} -o ${path}`);
  expect(read(copy)).toBe(edited);
  expect(stderr).toContain(`if ${copy} is a key, delete it before you publish the folder`);
});

test('another format gets no checksum, even in a .tex file', async () => {
  const path = join(folder, 'a.tex');
  await sameview(`draw -n 3 -f 1 --format svg -o ${path}`);
  expect(read(path)).toMatch(/<\/svg>\n$/);
});

posixTest('colleagues can use the copies, except for those of .tex files', async () => {
  chmodSync(folder, 0o775);
  await sameview(`generate -n 3 -f 1 -o ${write('mine.chain', MINE)}`);
  await sameview(`draw -n 3 -f 1 -o ${write('mine.tex', MINE)}`);

  const modes = ['.', '1', '2'].map((name) => statSync(join(hidden, name)).mode & 0o777);
  expect(modes).toEqual([0o775, 0o775, 0o700]);
});

posixTest('the copy of a symbolic link goes next to the real file', async () => {
  const link = join(folder, 'link.tex');
  symlinkSync(write('private/key.tex', MINE), link);

  await sameview(`draw -n 3 -f 1 -o ${link}`);
  expect(read(join(folder, 'private/.sameview-backups/1/key.tex'))).toBe(MINE);
  expect(existsSync(hidden)).toBe(false);
});

test('a file of 1 MiB is copied, but not a larger or an empty one, or a picture', async () => {
  await sameview(`generate -n 3 -f 1 -o ${write('large.chain', '#'.repeat(2 ** 20 + 1))}`);
  await sameview(`generate -n 3 -f 1 -o ${write('empty.chain', '')}`);
  await sameview(`draw -n 3 -f 1 -o ${write('figure.svg', MINE)}`);
  expect(existsSync(hidden)).toBe(false);

  await sameview(`generate -n 3 -f 1 -o ${write('limit.chain', '#'.repeat(2 ** 20))}`);
  expect(readdirSync(join(hidden, '1'))).toEqual(['limit.chain']);
});

test('a read-only file is still refused, and gets no copy', async () => {
  const path = write('mine.chain', MINE);
  chmodSync(path, 0o444);

  const { exit, stderr } = await sameview(`generate -n 3 -f 1 -o ${path}`);
  expect([exit, read(path), existsSync(hidden)]).toEqual([2, MINE, false]);
  expect(stderr).toContain('it is read-only');
});

test('if the copy fails, the file stays as it is', async () => {
  const path = write('mine.chain', MINE);
  writeFileSync(hidden, 'not a folder');

  const { exit, stderr } = await sameview(`generate -n 3 -f 1 -o ${path}`);
  expect([exit, read(path)]).toEqual([2, MINE]);
  expect(stderr).toContain(`cannot write ${hidden}`);
  expect(readdirSync(folder).sort()).toEqual(['.sameview-backups', 'mine.chain']);
});

test('a search of the folder skips the copies in silence', async () => {
  const path = write('mine.chain', 'sameview/chain 1\nn=3 f=1\n000\n~p0 111\n');
  await sameview(`generate -n 3 -f 1 -o ${path}`);

  for (const command of ['check', 'verify']) {
    const { exit, stdout, stderr } = await sameview(`${command} ${folder}`);
    expect(exit).toBe(0);
    expect(stdout + stderr).not.toContain('backups');
  }
});

test('there is a copy exactly if the chunks differ from the previous contents', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'α'), maxLength: 3 });
  const property = fc.asyncProperty(text, fc.array(text, { maxLength: 3 }), async (old, chunks) => {
    const files = new MemoryFiles([['mine.chain', old]]);
    const produce = async (sink: Sink) => {
      for (const chunk of chunks) await sink.write(chunk);
    };
    const keep = () => keepIfEdited(new Backups(files), 'mine.chain', false);
    const copy = await writeKeepingCopy({ files }, 'mine.chain', produce, keep);
    expect(copy !== undefined).toBe(chunks.join('') !== old);
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});

test.each(['hw.md', 'hw.html', 'handout'])('%s is copied only after an edit', async (name) => {
  const path = join(folder, name);
  await sameview(`${SHEET} -o ${path}`);
  expect((await sameview(`${SHEET} -n 5 -o ${path}`)).stderr).not.toContain('previous');

  const edited = write(name, `Due on Friday\n${read(path)}`);
  const before = read(edited);
  expect((await sameview(`${SHEET} -o ${path}`)).stderr).toContain('is a key');
  expect(read(join(hidden, '1', name))).toBe(before);
});

test('a Markdown worksheet is copied with its figures, even if only one was edited', async () => {
  const path = join(folder, 'my hw.md');
  const line = `${SHEET} -o '${path}'`;
  await sameview(line);
  const figure = `${read(join(folder, 'my hw-1.svg'))}<!-- mine -->`;
  write('my hw-1.svg', figure);

  await sameview(line);
  expect(read(join(hidden, '1', 'my hw-1.svg'))).toBe(figure);
  expect(read(join(hidden, '1', 'my hw.md'))).toBe(read(path));
});

posixTest('the copies of many worksheets are private, and get one note', async () => {
  const line = `${SHEET} --variants 3 --format html --split ${folder}`;
  await sameview(line);
  for (const name of readdirSync(folder)) {
    write(name, MINE);
  }

  const { stderr } = await sameview(line);
  expect(stderr.match(/keys?\b/g)).toEqual(['keys']);
  expect(readdirSync(join(hidden, '1'))).toHaveLength(3);
  expect(statSync(join(hidden, '1')).mode & 0o777).toBe(0o700);
});

test('an edited .tex file is copied at any size', async () => {
  const large = MINE.repeat(100_000);
  await sameview(`draw -n 3 -f 1 -o ${write('a.tex', large)}`);
  expect(read(join(hidden, '1', 'a.tex'))).toHaveLength(large.length);
});

test.each([1, 2])('an article does not replace an exam with %i variants unasked', async (count) => {
  const line = `${SHEET} --variants ${count} -o ${join(folder, 'q.tex')}`;
  await sameview(`${line} --format exam`);

  const refused = await sameview(line);
  expect(refused).toMatchObject({ exit: 2, stderr: expect.stringContaining('--format exam') });
  expect((await sameview(`${line} --format latex`)).exit).toBe(0);
});

test('exam questions are recognised without their opening comment', async () => {
  const line = `${SHEET} -o ${join(folder, 'q.tex')}`;
  await sameview(`${line} --format exam`);
  write('q.tex', read(join(folder, 'q.tex')).replace(/^%.*\n/gm, ''));
  expect((await sameview(line)).stderr).toContain('has questions for the exam class');
});

posixTest('the copy of a linked assignment stays in the folder of its target', async () => {
  const name = 'hw.assignment.json';
  const [link, secrets] = [join(folder, name), join(folder, 'secrets')];
  await sameview(`worksheet --exercises witness -o ${join(folder, 'hw.html')}`);
  mkdirSync(secrets);
  renameSync(link, join(secrets, name));
  symlinkSync(join(secrets, name), link);

  await sameview(`worksheet ${link} --redraw 1 -o ${join(folder, 'hw.html')}`);
  expect(readdirSync(folder).sort()).toEqual([name, 'hw.html', 'secrets']);
  expect(readdirSync(secrets).sort()).toEqual([name, 'hw.old-1.assignment.json']);
});

posixTest('a link to a missing file is written through, and a loop is an error', async () => {
  const link = join(folder, 'link.svg');
  symlinkSync('target.svg', link);
  await sameview(`draw -n 3 -f 1 -o ${link}`);
  expect(read(join(folder, 'target.svg'))).toContain('<svg');

  const loop = join(folder, 'loop.svg');
  symlinkSync('loop.svg', loop);
  expect((await sameview(`draw -n 3 -f 1 -o ${loop}`)).stderr).toContain('form a loop');
});
