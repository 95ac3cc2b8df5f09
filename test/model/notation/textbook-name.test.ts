import { expect, test } from 'vitest';
import { textbookNameIn } from '../../../src/model/notation/parse.js';
import { textbookNameOf } from '../../../src/model/notation/textbook-name.js';
import { readExecution } from '../../../src/proof/read/execution.js';
import { length } from '../../../src/similarity/chain/derivation.js';
import { excerpt } from '../../../src/similarity/chain/excerpt.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { slowTest } from '../../law.js';
import { x } from '../../notation.js';

const write = writerIn(sharedFolder());
let files = 0;
const checked = (text: string, ...options: string[]) =>
  sameview(['check', write(`${files++}.chain`, `sameview/chain 2\n${text}\n`), ...options]);

function stepsFor(n: number) {
  const chain = textbook({ n, f: 1, rounds: 1 });
  return excerpt(chain, 0n, length(chain.derivation)).steps;
}

test.each([3, 4, 7])('the names for n=%i are those that the generator gives', (n) => {
  const model = { n, rounds: 1 };
  for (const { name, execution } of stepsFor(n)) {
    expect(readExecution(name!, { model })).toMatchObject({ execution });
    expect(textbookNameOf(execution)).toBe(name);
  }
});

test.each(['010', '200', '000 p0@1-p1', '000 p0@1-', '000 p1@1-p2', '000 p0@2-p2', '000 p0!1-p2'])(
  '%s has no name',
  (notation) => {
    expect(textbookNameOf(x(notation))).toBe(undefined);
  },
);

test('a family lists its members in the order of the chain', async () => {
  const members = async (text: string) =>
    (await sameview(['draw', text, '-n', '3'])).stdout.match(/[αβ]_\d\^\d/g);
  expect(await members('alpha_j^1')).toEqual(['α_0^1', 'α_1^1', 'α_2^1']);
  expect(await members('\\beta_{j}^{0}')).toEqual(['β_2^0', 'β_1^0', 'β_0^0']);
  expect(textbookNameIn('my_job.chain')).toBe(undefined);
});

const LINES = stepsFor(4).map(({ name, witness }, i) => (i === 0 ? name! : `~p${witness} ${name}`));

test.each([
  ['Unicode', (line: string) => line],
  ['ASCII', (line: string) => line.replace('α', 'alpha').replace('β', 'beta')],
  [
    'LaTeX',
    (line: string) =>
      `$${line.replace(/~p(\d)/, '\\sim_{p_$1}').replace(/([_^])(\d)(?!\})/g, '$1{$2}')}$ \\\\`
        .replace('α', '\\alpha')
        .replace('β', '\\beta'),
  ],
])('the proof for n=4 is accepted with its names in %s', async (_, spelled) => {
  const { stdout } = await checked(`n=4 f=1\n${LINES.map(spelled).join('\n')}`, '--claim', 'bound');
  expect(stdout).toContain('accepted: a valid chain of 28 links from 0000 to 1111');
});

test('if a name is skipped, the error shows both names next to their executions', async () => {
  const { stdout, exit } = await checked(`n=4 f=1\n${LINES.toSpliced(3, 1).join('\n')}`);
  expect(exit).toBe(1);
  expect(stdout).toMatch(/α_2\^0 = 0000 p0@1:p1 +β_3\^0 = 1000 p0@1\n/);
});

test.each([
  ['n=4 f=1\nα_4^0', /no execution α_4\^0.*j up to 3/s],
  ['n=4 f=1\nα^{n-5}', /no execution α\^\{n-5\}/],
  ['n=2 f=0\nα_1^0', /need at least one round/],
  ['n=4 f=1\nα^0 ~ α_1', /α_1 is not defined.*as in α\^0/s],
  ['n=4 f=1\nα^0\n...', /an ellipsis needs a link/],
  ['n=4 f=1\nα^0\nn=4 f=1', /delete this line/],
  ['n=4 f=1\nα^0: 0000', /either the name α\^0 or the execution/],
])('the chain %j gets an explanation', async (text, words) => {
  const { stdout, stderr, exit } = await checked(text);
  expect(stdout + stderr).toMatch(words);
  expect(exit).toBe(2);
});

slowTest.each([
  '-n 4 -f 2',
  '-n 3 -f 0',
  '-n 4 -f 2 -r 1',
  '-n 4 -f 2 --strategy short',
  '-n 4 -f 1 --strategy short',
  '-n 4 -f 1 --strategy shortest',
  '-n 4 -f 2 --failures one-per-round',
  '-n 3 -f 2 -r 1 --failures message-loss',
  '-n 4 -f 2 --problem commit',
  '-n 4 -f 2 --problem broadcast',
  '-n 3 -f 1 --problem commit --strategy short',
  '-n 4 -f 2 -r 3 --deadline 1,1',
  '-n 4 -f 2 -r 3 --uniform --deadline 1',
  '-n 5 -f 3 -r 4 --uniform --deadline 2,2',
  '-n 4 -f 2 -r 3 --uniform --failures general-omission',
])('every name that generate %s prints reads back, and selects its execution', async (options) => {
  const { stdout } = await sameview(`generate ${options}`);
  const labels = /# ([αβ]\S+)$(?<=^[~\d].*)/gm;
  const equations = stdout.replace(labels, '= $1');
  const rounds = /rounds=(\d+)/.exec(stdout)?.[1];
  const checked = await sameview(`check - -r ${rounds}`, { stdin: equations });
  expect(checked.stdout).toMatch(/^accepted/);
  const names = [...stdout.matchAll(labels)].map((it) => it[1]);
  expect(names.length).toBeGreaterThan(1);
  for (const source of options.includes('shortest') ? ['-'] : ['-', options])
    for (const name of names.slice(0, 6)) {
      const drawn = await sameview(`draw ${source} --strip ${name}..${name}`, { stdin: stdout });
      // A file keeps its labels, and other figures spell out the n in α^n.
      const n = source === '-' ? 'n' : /n=(\d+)/.exec(stdout)![1]!;
      expect(drawn.stdout, drawn.stderr).toContain(name!.replace('n', n));
    }
});
