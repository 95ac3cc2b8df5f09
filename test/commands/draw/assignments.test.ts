import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { slowTest } from '../../law.js';

const write = writerIn(sharedFolder());
const drawn = async (line: string) => (await sameview(`draw ${line} --width 300`)).stdout;
const namesIn = (text: string) => text.match(/[αβ](?:_\d)?\^\d(?! decides)/g)?.join(' ');
const fileOf = (name: string, text: string) => `'${write(name, `sameview/chain 1\n${text}\n`)}'`;

const BY_HAND = fileOf(
  'hand.chain',
  'n=3 f=1\n000\n~p1 000 p0@1-p2\n~p2 000 p0@1\n~p1 100 p0@1\n~p2 100 p0@1-p2',
);

test.each([
  ['alpha_j^1 -n 4', 'α_0^1 α_1^1 α_2^1 α_3^1'],
  ['beta_j^1 -n 3', 'β_2^1 β_1^1 β_0^1'],
  ['alpha_2^0 beta_2^0 beta_1^0 -n 3', 'α_2^0 β_2^0 β_1^0'],
  ['-n 4 -f 1 --strip alpha_2^1..beta_3^1', 'α_2^1 α_3^1 β_3^1'],
  [BY_HAND, 'α^0 α_1^0 α_2^0 β_2^0 β_1^0'],
  [`${BY_HAND} --strip 1..beta_2^0`, 'α_1^0 α_2^0 β_2^0'],
  [`${BY_HAND} --blank-executions alpha_1^0,3`, 'α^0 α_1^0 α_2^0 β_2^0 β_1^0'],
  ['alpha_j^1 -n 4 --blank-executions 1..2', 'α_0^1 α_1^1 α_2^1 α_3^1'],
])('draw %s has the titles %s', async (line, titles) => {
  expect(namesIn(await drawn(line))).toBe(titles);
});

test('--blank-witnesses asks for every link of a list, and reports an invalid one', async () => {
  const { stdout, stderr } = await sameview("draw 000 '000 p0@1-p2' 111 --blank-witnesses");
  const valid = await sameview("draw 000 '000 p0@1-p2' '000 p0@1' --blank-witnesses");
  expect(stdout.match(/~/g)).toEqual(valid.stdout.match(/~/g));
  expect(stderr).toContain('link 2 is invalid');
});

test('an excerpt that is selected by name keeps the decision of the earlier links', async () => {
  expect(await drawn(`${BY_HAND} --strip alpha_2^0..beta_2^0`)).toBe(
    await drawn(`${BY_HAND} --strip 2..3`),
  );
});

test('a heading says what its links change, unless that reveals a blank', async () => {
  const line = '-n 4 -f 2 --strip 1..3';
  expect(await drawn(line)).toContain('lose p0’s round-2 messages');
  const asked = await drawn(`${line} --blank-executions 2`);
  expect(asked).toMatch(/B +~p2 +C$/m);
  expect(asked).not.toMatch(/lose/);
});

async function layoutOf(line: string) {
  const svg = (await sameview(`draw ${line} --format svg --no-legend --no-caption`)).stdout;
  return { svg, size: /viewBox="(.*?)"/.exec(svg)![1] };
}

test.each(['-n 4 -f 1 --strip 0..7', '-n 3 -f 1', '-n 4 -f 2 --strip 2..7'])(
  '%s has the size of its solution with blank witnesses',
  async (line) => {
    const question = `${line} --blank-witnesses`;
    expect((await layoutOf(question)).size).toBe((await layoutOf(`${question} --solution`)).size);
  },
);

test.each(['alpha_j^1 -n 4', '-n 4 -f 2 --strip 0..7'])(
  '%s has the size of its solution with a blank execution',
  async (line) => {
    const question = `${line} --blank-executions 1`;
    expect((await layoutOf(question)).size).toBe((await layoutOf(`${question} --solution`)).size);
  },
);

const ASSIGNMENT = '-n 4 -f 1 --strip 0..7 --blank-executions 2,5 --blank-witnesses';

test('an assignment has room for a pen, and takes at most half a page', async () => {
  const { stdout } = await sameview(`draw ${ASSIGNMENT} --format svg --width 345pt`);
  const millimetres = (pixels: string | undefined) => (Number(pixels) * 25.4) / 96;
  const blanks = [...stdout.matchAll(/"sv-decide"[^>]* width="(\S+)" height="(\S+)"/g)];

  expect(blanks).toHaveLength(2);
  for (const [, width, height] of blanks) {
    expect(millimetres(width)).toBeGreaterThanOrEqual(21);
    expect(millimetres(height)).toBeGreaterThanOrEqual(27);
  }
  expect(millimetres(/viewBox="0 0 \S+ (\S+)"/.exec(stdout)?.[1])).toBeLessThan(297 / 2);
});

test('an assignment says once what to fill in, and that its rows overlap', async () => {
  const { stdout } = await sameview(`draw ${ASSIGNMENT} --format tikz`);
  const phrases = ['fill in', 'name one', 'Each row', '{input}'];
  for (const phrase of phrases) {
    expect(stdout.split(phrase), phrase).toHaveLength(2);
  }
});

test('a solution names every witness, and in text it also has the argument', async () => {
  const { svg } = await layoutOf(`${ASSIGNMENT} --solution`);
  expect(svg).toContain('box says p1, p2, p3');
  expect(svg).not.toContain('left blank');

  const text = await drawn(`${ASSIGNMENT} --solution`);
  expect(text).toContain('Any other witness of a link is also right.\n');
  expect(text).toMatch(/^Suppose.*α\^1 decides 0/s);
});

test('a note says how to get larger blanks if the chain is too long for them', async () => {
  const noteFor = async (strip: string, blanks = '--blank-executions 1') =>
    (await sameview(`draw -n 4 -f 1 --strip ${strip} ${blanks} --format svg`)).stderr;
  expect(await noteFor('0..16')).toBe(
    'note: for larger blanks, select at most 16 executions with --strip\n',
  );
  expect(await noteFor('0..15')).toBe('');
  expect(await noteFor('0..16', '--blank-witnesses')).toBe('');
});

test('a blank execution loses a title that spells it out', async () => {
  const text = await drawn("000 '000 p0@1-p2' '000 p0@1' --blank-executions 1");
  expect(text).toMatch(/A +~p1 +B +~p2 +C/);
  expect(text).not.toContain('p0@1-p2');
});

test.each(['text', 'ascii', 'svg', 'tikz', 'beamer', 'mermaid'])(
  'a pair with blank witnesses is the same in %s, whether its link is valid or not',
  async (format) => {
    const figureWith = async (witness: string, options: string) => {
      const file = fileOf('pair.chain', `n=3 f=1\n000\n~${witness} 000 p0@1-p2`);
      return (await sameview(`draw ${file} --blank-witnesses ${options} --format ${format}`))
        .stdout;
    };
    const valid = await figureWith('p1', '');
    expect(valid).toContain('lost');
    expect(valid).not.toMatch(/[∼≁]|~p|\\sim|(?<!the )same view|differs|decides|changed/);
    expect(await figureWith('p2', '--link 1')).toBe(valid);
  },
);

slowTest('a figure does not depend on the executions and witnesses that are blank', async () => {
  const figureWith = async (middle: string, format: string) => {
    const file = fileOf('secret.chain', `n=3 f=1\n000\n${middle}\n~ 000 p0@1`);
    const blanks = '--blank-executions 1 --blank-witnesses';
    return (await sameview(`draw ${file} ${blanks} --format ${format}`)).stdout;
  };
  for (const format of ['text', 'svg', 'tikz', 'beamer', 'mermaid']) {
    const one = await figureWith('~p1 000 p0@1-p2 # one', format);
    expect(one.length).toBeGreaterThan(100);
    expect(await figureWith('~p2 000 p0@1-p1 # one', format), format).toBe(one);
  }
});

test('an invalid link has a frame, and the caption begins with it', async () => {
  const file = fileOf('broken.chain', 'n=3 f=1\n000\n~p1 000 p0@1-p2\n~p1 000 p0@1');
  const bands = async (line: string) =>
    (await layoutOf(line)).svg.match(/<rect class="sv-marker"/g)?.length ?? 0;
  expect(await bands(file)).toBe((await bands(`${BY_HAND} --strip 0..2`)) + 1);
  expect(await drawn(file)).toMatch(/^The .*link.* is invalid, because p1 can distinguish/m);
});

test.each([
  ['alpha_j^i -n 4', 'replace i with a number'],
  ['alpha_j^1', 'requires -n'],
  ['alpha_j^1 -n 4 --solution', 'requires --blank-executions or --blank-witnesses'],
  ['-n 4 -f 1 --strip alpha^2..alpha^1', 'ends before it starts'],
  [`${BY_HAND} --strip alpha^0..alpha^1`, 'the chain has no execution α^1'],
  ['alpha_j^1 -n 4 --blank-executions 4', 'the indices 0 to 3'],
  ['alpha_j^1 -n 4 --blank-executions 2.5', 'is not an index, a name or a range'],
  ['alpha_j^1 -n 4 --blank-executions two', 'has no execution two'],
  ['-n 12 -f 2 --blank-witnesses', 'select part of a chain with --strip'],
  ['-n 4 -f 2 --blank-executions 4', 'the indices 0 (α^0), 1, 2, 3, 5, 6, 8 (α_1^0), 18'],
])('draw %s is rejected with the reason', async (line, words) => {
  expect((await sameview(`draw ${line}`)).stderr).toContain(words);
});

const COMMENTED = fileOf(
  'commented.chain',
  'n=3 f=1\n000 # my p0\n~ 000 p0@1-p1\n~ 100 p0@1-p1 # p0 proposes 1\n~ 100',
);

test('a generated comment is dropped if it reveals a blank or has other names', async () => {
  expect(await drawn(COMMENTED)).toContain('proposes');
  for (const options of ['--blank-executions 1', '--first-process 1']) {
    const text = await drawn(`${COMMENTED} ${options}`);
    expect(text).toContain('my p0');
    expect(text).not.toContain('proposes');
  }
});

test('an execution has its textbook name, even if its neighbours have none', async () => {
  const file = fileOf('mixed.chain', 'n=3 f=1\n000\n~ 000 p0@1-p1\n~ 000 p0@1');
  expect(namesIn(await drawn(file))).toBe('α^0 α_2^0');
  expect(await drawn(`${file} --format beamer`)).toContain('\\frametitle{From ');
});

test.each(['--format svg', '--format svg --animate', '--blank-witnesses'])(
  'with %s, a note names the invalid link',
  async (options) => {
    const file = fileOf('invalid.chain', 'n=3 f=1\n000\n~ 000 p0@1\n~ 100 p0@1');
    expect((await sameview(`draw ${file} ${options}`)).stderr).toContain('link 1 is invalid');
    expect((await sameview(`draw ${BY_HAND} ${options}`)).stderr).not.toContain('invalid');
  },
);
