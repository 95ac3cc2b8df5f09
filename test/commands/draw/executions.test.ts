import { expect, test } from 'vitest';
import { parseArgument } from '../../../src/commands/options/execution.js';
import { Walk } from '../../../src/similarity/chain/chain.js';
import { findMilestone } from '../../../src/similarity/chain/find-milestone.js';
import { crashChain } from '../../../src/similarity/generate/crash-chain.js';
import { sameview } from '../../app/cli/sameview.js';

test.each([3, 4, 6].flatMap((n) => [1, 2].map((f) => ({ n, f, rounds: f }))).slice(2))(
  'every execution name, such as α^1, in the chain for %o resolves to that execution',
  (model) => {
    const chain = crashChain(model);
    const walk = new Walk(chain, 0n);
    let named = 0;
    do {
      if (!/^α\^\d$|_/.test(walk.name!)) continue;
      const { execution } = parseArgument(walk.name, 'the name', model);
      expect(new Walk(chain, findMilestone(chain, execution)).current.execution).toEqual(
        walk.current.execution,
      );
      named++;
    } while (walk.next());
    expect(named).toBe(model.f === 1 ? model.n * (2 * model.n - 1) + 1 : 2 * model.n + 1);
  },
);

test.each(['alpha_1^2', 'a_1^2', 'α^2_1', '\\alpha_{1}^{2}', 'α₁²'])(
  'the name %s is read as α_1^2, which is execution 15',
  async (name) => {
    const model = ['-n', '4', '-f', '1', '--format', 'svg'];
    expect(await sameview(['draw', name, ...model])).toEqual(
      await sameview(['draw', '--at', '15', ...model]),
    );
  },
);

test('draw compares two executions given by name, under those names', async () => {
  const { stdout } = await sameview(['draw', 'β_1^0', 'β_0^0', '-n4', '-f1']);
  expect(stdout).toContain('β_1^0 ~p1 β_0^0');
});

test.each([
  [['α_4^0', '-n4', '-f1'], 'with i and j up to 3'],
  [['α^5', '-n4', '-f1'], 'use α^0 to α^4'],
  [['α_1^0', '-n4', '-f0', '-r1'], 'too many failures for f=0'],
  [['α^1'], 'α^1 requires -n and -f'],
  [['110 p2*2:p1=0 p1*1=0', '-f1'], 'execution.'],
  [['110 p2*2:p1=0', '-r1'], 'execution.'],
  [['110 p2*1:p1=0', '--failures', 'crash'], 'marks a Byzantine process'],
  [['-n3', '-f1', '--failures', 'clean-crash'], 'requires an execution'],
])('draw rejects the arguments %j and explains what is wrong', async (args, words) => {
  const { exit, stderr } = await sameview(['draw', ...args]);
  expect(exit).toBe(2);
  expect(stderr).toContain(words);
});

test('forged messages are drawn, with or without --failures byzantine', async () => {
  const drawn = await sameview(['draw', '110 p2*2:p1=[1,0],p0=nothing']);
  expect(drawn.stdout).toMatch(/^p1 .*◊\[1,0\]/m);
  expect(drawn.stdout).toContain('ø withheld');
  const given = ['draw', '110 p2*2:p1=[1,0],p0=nothing', '--failures', 'byzantine'];
  expect(await sameview(given)).toEqual(drawn);
});

test.each([['draw'], ['view'], ['similar', '111']])(
  'with --failures clean-crash, %s rejects only a crash in the middle of a broadcast',
  async (...command) => {
    const withCrash = (crash: string, ...options: string[]) =>
      sameview([...command, `110 ${crash}`, ...options]);
    const clean = ['--failures', 'clean-crash'];
    const plain = await withCrash('p2@1-');
    // No construction decides ≈ for clean crashes.
    const stdout = plain.stdout.replace(/^But a chain.*\n/m, '').replace('≈', '≁');
    expect(await withCrash('p2@1-', ...clean)).toEqual({ ...plain, stdout });
    const { exit, stderr } = await withCrash('p2@1:p1', ...clean);
    expect(exit).toBe(2);
    expect(stderr).toContain('execution.unclean-crash');
  },
);
