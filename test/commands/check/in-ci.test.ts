import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../../folder.js';
import { slowTest } from '../../law.js';

const chain = (model: string, body: string) => `sameview/chain 1\n${model}\n${body}\n`;
const PROOF = 'α_0^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i';

test.each([
  ['n=4 f=2 rounds=1', '', true],
  ['n=4 f=2 rounds=1', '--claim bound', true],
  ['n=4 f=2 rounds=1', '-r 1', false],
  ['n=3 f=2 rounds=1', '', false],
])('a proof for %s with "%s" fails because of its rounds: %s', async (model, more, fails) => {
  const { exit, stdout } = await sameview(`check - ${more}`, { stdin: chain(model, PROOF) });
  expect([exit, /claim\.few-rounds.*-r 1/s.test(stdout)]).toEqual([Number(fails), fails]);
});

test('a rejected and an unfinished file both have paths from the workspace', async () => {
  const folder = emptyFolder();
  writerIn(folder)('part.chain', chain('n=3 f=1', 'α^0 ~ α_1^0'));
  writerIn(folder)('wrong.chain', chain('n=3 f=1', 'α^0 ~ α^1'));
  const files = ['part.chain', 'wrong.chain'].map((it) => join(folder, it));
  const env = { GITHUB_WORKSPACE: dirname(folder) };
  const { stdout } = await sameview(['check', ...files, '--reporter', 'github'], { env });
  expect(stdout).toContain(`::error file=${basename(folder)}/part.chain,`);
  expect(stdout).toContain(`::error file=${basename(folder)}/wrong.chain,`);
});

slowTest('a SARIF message has its braces doubled', async () => {
  const stdin = chain('n=3 f=1', 'A_{k,j} := 1^k 0^{n-k}\nA_{1,0} ~ A_{2,0}');
  const { stdout } = await sameview('check - --reporter sarif', { stdin });
  expect(JSON.parse(stdout).runs[0].results[0].message.text).toContain('A_{{1,0}}');
});

test('a pattern that no shell has expanded gets a hint', async () => {
  expect((await sameview('check proofs/*.chain')).stderr).toContain('no shell has expanded it');
});
