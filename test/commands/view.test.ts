import { expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';

test('a view lists received and missed messages, and inputs learned indirectly', async () => {
  const { stdout } = await sameview(['view', '0100 p0@1-p3', '-f', '2', '-p', '3', '--json']);
  const [p3] = JSON.parse(stdout).processes;
  expect(p3.rounds[0]).toMatchObject({ hears: [1, 2], misses: [0] });
  expect(p3.rounds[0].knows.map((it: { process: number }) => it.process)).toEqual([1, 2, 3]);
  expect(p3.rounds[1].knows.map((it: { process: number }) => it.process)).toEqual([0, 1, 2, 3]);
});

test('-p accepts both 2 and p2', async () => {
  const [number, name] = await Promise.all(
    ['2', 'p2'].map((it) => sameview(`view 0000 -f 1 -p ${it}`)),
  );
  expect(name).toEqual(number);
  expect(name?.stdout).toMatch(/^p2 has input 0/);
});

test('a view says what the senders had missed', async () => {
  const viewIn = async (name: string) => (await sameview(`view ${name} -n 4 -f 2 -p p1`)).stdout;
  expect(await viewIn('alpha_1^0')).toMatch(
    /^0000 p0@1-p3 = α_1\^0\n.*learns that p3 missed p0 in round 1\n$/s,
  );
  expect(await viewIn('alpha_2^0')).toContain('learns that p2 p3 missed p0 in round 1');
});

test.each(['α_1^0|p2', 'α_1^0 | p_2', 'α_1^0|p₂', '$\\alpha_1^0 \\mid p_{2}$', 'α_1^0|_{p_2}'])(
  '%s is the view of p2',
  async (text) => {
    const { stdout } = await sameview('view α_1^0 -n 3 -p p2');
    expect(await sameview(['view', text, '-n', '3'])).toMatchObject({ exit: 0, stdout });
  },
);

const stdin = 'sameview/chain 1\nn=3 f=1 first=1\nX_k := 000 p1@1-p_k\n000 ~ X_2\n';

test('view and similar take a file’s names, its model and its numbering', async () => {
  expect((await sameview('view - X_3|p3', { stdin })).stdout).toMatch(
    /= X_3\n\np3 has input 0\n.*misses p1/,
  );
  expect((await sameview('similar - 000 X_3', { stdin })).stdout).toContain('000 ~p2 X_3');
});

test.each([
  ['view - X_k', 'more than one execution'],
  ['view - Y', 'does not define "Y"'],
  ['view 000|p1 -p p2', 'contradicts'],
  ['view 000|p3', 'there is no process p3'],
  ['view 000 111', 'too many arguments'],
  ['similar 000 100 110', 'too many arguments'],
])('%s is a usage error', async (line, reason) => {
  expect(await sameview(line, { stdin })).toMatchObject({
    exit: 2,
    stderr: expect.stringContaining(reason),
  });
});
