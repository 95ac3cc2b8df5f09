import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

async function checked(statement: string): Promise<string> {
  const { stdout } = await sameview('check - -n 4 -f 2', { stdin: statement });
  return stdout;
}

slowTest.each([
  ['α^i p_i@2 ≈ α^i p_i@2 p_{n-1}@2 for 0 ≤ i < n', 'i ≠ n-1'],
  ['α_1^i ≈ α_1^i p_k@2 for 0 ≤ i < n, 0 ≤ k < n', 'k ≠ i'],
  ['α_1^{i+1} ≈ α_1^{i+1} p_k@2 for 0 ≤ i < n-1, 0 ≤ k < n', 'k ≠ i+1'],
  ['α_1^2 ≈ α_1^2 p_k@2 for 0 ≤ k < n', 'k ≠ 2'],
])('the hint for %s adds %s to the clause', async (statement, condition) => {
  const output = await checked(statement);
  expect(output).toContain(`add "${condition}" to the clause`);
  expect(output).toContain(`${statement}, ${condition}`);
});

test('a statement below a heading gets a clause of its own', async () => {
  const output = await checked('for 0 ≤ k < n:\n  α_1^2 ≈ α_1^2 p_k@2');
  expect(output).toContain('add the clause "for k ≠ 2"');
  expect(output).toContain('α_1^2 ≈ α_1^2 p_k@2 for k ≠ 2');
});

test('no clause is suggested if every instance crashes a process twice', async () => {
  const output = await checked('α_1^i ≈ α_1^i p_i@2 for 0 ≤ i < n');
  expect(output).toContain('crashes twice');
  expect(output).not.toContain('≠');
});
