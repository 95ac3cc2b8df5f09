import { expect, test } from 'vitest';
import { formatExecution } from '../../src/model/notation/notation.js';
import { textbookProof } from '../../src/proof/lemmas/textbook.js';
import { sameview } from '../app/cli/sameview.js';
import { anExecution } from '../arbitraries.js';
import { draws, premise, slowLaw, slowTest } from '../law.js';

const ONE_LINE = 'α^i = α_0^i ~ α_1^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}';
const ATTEMPTS = [
  ['check -', ONE_LINE],
  ['check -', 'α^0 ≈ α^n'],
  ['check -', 'α^0 ~ α^n'],
  ['check -', 'α^0 ~ α^0 p0@r-p1'],
  ['check - --claim bound', 'α^0 ~ α^0 p0@r-p1'],
  ['check -', 'X_i := α^i p0@r-p1\nα^i ~ X_i'],
  ['check -', textbookProof({ n: 3, f: 1, rounds: 1 })],
  ['similar α^0 α^n', ''],
];

slowTest.each([
  [3, 1, 1],
  [3, 1, 2],
  [3, 2, 1],
  [3, 2, 2],
  [4, 2, 2],
  [4, 2, 3],
])(
  'for n=%i, f=%i and %i rounds, every attempt says so exactly if no proof exists',
  async (n, f, rounds) => {
    const isHopeless = rounds > Math.min(f, n - 2);
    for (const [line, stdin] of ATTEMPTS) {
      const { stdout } = await sameview(`${line} -n ${n} -f ${f} -r ${rounds}`, { stdin: stdin! });
      expect(/no chain can prove the bound.* because .*enough/i.test(stdout), stdout).toBe(
        isHopeless,
      );
      if (isHopeless)
        expect(stdout).not.toMatch(/add executions|more failures|--between|no statement/);
    }
  },
);

const SMALL = { n: 4, f: 2, rounds: 2 };

slowLaw([anExecution(SMALL), anExecution(SMALL)], { numRuns: draws(200) })(
  'an invalid link is called a dead end exactly if no more links exist',
  async (...pair) => {
    const [from, to] = pair.map((it) => formatExecution(it));
    const { exit, stdout } = await sameview(`check '${from} ~ ${to}' -n 4 -f 2`);
    if (!premise(exit === 1)) return;
    const between = await sameview(
      `generate -n 4 -f 2 --strategy textbook --between '${from}' '${to}'`,
    );
    expect(stdout.includes('more links cannot help')).toBe(between.exit !== 0);
  },
);

test.each(['--from α^1 --to α^2', '--to=α^2 --from=α^1', '--from 1000 --to 1100', '--from α^3'])(
  'generate %s gets a command that works',
  async (ends) => {
    const { stderr } = await sameview(`generate -n 4 -f 1 ${ends}`);
    const [, line] = /did you mean "sameview (.*--between.*)"/.exec(stderr)!;
    expect((await sameview(line!)).exit).toBe(0);
  },
);

test.each(['X(k) := 1^k 0^{n-k}', 'X[k] := 1^k 0^{n-k}'])(
  '%s gets a line that works',
  async (line) => {
    const check = (it: string) =>
      sameview('check - -n 3 -f 1 --claim similar', { stdin: `${it}\nX_1 ~ X_1 p0@1-p2` });
    const [, corrected] = /subscripts: "(.*)"/.exec((await check(line)).stdout)!;
    expect((await check(corrected!)).exit).toBe(0);
  },
);

test('a missing link joins the stated parts, and avoids a detour through a crash', async () => {
  const stdin = [
    'S_{x,j} := 1^x 0^{n-x} p0@1-p_1..p_j',
    'T_{x,j} := S_{x,j} p1@1-',
    '0000 ~ S_{0,1}',
    'S_{x,j} ~ S_{x,j+1}',
  ].join('\n');
  const { stdout } = await sameview('check - -n 4 -f 2 -r 1', { stdin });
  expect(stdout).toContain('no statement gives S_{0,3} ~ S_{1,3}');
});

test('a function in a clause is not taken for a name with indices', async () => {
  const stdin = 'n=3 f=1\nα^k ~ α_1^k for k ≤ min(n,2)';
  const { exit, stdout } = await sameview('check -', { stdin });
  expect([exit, stdout.includes('subscripts')]).toEqual([2, false]);
});

test('a link gets its repair where no proof exists, if none was asked for', async () => {
  const { stdout } = await sameview("check '000 ~ 000 p0@2' -n 3 -f 1 -r 2 --claim similar");
  expect(stdout).toContain('Did you leave out an execution');
});

test('a vote of 2 gets no hint to allow more values', async () => {
  const { stderr } = await sameview('run floodset 012 -f 1 --problem commit');
  expect(stderr).toContain('execution.input-value');
  expect(stderr).not.toContain('--values');
});
