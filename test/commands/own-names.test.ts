import { expect, test } from 'vitest';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { sameview } from '../../src/app/cli/index.js';
import { hover } from '../../src/app/language-server/hover.js';
import { quickFixActions } from '../../src/app/language-server/quick-fix.js';
import { addWitnessActions } from '../../src/app/language-server/witness-edits.js';
import { slowTest } from '../law.js';

const DEFINITIONS = `sameview/chain 1
n=3 f=1 first=1
C_k := 1^k 0^{n-k}
A_{k,j} := C_{k-1} p_k@1:p_1..p_j
B_{k,j} := C_k p_k@1:p_1..p_j
`;
const PROOF = `${DEFINITIONS}A_{k,j} ~ A_{k,j+1}
B_{k,j} ~ B_{k,j+1}
C_{k-1} ~ A_{k,n} ≈ A_{k,0} ~ B_{k,0} ≈ B_{k,n} ~ C_k
`;
const LABELLED =
  'sameview/chain 1\nn=3 f=1\n000 # $F_0$\n~ α_1^0 # F_1\n~ α_2^0\n= 000 p0@1 # silent\n';

const run = (words: readonly string[], stdin: string) => sameview([...words], { stdin });
const titles = (text: string) => text.match(/\b(?:[A-F]_(?:\{[\d,]+\}|\d)|silent)/g);

test.each([
  [['--at', 'B_{2,0}'], PROOF, ['B_{2,0}']],
  [['--strip', 'C1..A_{2,1}'], PROOF, ['C_1', 'A_{2,3}', 'A_{2,1}']],
  [['A_{2,0} ~ B_{2,0}'], PROOF, ['A_{2,0}', 'B_{2,0}']],
  [['A_{2,j}'], DEFINITIONS, ['A_{2,0}', 'A_{2,1}', 'A_{2,2}', 'A_{2,3}']],
  [['--strip', 'F1..silent'], LABELLED, ['F_1', 'silent']],
])('draw %j selects and titles executions by the author’s names', async (words, text, names) => {
  const { exit, stdout } = await run(['draw', '-', ...words, '--no-legend'], text);
  expect([exit, [...new Set(titles(stdout))]]).toEqual([0, names]);
});

slowTest('a list of blank executions may have names with two indices', async () => {
  const blank = (list: string) => run(['draw', '-', '--blank-executions', list], PROOF);
  expect((await blank('A_{1,3},A_{1,2}')).stdout).toBe((await blank('1,2')).stdout);
  // A_{2,1} and A_{2,2} are one execution, because p2 sends nothing to itself.
  for (const name of ['A_{2,1}', 'A_{2,2}'])
    expect(titles((await blank(name)).stdout)).toContain(name);
  expect((await blank('D_1')).stderr).toContain('no execution D_1');
});

test.each([
  ['A_{2,0} \\sim_{p_3} B_{2,0}', 0, 'p3 has the same view in both'],
  ['C_0 ~p1 C_1', 0, 'p1 can distinguish'],
  ['A_{2,j} ~ B_{2,j}', 2, 'more than one execution'],
  ['C_0 ~p0 C_0', 2, 'there is no witness p0'],
])('draw FILE %j exits with %i and says %j', async (link, exit, words) => {
  const drawn = await run(['draw', '-', link], PROOF);
  expect(drawn.exit).toBe(exit);
  expect((drawn.stdout + drawn.stderr).replace(/\s+/g, ' ')).toContain(words);
});

slowTest('draw says how to unfold a whole chain of more than 63 links', async () => {
  const long = PROOF.replace('n=3', 'n=6');
  expect((await run(['draw', '-'], long)).stderr).toContain('--strip 0..78');
  expect((await run(['draw', '-', '--strip', '0..70'], long)).stderr).toBe('');
  expect((await run(['draw', '-'], PROOF)).stderr).toBe('');
});

slowTest('expand, the levels and the explorer use the author’s names', async () => {
  expect((await run(['expand', '-'], PROOF)).stdout).toMatch(/^~p\d 000 p1@1- +# A_\{1,3\}$/m);
  expect((await run(['draw', '-', '--levels'], PROOF)).stdout).toContain('C_0 ≈ C_3');
  expect((await run(['explore', '-', '-o', '-'], PROOF)).stdout).toContain('"000 p0@1-":"A_{1,3}"');
});

slowTest('a file’s names never state a requirement', async () => {
  const cheat = 'n=3 f=1\nα^k := 000\nα^0 ~ α^n';
  expect((await run(['check', '-', '--to', 'α^n'], cheat)).exit).toBe(1);
  expect((await run(['check', '-', '--to', 'C_3'], PROOF)).exit).toBe(2);
});

slowTest('a range of sizes gives one verdict, which claims only those sizes', async () => {
  const { exit, stdout } = await run(['check', '-', '-n', '3..6', '--claim', 'bound'], PROOF);
  expect([exit, stdout]).toEqual([
    0,
    'accepted: a proof for each n from 3 to 6, with 21 to 78 links\n' +
      'No algorithm solves consensus in 1 round with 3 to 6 processes and up to 1 crash.\n',
  ]);
  const words = ['check', '-', '-n', '2..3', '-r', '1', '--json'];
  const { files } = JSON.parse((await run(words, PROOF)).stdout);
  expect(files).toMatchObject([{ verdict: 'rejected' }, { verdict: 'accepted', model: { n: 3 } }]);
});

test('a range that includes Byzantine windows gives a verdict for each size', async () => {
  const words = ['check', '-n', '3..4', '-f', '1', '-r', '1', '--failures', 'byzantine'];
  const { exit, stdout } = await run(words, '');
  expect([exit, stdout]).toEqual([0, expect.stringMatching(/n=3: .* windows.*n=4: .* links/s)]);
});

test('a range names the size for which a file cannot be read', async () => {
  const { stdout } = await run(['check', '-', '-n', '3..4'], 'f=1 rounds=1\nα_2^i ~ α_3^i');
  expect(stdout).toContain(' as a chain for n=3; nothing is proven');
});

test('an argument may have a model line and statements on several lines', async () => {
  const { exit, stdout } = await run(['check', 'n=3 f=1\nA := 000\nA ~ A p0@1-p1'], '');
  expect([exit, stdout]).toEqual([1, expect.stringContaining('unfinished: 1 link')]);
});

test.each(['F=1 N=3', 'F = 1, n = 3', 'Rounds=1 n=3 f=1', 'F = 000'])(
  'with -n and -f, the line %s is still read as the model or as a definition',
  async (line) => {
    const text = `sameview/chain 1\n${line}\n000 ~ 000 p0@1-p1`;
    expect((await run(['check', '-', '-n', '3', '-f', '1'], text)).stdout).toMatch(/^unfinished/);
  },
);

test('the error for a word as a name is printed once for a whole range', async () => {
  const { stdout } = await run(['check', '-', '-n', '3..8'], 'f=1\nGood_m := 0^m 1^{n-m}');
  expect(stdout.match(/one capital or Greek letter/g)).toHaveLength(1);
});

test.each(['p_k@1 : \\{p_1, \\dots, p_j\\}', 'p_k@1:{p_1..p_j}', 'p_k@1 - p_{j+1}..p_n'])(
  'the receivers may be written as in %s',
  async (failure) => {
    const text = PROOF.replaceAll('p_k@1:p_1..p_j', failure);
    expect((await run(['check', '-', '--claim', 'bound'], text)).stdout).toContain('21 links');
  },
);

test('shards and result files ask for expand first', async () => {
  const { exit, stderr } = await run(['check', '-', '--shard', '1/1'], PROOF);
  expect([exit, stderr]).toEqual([2, expect.stringContaining('sameview expand')]);
});

const GAP = PROOF.replace('B_{k,j} ~ B_{k,j+1}\n', '');

test.each([
  ['a proof', 'proof.chain', PROOF, false, 1],
  ['a proof among other text', 'answers.txt', `Hello!\n\nproof:\n${PROOF}\nBye`, false, 1],
  ['a sketch', 'proof.chain', GAP, false, 0],
  ['a sketch, with partial credit,', 'proof.chain', GAP, true, null],
])('%s in %s gets its grade', async (_, name, text, partial, points) => {
  const part = { name: 'proof', partial, model: { n: 3, f: 1, rounds: 1 }, claim: 'bound' };
  const assignment = { format: 'sameview/assignment', version: 1, title: 'T', parts: [part] };
  const files = { 'hw.json': JSON.stringify(assignment), [`ada/${name}`]: text };
  const { stdout } = await sameview('grade hw.json ada --single --json', { files });
  expect(JSON.parse(stdout).students[0].points ?? null).toBe(points);
});

const { signal } = new AbortController();

test('a hover shows the first instance of a name and of a link', async () => {
  const document = TextDocument.create('a.chain', 'sameview', 1, PROOF);
  const at = async (line: number, character: number) =>
    JSON.stringify(await hover(document, { line, character }, signal));
  expect(await at(3, 1)).toContain('For k=1, j=0:\\nA_{1,0} = 000 p1@1');
  expect(await at(7, 28)).toMatch(/A_\{1,0\} = 000 p1@1.*B_\{1,0\} = 100 p1@1.*cannot distinguish/);
});

test.each([
  ['000 \\sim_{p_{2}} \\texttt{000 p0@1-p2}', '000 \\sim_{p_{1}} \\texttt{000 p0@1-p2}'],
  ['000 \\sim α_1^0', '000 \\sim_{p_1} α_1^0'],
  ['000 ~α_1^0', '000 ~p1 α_1^0'],
])('the quick fix for %s keeps its notation', async (line, fixed) => {
  const document = TextDocument.create('a.chain', 'sameview', 1, `n=3 f=1\n${line}`);
  const start = { line: 1, character: 5 };
  const actions = /~p|_\{p/.test(line) ? quickFixActions : addWitnessActions;
  const [action] = await actions(document, { start, end: start }, signal);
  expect(TextDocument.applyEdits(document, action!.edit!.changes!['a.chain']!)).toBe(
    `n=3 f=1\n${fixed}`,
  );
});

test('a blank member of a family may be selected by any name for it', async () => {
  const blank = (name: string) => run(['draw', '-', 'A_{2,j}', '--blank-executions', name], PROOF);
  expect((await blank('A_{n-1,1}')).stdout).toBe((await blank('1')).stdout);
});

test.each([[[]], [['C_0 p1@1']], [['--levels']]])(
  'draw %j leaves out a name with a failure if the processes are renamed',
  async (words) => {
    const text = 'n=3 f=1 first=1\nC_0 := 000\nC_0 ≈ C_0 p1@1 ~ 100 p1@1 ≈ 100\n';
    const draw = async (...options: string[]) =>
      (await run(['draw', '-', ...words, ...options], text)).stdout;
    expect(await draw()).toContain('C_0 p1@1');
    expect(await draw('--first-process', '0')).not.toContain('C_0 p1@1');
    expect(await draw('--process-names', 'a,b,c')).not.toContain('C_0 p1@1');
  },
);

test('a name after a Byzantine proof is an error', async () => {
  const proof = await sameview('generate -n 3 -f 1 --failures byzantine');
  const { exit, stderr } = await run(['draw', '-', 'A_1'], proof.stdout);
  expect([exit, stderr]).toEqual([2, expect.stringContaining('has no named executions')]);
});
