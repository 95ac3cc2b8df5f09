import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { diagnose } from '../../src/app/language-server/diagnose.js';
import { check } from '../../src/index.js';
import type { Warning } from '../../src/report/warning.js';
import { sameview } from '../app/cli/sameview.js';
import { ROOT, sharedFolder, writerIn } from '../folder.js';
import { sampled } from '../law.js';
import { NO_FIXES } from '../proof/fix/no-fixes.js';
import { shareScenarioWorker } from './shared-worker.js';

shareScenarioWorker();
const folder = sharedFolder();
const write = writerIn(folder);
const scenario = (name: string, run: string, expected: object = {}, fixtures?: string[]) =>
  write(`${name}/scenario.json`, JSON.stringify({ run, fixtures, expect: expected }));
const replay = (name: string, ...options: string[]) =>
  sameview(['scenarios', `${folder}/${name}`, ...options]);

const PROOFS = {
  readme: /```text general.chain\n(.*?)```/s.exec(readFileSync(`${ROOT}README.md`, 'utf8'))![1]!,
  'two-crashes': readFileSync(`${ROOT}examples/slides/two-crashes.chain`, 'utf8'),
  plain: (await sameview('generate -n 3 -f 1')).stdout,
};

const COMPLAINTS = {
  json: /"code"/,
  github: /^::(error|warning)/m,
  sarif: /"level": "(error|warning)"/,
  junit: /<failure|warning:/,
  gradescope: /"failed"|warning:/,
};

test.each(Object.entries(PROOFS))(
  'every output says so if the proof %s is damaged',
  async (name, text) => {
    const path = write(`${name}/p.chain`, text);
    scenario(`${name}/minimal`, 'check ../p.chain');
    await sameview(['new', 'scenario', `${folder}/${name}/recorded`, '--', 'check', path]);
    const lines = text.split('\n').filter((it) => /^[^#]/.test(it));
    const damaged = [
      ...sampled(lines.map((_, i) => lines.toSpliced(i, 1))),
      ...sampled(lines.map((_, i) => lines.slice(0, i))),
    ];
    for (const stdin of [lines, ...damaged].map((it) => `${it.join('\n')}\n${NO_FIXES}\n`)) {
      write(`${name}/p.chain`, stdin);
      const isProof = (await sameview('check - --claim bound', { stdin })).exit === 0;
      const human = await sameview('check -', { stdin });
      const library = await check(stdin);
      const complaints: Record<string, boolean> = {
        human: human.exit !== 0,
        library: library.warnings.length + library.diagnostics.length > 0,
        editor: (await diagnose(stdin, 'chain', new AbortController().signal)).length > 0,
      };
      for (const [reporter, words] of Object.entries(COMPLAINTS))
        complaints[reporter] = words.test(
          (await sameview(`check - --reporter ${reporter}`, { stdin })).stdout,
        );
      for (const kind of ['minimal', 'recorded'])
        complaints[kind] = (await replay(`${name}/${kind}`)).exit === 1;
      expect(
        Object.keys(complaints).filter((it) => complaints[it] === isProof),
        stdin,
      ).toEqual([]);
    }
  },
);

const HALF = write('half.chain', 'sameview/chain 1\nn=3 f=1\nα^0 ~ α_1^0\n');
write('whole.chain', PROOFS.readme);

test.each([
  ['', true],
  ['--from α^0', true],
  ['--allow-gaps', true],
  ['-n 3..5', true],
  ['--claim similar', false],
  ['--to α_1^0', false],
])('with the options "%s", an unfinished proof is yellow and fails: %s', async (options, fails) => {
  const { exit, stdout } = await sameview(`check '${HALF}' ${options}`, {
    env: { FORCE_COLOR: '1' },
  });
  expect([exit, stdout.includes('unfinished')]).toEqual([Number(fails), fails]);
  expect(stdout).toContain(fails ? '\x1b[33m' : '\x1b[32m');
});

test.each([
  ['check ../half.chain', {}, 1],
  ['check ../half.chain', { result: { verdict: 'accepted' } }, 1],
  ['check ../half.chain', { result: { claim: 'similar' } }, 1],
  ['check ../half.chain', { result: { warnings: ['claim.unproven'] } }, 1],
  ['check ../half.chain --json', { json: { warnings: [{ code: 'claim.unproven' }] } }, 1],
  ['check ../half.chain -n 3..4 --json', { json: { files: [{ claim: 'similar' }, {}] } }, 1],
  ['check ../half.chain', { exit: 1 }, 0],
  ['check ../half.chain', { result: { verdict: 'unfinished' } }, 0],
  ['check ../half.chain --json', { json: { verdict: 'unfinished' } }, 0],
])('"%s" with the expectation %j gives exit %i, strict or not', async (run, expected, status) => {
  scenario('one', run, expected);
  const { exit, stdout } = await replay('one', '--json', '--no-strict');
  expect([exit, JSON.parse(stdout).warnings ?? []]).toEqual([status, []]);
  expect((await replay('one')).exit).toBe(status);
});

test.each([
  ['generate -n 3 -f 1 | draw -n 3 -f 1', {}],
  ['generate -n 3 -f 1 | check ../half.chain', { result: { verdict: 'unfinished' } }],
])('"%s" with the expectation %j passes with a warning', async (run, expected) => {
  scenario('one', run, expected);
  const { exit, stdout } = await replay('one', '--json', '--no-strict');
  const codes = JSON.parse(stdout).warnings.map(({ code }: Warning) => code);
  expect([exit, codes]).toEqual([0, ['scenario.pipeline']]);
  expect((await replay('one')).exit).toBe(1);
});

test.each(['', '-n 3..4', '../../whole.chain'])(
  'a strict update that would lose a proof of "check FILE %s" changes no file',
  async (rest) => {
    write('update/b/p.chain', PROOFS.readme);
    const manifest = scenario('update/b', `check p.chain ${rest}`, {}, ['p.chain']);
    expect((await replay('update/b', '--update')).exit).toBe(0);
    const paths = [scenario('update/a', 'check -n 3 -f 1'), manifest];
    const contents = () => paths.map((it) => readFileSync(it, 'utf8'));
    const before = contents();
    write('update/b/p.chain', `${PROOFS.readme}α^0 ~ α^1\n`);
    const stderr = expect.stringContaining('scenario.lost-proof');
    expect(await replay('update', '--update')).toMatchObject({ exit: 1, stderr });
    expect(contents()).toEqual(before);
    expect(await replay('update', '--update', '--no-strict')).toMatchObject({ exit: 0, stderr });
    expect((await replay('update/b')).stdout).toContain('[expects a rejection]');
  },
);

test('a warning about a skipped file cancels a strict update too', async () => {
  const manifest = scenario('skipped', 'check -n 3 -f 1', { exit: 1 });
  write('skipped/other.json', JSON.stringify({ run: 'check -n 3 -f 1', expect: {} }));
  const before = readFileSync(manifest, 'utf8');

  const { exit, stderr } = await replay('skipped', '--update');
  expect(exit).toBe(1);
  expect(stderr).toContain('scenario.skipped');
  expect(readFileSync(manifest, 'utf8')).toBe(before);
});

test.each(['', '-r 2'])('a fresh recording with "%s" expects its late deadline', async (rounds) => {
  const name = `late${rounds.length}`;
  await sameview(`new scenario ${folder}/${name} -- check -n 4 -f 2 --deadline 1,2,3 ${rounds}`);
  expect((await replay(name)).exit).toBe(0);
});

test('a required start asks for less only if no proof can start there', async () => {
  const text = 'n=3 f=1\n111 ~ 111 p0@1-p2\n';
  expect((await check(text, { from: '111' })).warnings).toEqual([]);
  const { warnings } = await check(text, { from: '111', problem: 'consensus' });
  expect(warnings).toMatchObject([{ code: 'claim.unproven' }]);
});
