import fc from 'fast-check';
import { expect, test } from 'vitest';
import { commandsOf } from '../../src/scenario/command-line.js';
import { sameview } from '../app/cli/sameview.js';
import { draws, law } from '../law.js';

const { stdout: CHAIN } = await sameview('generate -n 3 -f 1 --format chain');
const { stdout: LEMMAS } = await sameview('generate -n 3 -f 1 --format proof');
const READERS = ['check', 'draw', 'expand', 'explore --terminal'];

/** Expects a command line to read its input, and to answer as a more explicit one does. */
async function expectSame(line: string, explicit: string, stdin = '', explicitInput = stdin) {
  const { exit, stdout, stderr } = await sameview(line, { stdin });
  expect(exit, `${line}\n${stderr}`).toBe(stdout.startsWith('unfinished') ? 1 : 0);
  expect(await sameview(explicit, { stdin: explicitInput }), line).toMatchObject({ exit, stdout });
  return stderr;
}

test.each([
  'generate',
  'draw',
  'explore --terminal',
  'graph',
  'solve',
  'view α^1',
  'draw α^1',
  'similar α^0 α_1^0',
  'draw --failures byzantine',
])(
  '%s takes f+2 for a missing -n',
  async (command) => void (await expectSame(`${command} -f 1`, `${command} -n 3 -f 1`)),
);

test.each(READERS)('%s completes the model of a proof in any form', async (command) => {
  await expectSame(`${command} - -f 2`, `${command} - -n 4 -f 2`, LEMMAS.replace(/^n=.*/m, ''));
  await expectSame(
    `${command} - -f 1`,
    `${command} - -n 3 -f 1`,
    'α^i ~ α_1^i ~ α_2^i ~ β_2^i ~ β_1^i ~ α^{i+1}',
  );
  for (const [chain, model] of [
    ["'α^0 ~ α_1^0' -n 4", '-n 4 -f 1'],
    ["'α^0 ~ α_1^0' -f 1", '-n 3 -f 1'],
    ["'0000 ~ 0000 p0@2-p3'", '-n 4 -f 2'],
    ["'020 ~ 020 p0!1-p2'", '-n 3 -f 1 --failures send-omission --values 3'],
  ])
    expect(await expectSame(`${command} ${chain}`, `${command} ${chain} ${model}`)).toContain(
      model,
    );
});

test.each(READERS)('%s names the -n that a proof needs for a larger f', async (command) => {
  for (const [size, n] of [
    ['-f 2 -r 2', 4],
    ['-f 5', 7],
  ]) {
    const { stdout, stderr } = await sameview(`${command} - ${size}`, { stdin: LEMMAS });
    expect(stdout + stderr).toContain(`use -n ${n}`);
  }
});

test.each([
  ['check -f 2', '-n 4 -f 2'],
  ["check '000 ~ 000 p0@1-p2' --claim bound", 'pass -n and -f'],
])('%s does not choose its own question', async (line, hint) => {
  const { exit, stdout, stderr } = await sameview(line, { stdin: '' });
  expect([exit, stdout + stderr]).toEqual([2, expect.stringContaining(hint)]);
});

const fenced = (text: string) => `Notes\n\n\`\`\`\n${text}\`\`\`\n`;
const anyProse = fc.array(
  fc.constantFrom(
    'So we need two.',
    'For two crashes, see below.',
    '- Thus α^0 ≈ α^n holds.',
    '2 rounds suffice',
    '```sh\nsameview check a.md\n```',
  ),
  { maxLength: 3 },
);

law(
  [
    fc.constantFrom(...READERS),
    anyProse,
    fc.constantFrom(CHAIN, '~p1 111\n~p1 111\n', '000 ~ 111\n'),
  ],
  { numRuns: draws(80) },
)(
  'the prose after a code fence is skipped with a note, but a second chain never is',
  async (command, prose, second) => {
    const line = `${command} -`;
    const notes = `${fenced(CHAIN)}Done.\n${prose.join('\n')}\n`;
    expect(await expectSame(line, line, notes, fenced(CHAIN))).toContain('read lines 4 to');
    const { exit, stdout, stderr } = await sameview(line, { stdin: notes + fenced(second) });
    expect([exit, stdout + stderr]).toEqual([2, expect.stringContaining('a second chain')]);
  },
);

test.each([
  ['-n 3 -f 1', ''],
  ['-', CHAIN],
  ['-', LEMMAS],
])(
  'draw %s selects executions by their notation, unless that is an index (%#)',
  async (source, stdin) => {
    const same = (one: string, other: string) =>
      expectSame(`draw ${source} ${one}`, `draw ${source} ${other}`, stdin);
    await same('--at 100', '--at 5');
    await same('--strip 000..100', '--strip 0..5');
    await same('--strip 100..7', '--strip 5..7');
    expect(await same('--strip 0..100', '--strip 0..5')).toContain('100 is read as inputs');
    await same("--blank-executions '000 p0@1-p1,p2,110'", '--blank-executions 2,10');
    expect(await same('--at 010', '--at 10')).toContain('010 is read as the index 10');
  },
);

test.each(['f=1', 'rounds=1 f=1', 'r = 1', 'first=0 t=1', 'f=1 homework\nsameview/chain 1\nf=1'])(
  'the numbers in %j above a chain are not taken for inputs',
  async (model) => {
    for (const chain of ['000 ~ 000 p0@1-p2', 'α^0 ≈ α^n'])
      await expectSame('check - -f 1', 'check - -n 3 -f 1', `${model}\n${chain}\n`);
  },
);

const MODEL_FIELDS = 'rounds=1 first=0 values=2 failures=crash uniform=1 validity=weak deadline=1';
const modelLines = fc
  .tuple(fc.shuffledSubarray(MODEL_FIELDS.split(' '), { minLength: 1 }), fc.constantFrom(' ', ', '))
  .chain(([fields, separator]) => fc.mixedCase(fc.constant([...fields, 'f=1'].join(separator))));

law([fc.constantFrom('', 'sameview/chain 3\n', 'Sameview/chain 3 '), modelLines], {
  numRuns: draws(100),
})('no spelling of a model line without n decides n', async (header, model) => {
  const stdin = `${header}${model}\n0000 ~ 0000 p0@1-p2\n`;
  expect((await sameview('check - -f 1', { stdin })).stderr).toContain('read with -n 4');
});

test.each(['check', 'explore --terminal'])(
  '%s confirms the fix of a syntax error in a proof for the size on the command line',
  async (command) => {
    const mistyped = LEMMAS.replace('theorem:', 'theorems:');
    for (const stdin of [mistyped, mistyped.replace(/^n=.*/m, '')]) {
      const outputFor = async (size: string) => {
        const { stdout, stderr } = await sameview(`${command} - ${size}`, { stdin });
        return stdout + stderr;
      };
      expect(await outputFor('-n 5 -f 2')).toContain('complete for n=5, f=2');
      // No proof exists for this size, so the hint names one for which the fix does work.
      expect(await outputFor('-n 3 -f 2 -r 2')).toMatch(/complete for (n=3, f=1|n=6, f=4)/);
    }
  },
);

test.each(['000 ≈ 111', '000 ~ ... ~ 111', '000 ~~ 100', '000 \\approx 100'])(
  'without -f, the gap in "%s" may use a crash, as it does for "similar"',
  async (chain) => {
    await expectSame(`check '${chain}'`, `check '${chain}' -n 3 -f 1`);
  },
);

test('view takes its process as a second argument', async () => {
  await expectSame('view α_2^1 p0 -n 4', 'view α_2^1 --process p0 -n 4');
});

const SIBLING_OPTIONS = [
  '--from α^0 --to α^1',
  '--between α^0 α^1',
  '--strip 0..5',
  '--from 0 --count 6',
  '--step 1..5',
  '--link 2',
  '--format latex',
  '--levels',
  '--why',
];

test.each(['check -', 'draw -', 'expand -', 'explore - --terminal', 'generate -n 3 -f 1'])(
  '%s answers a sibling’s option with no command line that fails',
  async (command) => {
    let hints = 0;
    for (const option of SIBLING_OPTIONS) {
      const { stderr } = await sameview(`${command} ${option}`, { stdin: CHAIN });
      const [, line] = /did you mean "(sameview .*)"\?/.exec(stderr) ?? [];
      if (line === undefined) continue;
      expect((await sameview(commandsOf(line)[0]!, { stdin: CHAIN })).exit, line).toBeLessThan(2);
      hints++;
    }
    expect(hints).toBeGreaterThanOrEqual(3);
  },
);

test('--style is not taken for a typo of --scale', async () => {
  expect((await sameview('draw -n 3 -f 1 --style 2')).stderr).toContain(
    'run "sameview draw --help"',
  );
});

test.each(['check missing.chain', 'check -n 3 -f 5', 'scenarios ./missing', 'merge missing.json'])(
  'the error of %s is the same with --json as with --reporter json',
  async (line) =>
    expect(await sameview(`${line} --json`)).toEqual(await sameview(`${line} --reporter json`)),
);

test.each([
  ["'α^0 ≈ α^3' -f 1..3", false],
  ["'α^0 ≈ α^n' -f 1..2", true],
  ["'α^0 ≈ α^3' -n 4..5 -f 1", true],
])('check %s says that the verdict is the same: %s', async (line, isSame) => {
  expect((await sameview(`check ${line}`)).stdout.includes('verdict is the same')).toBe(isSame);
});

test.each([
  // The open goals would take the place of this remark.
  ['--hints few', CHAIN.replace(/~.*\n$/, ''), /add (--problem consensus)/],
  [
    '-n 3',
    CHAIN.replace('chain 1', 'chain 3').replace('f=1', 'f=1 uniform=1'),
    /use (--.*) for the file/,
  ],
])(
  'a chain for another problem names the options that accept it (%#)',
  async (given, stdin, hint) => {
    const { stdout, stderr } = await sameview(`check - ${given}`, { stdin });
    const [, options] = hint.exec(stdout + stderr)!;
    expect((await sameview(`check - ${given} ${options} --claim bound`, { stdin })).exit).toBe(0);
  },
);

test('sameview -h fits 24 lines, and says where the manual is', async () => {
  expect((await sameview('-h')).stdout).toMatch(/^(.{0,80}\n){1,23}The manual is in .*docs\n$/);
});
