import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../../folder.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';

searchInTestProcess();

const folder = sharedFolder();
const write = writerIn(folder);
const FLOODSET = 'refute floodset -n 4 -f 2 -r 2'.split(' ');
const TITLE = 'FloodSet violates agreement: p1 decides 0 and p2 decides 1';

test.each([
  ['svg', '<svg'],
  ['tex', 'tikzpicture'],
  ['mmd', 'sequenceDiagram'],
  ['txt', 'round 1'],
  ['html', '<!DOCTYPE html>'],
])(
  'refute -o FILE.%s writes the counterexample and prints the same verdict',
  async (kind, start) => {
    const file = join(folder, `counterexample.${kind}`);
    const [plain, drawn] = [await sameview(FLOODSET), await sameview([...FLOODSET, '-o', file])];
    expect(drawn).toEqual(plain);
    expect(drawn.exit).toBe(1);
    expect(readFileSync(file, 'utf8')).toContain(start);
  },
);

test('the JSON report is the same with and without a figure', async () => {
  const file = join(folder, 'reported.svg');
  for (const command of [FLOODSET, ['run', 'floodset', '011 p0@1:p1', '-f', '1', '-r', '1']]) {
    const plain = await sameview([...command, '--json']);
    expect(await sameview([...command, '--json', '-o', file])).toEqual(plain);
  }
});

test('without a counterexample, nothing is written and a note says so', async () => {
  const [absent, kept] = [join(folder, 'absent.svg'), write('kept.svg', 'earlier')];
  for (const file of [absent, kept]) {
    const { exit, stdout, stderr } = await sameview([
      'refute',
      'floodset',
      '-n3',
      '-f1',
      '-o',
      file,
    ]);
    expect([exit, stdout.split(':')[0]]).toEqual([0, 'proven']);
    expect(stderr).toBe(`note: there is no counterexample, so ${file} was not written\n`);
  }
  expect([existsSync(absent), readFileSync(kept, 'utf8')]).toEqual([false, 'earlier']);
});

test('a figure on standard output moves the verdict to standard error', async () => {
  const { stdout, stderr } = await sameview([...FLOODSET, '--format', 'svg']);
  expect(stdout).toMatch(/^<svg.*<\/svg>\n$/s);
  expect(stderr).toBe((await sameview(FLOODSET)).stdout);
  expect((await sameview([...FLOODSET, '--format', 'svg', '--json'])).exit).toBe(2);
});

const mermaid = async (args: readonly string[]) =>
  (await sameview([...args, '--format', 'mermaid'])).stdout.replaceAll('#39;', "'").split('\n');
const linesWith = (lines: readonly string[], words: string) =>
  lines.filter((line) => line.includes(words)).map((line) => line.trim().split(':')[0]);

test('a figure shows how an input reaches one disagreeing process but not the other', async () => {
  const lines = await mermaid(FLOODSET);
  expect(lines[1]).toBe(`title: "${TITLE}"`);
  expect(linesWith(lines, "path of p3's 0")).toEqual([
    'Note over p3',
    'p3->>p0',
    'p3--xp2',
    'p0->>p1',
    'p0--xp2',
  ]);
  expect(linesWith(lines, '(conflicting decisions)')).toEqual(['Note over p1', 'Note over p2']);
});

test('a figure marks a forged message, and the later messages that it affects', async () => {
  const run = ['run', 'floodmin', '111 p0*1:p2=0', '-f1', '--failures', 'byzantine'];
  const lines = await mermaid(run);
  expect(linesWith(lines, ', forged')).toEqual(['p0-->>p2']);
  expect(linesWith(lines, 'affected by p0')).toEqual(['p2->>p1']);
});

test('an input’s highlighted path omits messages that do not depend on that input', async () => {
  const run = ['run', 'floodset', '011 p0@2-p1 p0!1', '-f1', '--failures', 'general-omission'];
  const path = linesWith(await mermaid(run), "path of p0's 0");
  expect(path).toEqual(['Note over p0', 'p0--xp1', 'p0--xp1', 'p0->>p2']);
});

test('a figure names k-set agreement, and traces each input that a process misses', async () => {
  const lines = await mermaid('refute floodmin -n 5 -f 2 -r 1 --agreement 2'.split(' '));
  expect(lines[1]).toContain('violates 2-set agreement');
  expect(linesWith(lines, "paths of p3's 1 and p4's 0")).toEqual(
    expect.arrayContaining(['p3->>p1', 'p3--xp2', 'p4->>p0', 'p4--xp1']),
  );
});

test('a figure marks a crash that causes the violation by preventing later messages', async () => {
  const lines = await mermaid('refute two-phase-commit -n 3 -f 1 --validity commit'.split(' '));
  expect(lines).toContain('  Note over p0: crashes (leads to the violation)');
});

test.each(['svg', 'text', 'mermaid'])(
  'neither the report nor the %s figure calls a validly signed message forged',
  async (format) => {
    const signed = '--failures byzantine --validity sender --signatures';
    const line = `refute lenient-dolev-strong -n 3 -f 1 ${signed} --format ${format}`;
    const { stdout, stderr } = await sameview(line);
    for (const output of [stdout.replace(/<style.*<\/style>|class=".*?"/gs, ''), stderr]) {
      expect(output).toContain('deviates from the algorithm');
      expect(output).not.toMatch(/forge/);
    }
  },
);

test('the caption lists the forgeries only if the arrows do not show them', async () => {
  const line = 'refute short-phase-king -n 5 -f 1 --failures byzantine --format text';
  expect((await sameview(line)).stdout).not.toContain('p0 tells');
  expect((await sameview(`${line} --no-labels`)).stdout).toContain('p0 tells');
});

test('a process that never decides is marked', async () => {
  const silent = write(
    'silent.mjs',
    `export default { name: 'silent', rounds: () => 1, init: (p) => p, send: () => 0,
      receive: (p) => p, decide: (p) => (p === 1 ? undefined : 0) };`,
  );
  const lines = await mermaid(['run', silent, '000', '-f1']);
  expect(lines).toContain('  Note over p1: decides none (no decision in time)');
});

test('--process-names and --first apply exactly once to a figure’s title and caption', async () => {
  const named = [...FLOODSET, '--process-names', 'a,b,c,d', '--format', 'text', '--width', '200'];
  const { stdout } = await sameview(named);
  expect(stdout).toContain('b decides 0 and c decides 1');
  expect(stdout).toContain("c decides 1 because d's 0 never reached it");
  expect(stdout).not.toMatch(/\bp\d/);
  const run = ['run', 'floodset', '011 p1@1:p2', '-f1', '-r1', '--first', '1', '--format', 'text'];
  const shifted = (await sameview(run)).stdout;
  expect(shifted).toContain('p2 decides 0 and p3 decides 1');
  expect(shifted).toContain("p3 decides 1 because p1's 0 never reached it");
});

const DRAWING = [
  ['draw', '0000', '0000 p0@1-p3'],
  ['draw', '-n3', '-f1', '--failures', 'byzantine'],
  ['draw', '-n6', '-f3'],
  FLOODSET,
  ['run', 'floodset', '011 p0@1:p1', '-f1'],
  ['valence', 'floodset', '-n3', '-f1'],
  ['recover', 'scenarios/recovery/recover-domino/domino.run'],
  ['replicate', 'scenarios/replication/replicate-slides/slides.json', '--slots'],
];

test.each(DRAWING.map((args) => [args.join(' '), args] as const))(
  '%s shows --title in every format',
  async (_, args) => {
    const formats = /^(recover|replicate)$/.test(args[0]!)
      ? ['svg', 'tikz']
      : ['svg', 'tikz', 'mermaid'];
    for (const format of [...formats, 'beamer']) {
      const { stdout } = await sameview([...args, '--format', format, '--title', 'My own words']);
      expect(stdout.replace(/<title>.*?<\/title>|accTitle.*/, ''), format).toContain(
        'My own words',
      );
    }
  },
);

test('an empty title and --no-caption leave only the diagram and its legend', async () => {
  const { stdout } = await sameview([
    ...FLOODSET,
    '--format',
    'text',
    '--title',
    '',
    '--no-caption',
  ]);
  expect(stdout).toMatch(/^ +round 1/);
  expect(stdout).not.toMatch(/because|No algorithm/);
  expect(stdout).toContain('conflicting decisions');
});

test('markup in a figure’s title is escaped in SVG, TikZ and Mermaid', async () => {
  const title = '<b>&"```\\input{x}';
  for (const [format, escaped, raw] of [
    ['svg', '&#60;b&#62;', '<b>'],
    ['tikz', '\\textbackslash{}input', '\\input'],
    ['mermaid', '\\u0060', '`'],
  ] as const) {
    const { stdout } = await sameview(['draw', '000', '--format', format, '--title', title]);
    expect(stdout).toContain(escaped);
    expect(stdout).not.toContain(raw);
  }
});

test('if the figure is too large, refute prints its verdict and exits with 3', async () => {
  const file = join(folder, 'large.mmd');
  const line = [...FLOODSET, '-o', file, '--title', 'long '.repeat(10_000)];
  const { stdout, stderr, exit } = await sameview(line);
  expect(stdout).toBe((await sameview(FLOODSET)).stdout);
  expect([exit, stderr]).toEqual([3, expect.stringContaining('picture.too-large')]);
  expect(existsSync(file)).toBe(false);

  const json = await sameview([...line, '--json']);
  expect([json.exit, JSON.parse(json.stdout).verdict]).toEqual([3, 'refuted']);
});
