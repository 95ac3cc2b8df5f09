import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sameview } from '../../src/app/cli/index.js';
import { draws, law, premise } from '../law.js';

const IN_MEMORY = { files: {} };
const textOf = (bytes: Uint8Array | undefined) => Buffer.from(bytes ?? []).toString();

/** Each way to state a problem, and its name in a verdict, which Byzantine failures can change. */
const PROBLEMS: readonly (readonly [options: string, name: string, byzantine?: string])[] = [
  ['--problem consensus', 'consensus'],
  ['--problem uniform-consensus', 'uniform consensus'],
  ['--problem broadcast', 'broadcast'],
  ['--problem broadcast --uniform', 'uniform broadcast'],
  ['--problem commit', 'atomic commit'],
  ['--uniform', 'uniform consensus'],
  ['--validity commit', 'non-uniform atomic commit'],
  ['--validity sender', 'broadcast'],
  ['--validity weak', 'consensus (weak validity)'],
  ['--validity unanimous', 'consensus (unanimous validity)', 'consensus'],
  ['--validity proposed', 'consensus', 'consensus (proposed validity)'],
];

const problem = fc.constantFrom(...PROBLEMS);
const deadline = fc.constantFrom('', '', ' --deadline 1');
const failures = fc.constantFrom(
  ...['crash', 'one-per-round', 'send-omission', 'general-omission'],
  ...['message-loss', 'clean-crash', 'byzantine'],
);

/** What a command takes besides the question. */
const VERDICTS = [
  'check -n 3 -f 1',
  'check -n 4 -f 1 -r 1',
  'solve -n 3 -f 1 -r 1',
  'refute floodset -n 3 -f 1 -r 1',
  'refute floodset -n 2 -f 1',
  'run floodset 011 -f 1',
  'similar 000 100 -f 1 -r 0',
];

law([fc.constantFrom(...VERDICTS), problem, deadline, failures], { numRuns: draws(300) })(
  'a question is either refused, or named in the first lines of the verdict',
  async (command, [options, usual, byzantine = usual], by, kind) => {
    const line = `${command} --failures ${kind} ${options}${by}`;
    const { exit, stdout, stderr } = await sameview(line);
    if (!premise(exit !== 2)) return void expect(stderr, line).toMatch(/^sameview: |: [\w.-]+: /);
    const opening = stdout.split('\n').slice(0, 2).join(' ');
    const name = kind === 'byzantine' ? byzantine : usual;
    const named = kind === 'message-loss' ? name.replace('non-uniform ', '') : name;
    const sentence = new RegExp(
      `(solves|problem is|enough for|:) ${named.replace(/[()]/g, '\\$&')}(?! \\()`,
    );
    expect(opening, line).toMatch(sentence);
    if (by) expect(opening, line).toContain('by round 1 without failures');
  },
);

const sizes = fc.constantFrom('-n 2 -f 1', '-n 3 -f 1', '-n 4 -f 1', '-n 3 -f 2');
const anyProblem = fc.oneof(
  fc.constant(''),
  problem.map(([options]) => options),
);
const strategy = fc.constantFrom('textbook', 'short', 'shortest');

law([sizes, fc.nat(1), anyProblem, deadline, failures, strategy], { numRuns: draws(300) })(
  'check accepts what generate writes, with the same options',
  async (size, rounds, options, by, kind, how) => {
    const question = `${size} -r ${rounds} --failures ${kind} ${options}${by}`;
    const { exit, stdout } = await sameview(`generate ${question} --strategy ${how}`);
    if (!premise(exit === 0)) return void expect(exit, question).toBe(2);
    const checked = await sameview(`check a ${question} --claim bound`, { files: { a: stdout } });
    expect(checked.data, question).toMatchObject({ verdict: 'accepted', claim: 'bound' });
  },
);

law([sizes, fc.nat(2), anyProblem, deadline, failures, fc.constantFrom('a.chain', 'a.json')], {
  numRuns: draws(200),
})(
  'check accepts what solve writes, with the printed command and with the same options',
  async (size, rounds, options, by, kind, file) => {
    const question = `${size} -r ${rounds} --failures ${kind} ${options}${by}`;
    const solved = await sameview(`solve ${question} --chain ${file} --limit 20000`, IN_MEMORY);
    premise(file in solved.written);
    if (solved.written[file] === undefined) return void expect(solved.exit, question).not.toBe(1);
    const files = { [file]: textOf(solved.written[file]) };
    const [, printed] = /^Verify the lower bound: sameview (.*)/m.exec(solved.stdout)!;
    const isRuledOut = solved.exit === 1 && kind !== 'clean-crash';
    for (const line of [printed!, ...(isRuledOut ? [`check ${file} ${question}`] : [])])
      expect((await sameview(line, { files })).data, `${question}: ${line}`).toMatchObject({
        verdict: 'accepted',
        claim: 'bound',
      });
  },
);

describe('solve --chain', () => {
  const saved = async (options: string, file = 'a.chain') => {
    const { stdout, written } = await sameview(`solve ${options} --chain ${file}`, IN_MEMORY);
    const text = textOf(written[file]);
    const check = (line: string) => sameview(`check ${file} ${line}`, { files: { [file]: text } });
    return { stdout, text, check };
  };

  test('writes a chain from α^0 to α^n for plain consensus, which passes a gate', async () => {
    const { check } = await saved('-n 3 -f 1');
    expect((await check('-n 3 -f 1 --claim bound')).data).toMatchObject({
      start: '000',
      end: '111',
    });
  });

  test('writes a chain for another problem that does not pass that gate', async () => {
    const { check } = await saved('-n 3 -f 1 --problem commit');
    expect((await check('-n 3 -f 1 --claim bound')).exit).toBe(1);
    expect((await check('-n 3 -f 1 --claim bound --problem commit')).exit).toBe(0);
  });

  test.each(['-n 2 -f 2 -r 4 --failures message-loss', '-n 3 -f 2 -r 5 --uniform --deadline 1'])(
    'writes the chain for the rounds that were asked: %s',
    async (options) => {
      const { check } = await saved(options);
      expect((await check(`${options} --claim bound`)).exit).toBe(0);
    },
  );

  test('writes JSON to a .json file', async () => {
    expect(JSON.parse((await saved('-n 3 -f 1', 'a.json')).text).format).toBe('sameview/chain');
  });

  test('says why a proof with lemmas implies the answer', async () => {
    const { stdout, text, check } = await saved('-n 9 -f 6 -r 6 --problem broadcast', 'a.json');
    expect(JSON.parse(text).format).toBe('sameview/proof');
    expect(stdout).toMatch(/The proof is for consensus.*broadcast forces the same decisions/);
    expect((await check(/a\.json (.*)/.exec(stdout)![1]!)).exit).toBe(0);
  });
});

test('solve refuses to write its JavaScript algorithm to a Python file', async () => {
  const { exit, stderr, written } = await sameview(
    'solve -n 3 -f 1 --algorithm upper.py',
    IN_MEMORY,
  );
  expect([exit, written]).toEqual([2, {}]);
  expect(stderr).toContain('JavaScript, not Python');
});

test.each([
  ['refute floodset -n 3 -f 1 --problem commit --validity weak', 'requires commit validity'],
  ['solve -n 3 -f 1 --problem consensus --validity sender', 'requires proposed validity'],
  ['generate -n 5 -f 2 --problem consensus --agreement 2', 'a single value'],
  ['run floodset 012 -f 1 --problem commit --values 3', 'abort and commit'],
  ['check -n 3 -f 1 --validity broadcast', 'use --problem broadcast'],
  ['check -n 3 -f 1 --failures byzantine --validity weak', 'not hold for weak validity'],
  ['draw -n 3 -f 1 --failures byzantine --problem commit', 'not hold for commit validity'],
  ['generate -n 5 -f 2 --agreement 2 --validity weak', 'k-set agreement'],
])('"%s" is a usage error', async (line, reason) => {
  const { exit, stderr } = await sameview(line);
  expect([exit, stderr]).toEqual([2, expect.stringContaining(reason)]);
});

test.each(['--format proof', '--format coq', '--shard 1/2'])(
  'generate --problem consensus %s writes the textbook proof',
  async (options) => {
    const plain = await sameview(`generate -n 3 -f 1 ${options}`);
    const named = await sameview(`generate -n 3 -f 1 ${options} --problem consensus`);
    expect([named.exit, named.stdout]).toEqual([0, plain.stdout]);
  },
);

test('a chain in which only a crashed process votes abort proves no Byzantine bound', async () => {
  const files = { a: 'sameview/chain 1\nn=4 f=1\n1110 p3@1-p0\n~p0 1111 p3@1-p0\n~p1 1111\n' };
  const line = 'check a --validity commit --claim bound';
  expect((await sameview(line, { files })).exit).toBe(0);
  const { exit, stdout } = await sameview(`${line} --failures byzantine`, { files });
  expect([exit, stdout]).toEqual([1, expect.stringContaining('Byzantine process does not count')]);
});

describe('atomic commit', () => {
  test.each(['refute absent-is-zero -n 3 -f 1', 'run absent-is-zero 111 -f 1', 'solve -n 3 -f 1'])(
    '%s --validity commit gives the command that asks for uniform agreement',
    async (line) => {
      const { stdout } = await sameview(`${line} --validity commit`);
      expect(stdout).toContain('Crashed processes were allowed to disagree');
      expect(stdout).toContain(`  sameview ${line} --problem commit\n`);
      expect((await sameview(`${line} --problem commit`)).stdout).not.toContain('disagree');
    },
  );

  test.each([
    ['check -n 3 -f 1', 'forces abort at the start (an input is abort), but commit'],
    ['draw -n 3 -f 1', 'decides abort'],
    ['refute floodset -n 3 -f 1', 'decides commit'],
    ['refute floodset -n 3 -f 1 --format text', 'decides commit'],
    ['run floodset 111 -f 1', 'input commit'],
  ])('%s names the values', async (line, words) => {
    const { stdout } = await sameview(`${line} --problem commit`);
    expect(stdout).toContain(words);
    expect(stdout).not.toMatch(/(decides?|inputs? (is |are )?) ?[01]\b/);
  });

  test('the Reproduce line names the problem as the user did', async () => {
    const line = 'refute two-phase-commit -n 3 -f 1';
    expect((await sameview(`${line} --problem commit`)).stdout).toMatch(
      /^Reproduce: .* --problem commit --trace$/m,
    );
    expect((await sameview(`${line} --validity commit --uniform`)).stdout).toMatch(
      /^Reproduce: .* --validity commit --uniform --trace$/m,
    );
  });

  test('check --why gives the bound for randomised algorithms', async () => {
    const { stdout } = await sameview(
      'generate -n 3 -f 1 --problem commit --strategy shortest | sameview check - --why',
    );
    expect(stdout).toContain('probability at least 1/3');
  });
});

test('--value-names applies to the reasons in a figure, also in solve', async () => {
  const options = '-n 3 -f 1 --validity commit --value-names no,yes';
  expect((await sameview(`draw ${options}`)).stdout).toContain('an input is no');
  const { written } = await sameview(`solve ${options} -o a.svg --title Votes`, IN_MEMORY);
  expect(textOf(written['a.svg'])).toMatch(/Votes.*an input is no/s);
});

test('--why states the deadline that the argument needs', async () => {
  const { stdout } = await sameview('check -n 3 -f 2 -r 3 --uniform --deadline 1 --why');
  expect(stdout).toMatch(/So every algorithm[^.]*by round 1 without failures/);
});

test.each([
  'n=3 f=2 rounds=3 uniform=true deadline=1, 2',
  'n=3 f=2 deadline=1 , 2 rounds=3 uniform=1',
  'n = 3, f = 2, rounds = 3, deadline = 1,2, uniform = True',
])('the model line "%s" has a list and a flag', async (line) => {
  const { data } = await sameview('check a', { files: { a: `sameview/chain 3\n${line}\n000\n` } });
  expect(data).toMatchObject({
    model: { rounds: 3, problem: { uniform: true, deadline: [1, 2] } },
  });
});

test('a list on the command line may have spaces', async () => {
  const { data } = await sameview(['solve', '-n', '3', '-f', '1', '--deadline', '1, 2']);
  expect(data).toMatchObject({ verdict: 'solved', problem: { deadline: [1, 2] } });
});

describe('a chain part of an assignment', () => {
  const grade = (fields: object, chain: string) => {
    const parts = [{ name: 'a', model: { n: 3, f: 1, rounds: 1 }, ...fields }];
    const assignment = { format: 'sameview/assignment', version: 1, title: 'A', parts };
    const files = { 'hw.json': JSON.stringify(assignment), 'in/a.chain': chain };
    return sameview('grade hw.json in', { files });
  };
  const COMMIT = '110 p2@1-p0\n~p0 111 p2@1-p0\n~p1 111\n';

  test.each([
    [{ problem: 'commit' }, COMMIT, 0],
    [{ problem: 'commit' }, '111\n', 1],
    [{ witnesses: true }, COMMIT, 1],
    [{ links: 2 }, COMMIT, 0],
    [{ claim: 'similar' }, COMMIT, 0],
  ])('with %j grades %j with exit code %d', async (fields, chain, exit) => {
    expect((await grade(fields, chain)).exit).toBe(exit);
  });

  test('cannot contradict its problem', async () => {
    const { exit, stderr } = await grade({ problem: 'commit', uniform: false }, COMMIT);
    expect([exit, stderr]).toEqual([2, expect.stringContaining('requires uniform agreement')]);
  });
});
