import { expect, test } from 'vitest';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import { replacing } from '../../../src/proof/fix/draft.js';
import { EditGate } from '../../../src/proof/fix/gate.js';
import { editedLines } from '../../../src/support/input/fix.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

/** The hint for a draft, and its lines after the edit that `--fix` would write. */
async function advised(model: string, lines: readonly string[]) {
  const all = [model, ...lines];
  const { stdout } = await sameview('check - --json --claim bound', { stdin: all.join('\n') });
  const [{ hint, fix }] = JSON.parse(stdout).diagnostics;
  return { hint, edited: editedLines(all, fix?.edits ?? []).slice(1) };
}

const family = (index: string) => [
  'X_k := 1^k 0^{n-k}',
  `Y_{k,${index}} := X_k p_k@1-p_1..p_${index}`,
  'X_k ~ Y_{k,0}',
  `Y_{k,${index}} ~ Y_{k,${index}+1}`,
];

test.each([
  ['r', 'the number of rounds'],
  ['f', 'the maximum number of faulty processes'],
])('a definition with the index %s gets another letter throughout', async (letter, meaning) => {
  const { hint, edited } = await advised('n=4 f=1', family(letter));
  expect(hint).toContain(`${letter} is ${meaning}, so line 3 defines Y_{k,${letter}} only for`);
  expect(edited).toEqual(family('j'));
});

test('a definition with the index n is explained, and is not shifted to fit its use', async () => {
  const lines = ['Y_n := 0000 p0@1-p_1..p_{n-1}', 'Y_3 ~ 1000 p0@1'];
  const { hint, edited } = await advised('n=4 f=1', lines);
  expect(hint).toContain('n is the number of processes, so line 2 defines Y_n only for n=4');
  expect(edited[0]).toBe(lines[0]);
});

test('a statement that counts with r is renamed, even if shifting r would be a proof', async () => {
  const rest = ['α_1^i ~ α_2^i', 'α_{n-1}^i ~ β_{n-1}^i', 'β_j^i ~ β_{j-1}^i'];
  const { hint, edited } = await advised('n=3 f=1', ['α_r^i ~ α_{r+1}^i', ...rest]);
  expect(hint).toMatch(/^r is the number of rounds/);
  expect(edited).toEqual(['α_k^i ~ α_{k+1}^i', ...rest]);
});

slowTest('an r that does mean the last round keeps its name', async () => {
  const { edited } = await advised('n=4 f=1', [...family('r'), 'X_0 ~ X_0 p0@r-p1']);
  expect(edited).toEqual([...family('j'), 'X_0 ~ X_0 p0@r-p1']);
});

test('a slip next to an n that does mean the number of processes is still fixed', async () => {
  const proof = 'α^i ~ α_1^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_1^i ~ α^{i+1}';
  const lines = ['Y_n := 1^n', 'Y_n ~p0 Y_n p1@1-p0', proof];
  const { hint, edited } = await advised('n=4 f=1', lines);
  expect(hint).not.toContain('another letter');
  expect(edited).toEqual(lines.with(1, 'Y_n ~p2 Y_n p1@1-p0'));
});

test.each(['n', 'f', 'r'])('the gate refuses to shift a defined index %s', async (letter) => {
  const lines = ['n=4 f=1', ...family(letter)];
  const checked = await checkChain(lines.join('\n'), { gaps: 'reject' });
  const { source, model } = 'source' in checked ? checked : {};
  const gate = new EditGate({ source: source!, lines, model: model! });

  const shift = replacing({ line: 3, from: 5, to: 6 }, `${letter}-1`);
  expect(await gate.objectionTo([shift])).toEqual({ kind: 'bends-index' });
});
