import { expect, test } from 'vitest';
import { diagnose } from '../../../src/app/language-server/diagnose.js';
import { checkSource } from '../../../src/explorer/editing/check-source.js';
import { check } from '../../../src/index.js';
import { judgeChain } from '../../../src/proof/check/library.js';
import { sameview } from '../../app/cli/sameview.js';

const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;
const withoutRounds = (text: string) => text.replace(/ rounds=\d+/, '');
const withoutModel = (text: string) => text.replace(/^n=.*\n/m, '');
const exitOf = async (line: string, stdin: string) => (await sameview(line, { stdin })).exit;

const PROOF = withoutRounds(await generated('-n 3 -f 2 -r 1'));
const LEMMAS = await generated('-n 4 -f 2 --format proof');
const UNIFORM_MODEL = '-n 2 -f 1 --failures send-omission --uniform';
const UNIFORM = await generated(`${UNIFORM_MODEL} -r 1`);
const WINDOWS = await generated('-n 3 -f 1 --failures byzantine');
const LATE_CRASH = '000 ~p1 000 p0@2-p2';

test.each([
  ['a chain', '', PROOF],
  ['a chain', ' -f 2', PROOF],
  ['a chain', ' -n 3 -f 2 -r 1', PROOF],
  ['a chain without a model line', ' -n 3 -f 2', withoutModel(PROOF)],
  ['a proof with lemmas', ' -n 3', LEMMAS],
  ['a proof with lemmas', ' -n 3 -f 2', LEMMAS],
  ['a chain for uniform consensus', '', withoutRounds(UNIFORM)],
  ['a chain for uniform consensus', ` ${UNIFORM_MODEL}`, withoutModel(UNIFORM)],
])('with n = f+1, every command accepts %s with "%s"', async (_, options, text) => {
  for (const command of ['check', 'verify', 'expand']) {
    expect([command, await exitOf(`${command} -${options}`, text)]).toEqual([command, 0]);
  }
});

test('the library and the editors choose the rounds of the whole bound too', async () => {
  const { signal } = new AbortController();
  const source = { file: 'a.chain', line: 'check a.chain', text: PROOF };

  expect(await check(PROOF)).toMatchObject({ verified: true });
  expect(await judgeChain(PROOF, { claim: 'bound' })).toMatchObject({ kind: 'accepted' });
  expect(await diagnose(PROOF, 'chain', signal)).toEqual([]);
  expect((await checkSource(source, signal)).fault).toBeUndefined();
});

test.each([
  [['-', '--claim', 'similar']],
  [['-', '--to', '000 p0@2-p2']],
  [[LATE_CRASH, '-n', '3', '-f', '2']],
])('a chain keeps f rounds if less than the bound is asked for: %j', async (words) => {
  const stdin = `sameview/chain 1\nn=3 f=2\n${LATE_CRASH}\n`;
  expect((await sameview(['check', ...words], { stdin })).exit).toBe(0);
});

test('a note says if -n replaces the rounds that a proof with lemmas states', async () => {
  const stdin = await generated('-n 4 -f 2 -r 1 --format proof');
  const { stderr } = await sameview('expand - -n 5', { stdin });
  expect(stderr).toContain('the proof states rounds=1, but -n 5 selects rounds=2');
});

test.each(['check', 'verify'])('%s takes a size to ask about crashes', async (command) => {
  expect(await exitOf(`${command} -`, WINDOWS)).toBe(0);
  expect(await exitOf(`${command} - -n 3 -f 1`, WINDOWS)).toBe(1);
  expect(await exitOf(`${command} - -n 3 -f 1 --failures byzantine`, WINDOWS)).toBe(0);
});

test('a figure and a page also say that a proof with windows is not about crashes', async () => {
  const figure = await sameview('draw - -n 3 -f 1', { stdin: WINDOWS });
  const page = await sameview('explore - -n 3 -f 1', { stdin: WINDOWS });
  expect(figure.stderr).toContain('add --failures byzantine');
  expect(page.stdout).toContain('Rejected: this proof is about Byzantine failures');
});
