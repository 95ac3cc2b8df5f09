import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { draws, law } from '../../law.js';

const write = writerIn(sharedFolder());
const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;

const PROOF = await generated('-n 3 -f 1');
const LEMMAS = await generated('-n 4 -f 2 --format proof');
// If a file with n ≤ f+1 states no rounds, `check` takes f, and `verify` those of the whole bound.
const HEADER = 'sameview/chain 1\nn=3 f=1 rounds=1\n';
const STOPS_EARLY = await generated('-n 3 -f 1 --count 6');
const SKETCH = `${HEADER}α^0 ≈ α^n\n`;

const PROOFS = [
  PROOF,
  LEMMAS,
  SKETCH,
  `${HEADER}α^i = α_0^i ~ α_1^i ~ α_2^i ~ β_2^i ~ β_1^i ~ β_0^i = α^{i+1}\n`,
  ...(await Promise.all(
    [
      '-n 2 -f 0',
      '-n 4 -f 2 -r 1',
      '-n 3 -f 2 -r 1',
      '-n 3 -f 1 --format ndjson',
      '-n 3 -f 1 --failures send-omission',
      '-n 2 -f 1 --failures message-loss',
      '-n 3 -f 1 --failures byzantine',
      '-n 3 -f 1 --problem commit',
      '-n 4 -f 2 --deadline 1,2,3',
      '-n 3 -f 1 --agreement 2',
    ].map(generated),
  )),
];

type Edit = (lines: string[], index: number) => string[];

const EDITS: Readonly<Record<string, Edit>> = {
  keep: (lines) => lines,
  truncate: (lines, index) => lines.slice(0, index),
  'drop a line': (lines, index) => lines.toSpliced(index, 1),
  'drop the start': (lines, index) => lines.toSpliced(3, index),
  'move a line to the top': (lines, index) => [lines[index] ?? '', ...lines],
  'raise f': (lines) => lines.map((line) => line.replace(/\bf=(\d)/, (_, f) => `f=${+f + 1}`)),
  'leave a gap': (lines, index) => lines.with(index, `${lines[index]}`.replace(/^~\S*/, '≈')),
  'change a witness': (lines, index) => lines.with(index, `${lines[index]}`.replace('p1', 'p2')),
};

const REPORTERS = ['human', 'json', 'github', 'junit', 'sarif', 'gradescope'];

law(
  [
    fc.constantFrom(...PROOFS),
    fc.constantFrom(...Object.keys(EDITS)),
    fc.nat(),
    fc.constantFrom('all', 'few'),
  ],
  { numRuns: draws(400) },
)('without options, check passes exactly if verify does', async (proof, edit, place, hints) => {
  const lines = proof.trimEnd().split('\n');
  const stdin = `${EDITS[edit]?.(lines, place % lines.length).join('\n')}\n`;
  const { exit } = await sameview('check -', { stdin });

  for (const reporter of REPORTERS) {
    const options = `- --reporter ${reporter} --hints ${hints}`;
    expect((await sameview(`check ${options}`, { stdin })).exit).toBe(exit);
    expect((await sameview(`verify ${options}`, { stdin })).exit === 0).toBe(exit === 0);
  }
});

describe.each([
  ['stops early', STOPS_EARLY, 'claim.unproven', '--claim similar'],
  ['is a sketch', SKETCH, 'claim.unproven', '--allow-gaps'],
  ['has too few rounds', await generated('-n 4 -f 2 -r 1'), 'claim.few-rounds', '-r 1'],
  ['rules out 0 rounds', await generated('-n 2 -f 0'), 'claim.few-rounds', '-r 0'],
  [
    'has too few rounds for omissions',
    await generated('-n 4 -f 2 -r 1 --failures send-omission'),
    'claim.few-rounds',
    '-r 1',
  ],
  [
    'has too few rounds for set agreement',
    await generated('-n 5 -f 2 -r 0 --agreement 2'),
    'claim.few-rounds',
    '-r 0',
  ],
  [
    'has a late deadline',
    await generated('-n 4 -f 2 --deadline 1,2,3'),
    'claim.late-deadline',
    '-r 2',
  ],
])('a valid file that %s', (_, stdin, code, waiver) => {
  test.each(['check', 'verify'])('is unfinished for %s', async (command) => {
    const { exit, stdout, stderr } = await sameview(`${command} -`, { stdin });
    expect([exit, stderr]).toEqual([1, '']);
    expect(stdout.match(/^(unfinished|accepted|rejected|sketch):/gm)).toEqual(['unfinished:']);
  });

  test(`passes with ${waiver}, which its hint names`, async () => {
    expect((await sameview('check -', { stdin })).stdout).toContain(`add ${waiver}`);
    expect((await sameview(`check - ${waiver}`, { stdin })).exit).toBe(0);
  });

  test('is one failure in a report, and is unfinished with a warning in JSON', async () => {
    const report = async (reporter: string) =>
      (await sameview(`check - --reporter ${reporter}`, { stdin })).stdout;
    expect(JSON.parse(await report('gradescope'))).toEqual({
      tests: [expect.objectContaining({ score: 0 })],
    });
    expect((await report('github')).match(/^::\w+/gm)).toEqual(['::error']);
    expect(JSON.parse(await report('json'))).toMatchObject({
      verdict: 'unfinished',
      warnings: [{ code }],
      diagnostics: [],
    });
  });
});

test.each([
  [`${HEADER}α^0 ≈ α^1\n`, '--allow-gaps'],
  [SKETCH.replace('n=3 f=1', 'n=4 f=2'), '--allow-gaps'],
  [SKETCH, '--claim similar'],
  [STOPS_EARLY, '-r 1'],
  [PROOF.replace('f=1', 'f=0').replace(/^[~0].*\n/gm, ''), '-f 1'],
])('an option waives only its own shortfall: %j with %s', async (stdin, option) => {
  expect((await sameview(`check - ${option}`, { stdin })).exit).toBe(1);
});

test.each([
  ['', 1],
  ['-n 2', 1],
  ['-f 1', 1],
  ['-r 0', 0],
  ['-n 2 -f 1', 0],
])('verify %s exits with %i for a proof of 0 rounds', async (options, exit) => {
  const stdin = await generated('-n 2 -f 1 -r 0');
  expect((await sameview(`verify - ${options}`.trim(), { stdin })).exit).toBe(exit);
});

test('verify calls a sketch unfinished only if none of its links is invalid', async () => {
  const stdin = `${HEADER}000\n≈ 100\n~ 111\n`;
  expect((await sameview('verify -', { stdin })).stdout).toMatch(/^rejected:/m);
});

test.each(['check', 'verify'])('%s names too few rounds before any goal', async (command) => {
  const stdin = await generated('-n 4 -f 2 -r 1 --count 3');
  const { stdout } = await sameview(`${command} -`, { stdin });
  expect(stdout).toMatch(/does not rule out 2 rounds.*hint: /s);
});

test.each([
  ['', 0],
  ['--reporter junit --hints few', 0],
  ['--strict -n 3 -f 1', 2],
  ['--claim similar', 1],
])('a sketch in quotes exits with the right code for "%s"', async (options, exit) => {
  const words = ['check', '000 ≈ 111', ...options.split(' ').filter(Boolean)];
  expect((await sameview(words)).exit).toBe(exit);
});

test.each([
  [STOPS_EARLY, '--claim similar'],
  [await generated('-n 4 -f 2 -r 1'), '-r 1'],
])('merge fails an unfinished chain, unless an option asks for less (%#)', async (text, waiver) => {
  const result = write('1.json', '');
  await sameview(`check ${write('part.chain', text)} --shard 1/1 --result ${result}`);
  const { exit, stdout } = await sameview(`merge ${result}`);
  expect([exit, stdout]).toEqual([1, expect.stringMatching(`^unfinished: (.|\n)*add ${waiver}`)]);
  expect((await sameview(`merge ${result} ${waiver}`)).exit).toBe(0);
  expect((await sameview(`merge ${result} -r 2`)).exit).toBe(1);
});

test('a lemma that only uses itself is an error, but one for another size is not', async () => {
  const lemma = `lemma extra(p) from round k:
  from: nobody fails
  to: nobody fails
  extra(p) from round k

`;
  const unused = LEMMAS.replace(/^theorem:/m, `${lemma}theorem:`);
  expect((await sameview('check -', { stdin: unused })).stdout).toMatch(/unused-lemma.*"extra"/);

  const branch = '  if n = 9:\n    let z be the lowest other\n    extra(z) from round 1\n';
  const used = unused.replace(/^theorem:\n/m, `theorem:\n${branch}`);
  expect((await sameview('check -', { stdin: used })).exit).toBe(0);
});
