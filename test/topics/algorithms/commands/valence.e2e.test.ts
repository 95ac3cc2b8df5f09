import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { valenceSchema } from '../../../../src/topics/algorithms/report/valence/schema.js';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder } from '../../../folder.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';
import { algorithmFile } from './algorithm-files.js';
import { resultChecker } from './result-schema.js';

searchInTestProcess();

const checkResult = resultChecker(valenceSchema);

const folder = sharedFolder();
algorithmFile(folder, 'throws', "decide: () => { throw new Error('no'); }");
algorithmFile(
  folder,
  'hides',
  'init: (p, n, f, input) => new (class { #own = input; })(), send: () => 0, decide: () => 0',
);
algorithmFile(folder, 'constant', 'decide: () => 0');
algorithmFile(
  folder,
  'cautious',
  `init: (p, n, f, input) => input, send: (state) => state, decide: (state) => state ?? undefined,
  receive: (state, round, inbox) => round === 1 ? Math.min(state, ...inbox.map((it) => it.message))
    : inbox.every((it) => it.message === state) ? state : null`,
);
writeFileSync(
  join(folder, 'remembers.mjs'),
  `let last = 0;
export default { name: 'remembers', rounds: () => 1, init: (p, n, f, input) => (last = input),
  send: (state) => state, receive: (state) => state, decide: () => last };`,
);

async function dataOf(line: string) {
  const { stdout, exit } = await sameview(`valence ${line.replace('FOLDER', folder)} --json`);
  const data = JSON.parse(stdout);
  checkResult(data);
  return { ...data, exit };
}

test.each([
  ['floodset -n 3 -f 1', { exit: 0, verdict: 'bivalent', bivalentInputs: ['011', '101', '110'] }],
  ['floodset -n 3 -f 0', { exit: 0, verdict: 'univalent', bivalentInputs: [], adversary: [] }],
  ['floodset -n 2 -f 1 --values 3', { bivalentInputs: ['01', '02', '10', '12', '20', '21'] }],
  ['floodset -n 2 -f 1 --failures message-loss', { exit: 1, verdict: 'refuted' }],
  ['floodset -n 3 -f 1 -r 1 --failures clean-crash', { exit: 0, adversary: [{ round: 0 }] }],
  ["floodset '011 p0@1' -f 1", { along: [[0, 1], [1], [1]].map((valence) => ({ valence })) }],
  ['random-threshold -n 2 -f 1 --failures message-loss --coin 0.25', { coin: 0.25 }],
  [
    'waits-for-all -n 3 -f 1 -r 1',
    { exit: 1, proof: { path: [], counterexample: { violation: { property: 'termination' } } } },
  ],
  [
    'FOLDER/constant.mjs -n 3 -f 1 -r 1',
    {
      proof: {
        path: [],
        counterexample: { execution: '111', violation: { property: 'validity' } },
      },
    },
  ],
  [
    'FOLDER/cautious.mjs -n 4 -f 2 -r 2',
    { proof: { path: [{ round: 0 }], counterexample: { violation: { property: 'termination' } } } },
  ],
])(
  'valence with the arguments %s reports the expected valences as JSON',
  async (line, expected) => {
    expect(await dataOf(line)).toMatchObject(expected);
  },
);

test.each([
  ['floodset -f 1', 2, 'usage'],
  ['floodset -n 4 -f 1 --failures byzantine', 2, 'usage'],
  ['floodset 011 -n 4 -f 1', 2, 'execution.inputs-length'],
  ["floodset '011 p0@1:p1' -f 1 --failures clean-crash", 2, 'execution.unclean-crash'],
  ['floodset -n 3 -f 1 --limit 10', 3, 'algorithm.too-large'],
  ['floodset -n 100 -f 1', 3, 'algorithm.too-large'],
  ['FOLDER/throws.mjs -n 3 -f 1', 2, 'algorithm.threw'],
  ['FOLDER/hides.mjs -n 3 -f 1', 2, 'algorithm.not-comparable'],
  ['FOLDER/remembers.mjs -n 3 -f 1', 2, 'algorithm.not-comparable'],
])('valence %s fails with a diagnostic', async (line, exit, code) => {
  expect(await dataOf(line)).toMatchObject({ exit, diagnostics: [{ code }] });
});

test('the run and similar commands confirm the bivalence proof’s last two executions', async () => {
  const line = 'floodset -n 5 -f 3 -r 3';
  const { similar, counterexample, path } = (await dataOf(line)).proof;
  expect(path).toHaveLength(3);
  const compared = await sameview(
    `similar '${similar.execution}' '${counterexample.execution}' -f 3`,
  );
  expect(compared.stdout).toContain(`p${similar.witness}  witness`);
  const { stdout } = await sameview(`valence ${line}`);
  const commands = [...stdout.matchAll(/^Reproduce: sameview (.*)/gm)].map(([, it]) => it!);
  const runs = await Promise.all(commands.map((it) => sameview(it)));
  expect(runs.map((it) => it.exit)).toEqual([0, 1]);
});

test.each(['text', 'ascii', 'svg', 'tikz', 'beamer', 'mermaid'])(
  'the valence tree in %s format labels valences using custom process and value names',
  async (format) => {
    const names = '--process-names Ann,Bob,Cy,Di --value-names no,yes';
    const { stdout } = await sameview(
      `valence floodset -n 4 -f 2 -r 2 --format ${format} ${names}`,
    );
    for (const words of ['no-valent', 'yes-valent', 'bivalent', 'Ann crashes', 'Bob'])
      expect(stdout.replaceAll('{-}', '-')).toContain(words);
  },
);

test('the valence tree says "crashes after sending" if a crash loses no message', async () => {
  const { stdout } = await sameview(
    'valence majority -n 3 -f 2 -r 2 --failures clean-crash --format svg',
  );
  const labels = stdout.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ');
  expect(labels).toMatch(/crashes after sending/);
  expect(labels).not.toContain('no failure bivalent p2 crashes before sending 1-valent');
});

test('the help does not offer Byzantine failures, and the error for them has a hint', async () => {
  const help = await sameview('valence --help');
  expect(help.stdout).toContain('clean-crash');
  expect(help.stdout).not.toContain('byzantine');
  const { stderr } = await sameview('valence floodset -n 4 -f 1 --failures byzantine');
  expect(stderr).toContain('hint: use --failures send-omission');
});
