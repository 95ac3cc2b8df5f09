import { expect, test } from 'vitest';
import { length } from '../../../src/lower-bound/chain/derivation.js';
import { excerpt } from '../../../src/lower-bound/chain/excerpt.js';
import { textbook } from '../../../src/lower-bound/chain/textbook.js';
import {
  executionNamed,
  familyMembers,
  parseTextbookName,
  textbookNameOf,
} from '../../../src/lower-bound/chain/textbook-name.js';
import { sameview } from '../../cli/sameview.js';
import { sharedFolder, writerIn } from '../../folder.js';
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
    expect(executionNamed(parseTextbookName(name!)!, model)).toEqual(execution);
    expect(textbookNameOf(execution, model)).toBe(name);
  }
});

test.each([
  ['010', 1],
  ['000 p0@1-p1', 1],
  ['000 p0@1-', 1],
  ['000 p1@1-p2', 1],
  ['000 p0@1-p2', 2],
  ['000 p0!1-p2', 1],
])('%s has no name with %i rounds', (notation, rounds) => {
  expect(textbookNameOf(x(notation), { n: 3, rounds })).toBe(undefined);
});

test('a family lists its members in the order of the chain', () => {
  expect(familyMembers('alpha_j^1', 3)).toEqual(['alpha_0^1', 'alpha_1^1', 'alpha_2^1']);
  expect(familyMembers('\\beta_{j}^{0}', 2)).toEqual(['\\beta_1^0', '\\beta_0^0']);
  expect(familyMembers('my_job.chain', 3)).toEqual(['my_job.chain']);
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
  ['n=4 f=1\nα_4^0', /no execution "α_4\^0".*j up to 3/s],
  ['n=4 f=2\nα^0\n~ α_1^0', /no execution "α_1\^0".*need one round/s],
  ['n=2 f=1 failures=message-loss\nα_1^0', /need one round and a process that may crash/],
  ['n=4 f=1\nα^0 ~ α_1^0', /each execution needs its own line/],
  ['n=4 f=1\nα^0\n...', /cannot skip executions.*delete this line/s],
  ['n=4 f=1\nα^0\nn=4 f=1', /delete this line/],
  ['n=4 f=1\nα^0 = 0000', /either the name α\^0 or the execution/],
])('the chain %j gets an explanation', async (text, words) => {
  const { stdout, stderr, exit } = await checked(text);
  expect(stdout + stderr).toMatch(words);
  expect(exit).toBe(2);
});
