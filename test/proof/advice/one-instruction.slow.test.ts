import { assert, describe, expect, test } from 'vitest';
import { diagnosisOf } from '../../../src/proof/advice/diagnosis.js';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import { sameview } from '../../app/cli/sameview.js';
import { PROOFS } from '../fix/drafts.js';

const text = (...lines: readonly string[]) => `sameview/chain 2\n${lines.join('\n')}\n`;

async function firstError(line: string, stdin: string) {
  const { stdout } = await sameview(`${line} --reporter json`, { stdin });
  return JSON.parse(stdout).diagnostics[0];
}

const P0_RESTORED = [
  'n=3 f=1',
  '000',
  '~ 000 p0@1-p1',
  '~ 000 p0@1',
  '~ 100 p0@1',
  '~ 100 p0@1-p1',
  '~ 100',
];

describe('a true ≈', () => {
  const outline = text('n=4 f=1', 'α^i ≈ α_{n-1}^i ~ β_{n-1}^i ≈ α^{i+1}');

  test('gets the same advice from verify as from check', async () => {
    const advice = 'Add "α_j^i ~ α_{j+1}^i", which holds in every instance';
    expect((await sameview('check -', { stdin: outline })).stdout).toContain(advice);

    const { exit, stdout } = await sameview('verify -', { stdin: outline });
    expect(exit).toBe(1);
    expect(stdout).toContain('claim.gap');
    expect(stdout).toContain(advice);
    expect(stdout).not.toContain('did you mean');
  });

  test('is no typo where check forbids gaps, and its answer is not given away', async () => {
    const { hint } = await firstError('check - --claim bound', outline);
    expect(hint).toContain('write out');
    expect(hint).not.toMatch(/did you mean|Add "/);
  });
});

test('a typo is still found if it turns an ellipsis into a true gap', async () => {
  const line = 'α^i = α_0^i ~ α_1^i ~ … ~ α_{n-1}^i ~ α_{n-1}^i ~ … ~ β_0^i = α^{i+1}';
  const { hint } = await firstError('check - --claim bound', text('n=4 f=1', line));
  expect(hint).toMatch(/did you mean β_\{n-1\}\^i instead of α_\{n-1\}\^i/i);
});

test('a typo is still found in the statement that should fill a true ≈', async () => {
  const lines = ['n=4 f=1', 'α_{j+1}^i ~ α_{j+1}^i', 'β_{j+1}^i ~ β_j^i'];
  const outline = 'α^i ≈ α_{n-1}^i ~ β_{n-1}^i ≈ α^{i+1}';
  const { hint } = await firstError('check - --claim bound', text(...lines, outline));
  expect(hint).toMatch(/did you mean α_\{?j\}?\^i .* on line 3/i);
});

describe('a line that must be changed', () => {
  const reversed = PROOFS.plain.map((line) =>
    line.replace(/\b[01]{3}\b/, (inputs) => [...inputs].reverse().join('')),
  );

  test.each([
    ['has too many crashes', [...P0_RESTORED, '~ 100 p1@1-p0', '~ 100 p1@1 p2@1']],
    ['gives up on a process', [...P0_RESTORED, '~ 100 p1@1-p0', '~ 100 p2@1-p0']],
    ['counts inputs from the right', reversed],
  ])('gets no goals and no next line if it %s', async (_, lines) => {
    const { stdout } = await sameview('check - --next', { stdin: text(...lines) });
    expect(stdout).toContain('hint:');
    expect(stdout).not.toMatch(/Open goals|can come next/);
  });

  test('is told to delete a leftover crash on every line that has it', async () => {
    const lines = [...P0_RESTORED, '~ 100 p0@1 p1@1-p0', '~ 100 p0@1 p1@1'];
    const { hint, fix } = await firstError('check -', text(...lines));
    expect(hint).toMatch(/p0 was restored on line 8.*delete "p0@1" from here to line 10/);
    expect(fix.edits).toMatchObject([9, 10].map((line) => ({ line, text: '' })));
  });

  test('gets the lines that restore a process, if its hint asks for them', async () => {
    const stdin = text(...P0_RESTORED.slice(0, 5), '~ 100 p0@1 p1@1-p2');
    const { stdout } = await sameview('check - --next', { stdin });
    expect(stdout).toMatch(/p0 was not restored.*restore p0.*can come next/s);
  });

  test('is a typo if only its own inputs look reversed', async () => {
    const { hint } = await firstError('check -', text(...P0_RESTORED.with(5, '~ 101 p0@1-p1')));
    expect(hint).toContain('did you mean 100 instead of 101');
  });

  test('is told where the inputs start, and gets no inserted links', async () => {
    const { hint, fix } = await firstError('check -', text(...reversed));
    expect(hint).toMatch(/inputs start with p0 on the left.*The proof is then complete/);
    expect(JSON.stringify(fix.edits)).not.toContain('\\n');
  });
});

test.each([
  ['α^i ~ α_1^i for 0 ≤ i ≤ n', 'α_1^i exists only for i < n'],
  ['α_j^0 ~ α_{j+1}^0 for 0 ≤ j < n', 'exists only for j < n-1'],
  ['α_{j-1}^0 ~ α_j^0 for 0 ≤ j < n', 'exists only for j ≥ 1'],
  ['α^i ~ α^i p_i@1-p_{i+1} for 0 ≤ i < n', 'process exists only for i < n-1'],
])("the range hint for %s uses the author's variables", async (line, words) => {
  const checked = await checkChain([Buffer.from(text('n=4 f=1', line))], { gaps: 'decide' });
  assert(checked.status === 'rejected');
  expect((await diagnosisOf(checked)).diagnostics[0].hint).toContain(words);
});

test.each([
  ['E_{i+1} ≈ E_i', 4],
  ['E_{i,i+1} ≈ E_{i,i}', 4],
  ['E^{n-1} ~ E^0', 14],
])('the definition that is proposed for %s can be read', async (line, n) => {
  const { hint } = await firstError('check -', text(`n=${n} f=1`, line));
  const [, definition = ''] = /as in "(.*)"/.exec(hint) ?? [];
  const { stdout } = await sameview('check -', { stdin: text(`n=${n} f=1`, definition, line) });
  expect(stdout).toMatch(/^unfinished/);
});

test('more rounds are proposed only if a proof exists for them', async () => {
  const adviceFor = async (f: number) => {
    const stdin = text(`n=4 f=${f} rounds=1`, ...PROOFS['one line'].slice(1));
    return (await sameview('check - -r 2', { stdin })).stdout;
  };
  expect(await adviceFor(2)).toContain('write the proof for rounds=2');

  const advice = await adviceFor(1);
  expect(advice).toMatch(/no chain can prove the bound.*use -r 1/);
  expect(advice).not.toContain('write the proof');
});

test('the links of one instance are not called those of its statement', async () => {
  const stdin = text('n=4 f=1', 'α^i = α_0^i', 'α_{j-1}^i ~ α_j^i for 1 ≤ j ≤ n-1');
  const { stdout } = await sameview('check -', { stdin });
  expect(stdout).toContain("The last one's first instance gives 1 link");
});

test('--why does not call a lost message a crash', async () => {
  const stdin = text(
    'n=2 f=2 rounds=2 failures=message-loss',
    'U_k := 00 p0/k..r p1/k..r',
    'M_k := 00 p0/k..r p1/{k+1}..r',
    'U_{k+1} ~p0 M_k ~p1 U_k',
  );
  const { stdout } = await sameview('check - --why', { stdin });
  expect(stdout).toContain("p0's messages are lost in round 0");
});

test('--all explains an error in a chain from α^n once', async () => {
  const stdin = text('n=3 f=1', '111', '~ 111 p0@1-p1', '~ 111 p7@1', '~ 000');
  const { stdout } = await sameview('check - --claim bound --all', { stdin });
  expect(stdout.match(/there is no p7/g)).toHaveLength(1);
  expect(stdout).toContain('rejected: 1 error');
});
