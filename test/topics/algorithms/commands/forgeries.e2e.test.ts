import { describe, expect, test } from 'vitest';
import { refutationSchema } from '../../../../src/topics/algorithms/report/refute/refutation-schema.js';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../../folder.js';
import { largest } from '../../../law.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';
import { resultChecker } from './result-schema.js';

searchInTestProcess();

const write = writerIn(sharedFolder());
const checkResult = resultChecker(refutationSchema);

/** Phase king. `vote` reads a message, and `order` picks the king's from an inbox. */
function king(name: string, changes: Readonly<Record<string, string>> = {}): string {
  const {
    pack = 's.value',
    vote = 'm === 1 ? 1 : 0',
    order = 'inbox.find((it) => it.from === king)',
  } = changes;
  const source = `const vote = ({ from, message: m }) => { return ${vote}; };
export default {
  name: 'king',
  rounds: (n, f) => 2 * (f + 1),
  init: (p, n, f, value) => ({ p, n, f, value, isFirm: false }),
  send: (s, round) => (round % 2 === 1 || s.p === round / 2 - 1 ? ${pack} : undefined),
  receive(s, round, inbox) {
    const king = round / 2 - 1;
    if (round % 2 === 0) {
      const order = ${order};
      const told = order && vote(order) === 1 ? 1 : 0;
      return { ...s, value: s.isFirm || s.p === king ? s.value : told, isFirm: false };
    }
    const ones = inbox.reduce((sum, it) => sum + vote(it), s.value);
    const value = ones > s.n / 2 ? 1 : 0;
    return { ...s, value, isFirm: (value ? ones : s.n - ones) > s.n / 2 + s.f };
  },
  decide: (s) => s.value,
};`;
  return write(`${name}.mjs`, source);
}

const BYZANTINE = ['--failures', 'byzantine'];
const words = (flags: string) => flags.split(' ').filter(Boolean);
const refute = (algorithm: string, flags = '', size = '-n 5 -f 1') =>
  sameview(['refute', algorithm, ...words(size), ...BYZANTINE, ...words(flags)]);
const run = (algorithm: string, execution: string, flags = '') =>
  sameview(['run', algorithm, execution, '-f', '1', ...BYZANTINE, ...words(flags)]);

async function data(...given: Parameters<typeof refute>) {
  const [algorithm, flags = '', size] = given;
  const document = JSON.parse((await refute(algorithm, `${flags} --json`, size)).stdout);
  checkResult(document);
  return document;
}

/** Phase king needs five processes for agreement, but three have the same kinds of forgery. */
const SMALL = '-n 3 -f 1 --property termination';

const TAGGED = '({ sender: s.p, value: s.value })';

describe('--forge', () => {
  test('the adversary sends out of turn, even with --random, unless --forge is "own"', async () => {
    const file = king('anyone', { order: 'inbox[0]' });
    const exits = ['', '--random --seed 1', '--forge own'].map(
      async (it) => (await refute(file, it)).exit,
    );
    expect(await Promise.all(exits)).toEqual([1, 1, 0]);
  });

  test('a proof lists the forged messages it covers, and one that it does not cover', async () => {
    const file = king('tagged', { pack: TAGGED, vote: 'm.value === 1 ? 1 : 0' });
    const { stdout } = await refute(file, '', SMALL);
    expect(stdout).toContain('rounds 1 and 3: {sender: 0–2, value: 0 or 1};');
    expect(stdout).toContain('Other messages, such as {sender: -1, value: 1} in round 1, are not');
    expect(stdout).not.toMatch(/every execution|Note:/);
    const { forgeries } = await data(file, '', SMALL);
    expect(forgeries).toMatchObject({ forge: 'well-formed', signatures: false });
    expect(forgeries.rounds[1]).toEqual({
      round: 2,
      whole: 2,
      hasMixtures: true,
      messages: '{sender: 0, value: 0 or 1}',
    });
  });

  test('a proof says when there were too many field combinations to forge them all', async () => {
    const file = king('wide', { pack: 'Array(20).fill(s.value)', vote: 'm[0] === 1 ? 1 : 0' });
    expect((await refute(file, '', SMALL)).stdout).toMatch(
      /one of 2 messages such as \[1, .*mixtures were too many to search/,
    );
  });

  test.each([
    ['-n 3 -f 1 --limit 40', /\d+ of 106 edits were tried, but not in every execution/],
    // At this size, the search samples the edits.
    ...largest([
      '-n 4 -f 2 --limit 3000',
      /[\d,]+ of 4,\d+ edits were tried, but not in every execution/,
    ]),
  ] as const)('with %s, --unconditional fails because some edits are left', async (size, count) => {
    const flags = '--signatures --validity sender --exhaustive --unconditional';
    const { exit, stdout } = await refute('dolev-strong', flags, size);
    expect([exit, stdout]).toEqual([3, expect.stringMatching(count)]);
  });

  test('a proof excludes executions where a false sender field causes an exception', async () => {
    const vote = "m.sender === from ? m.value : (() => { throw new Error('impostor'); })()";
    const file = king('strict', { pack: TAGGED, vote });
    expect((await refute(file, '', SMALL)).stdout).toMatch(
      /^proven.*were left out.*For example.*impostor/s,
    );
    const { leftOut } = (await data(file, '', SMALL)).forgeries;
    expect((await run(file, leftOut.execution)).stderr).toContain('threw Error: impostor');
    expect((await refute(file, '--random --seed 1 --limit 300', SMALL)).exit).toBe(3);
    expect((await refute(file, '--forge malformed', SMALL)).stderr).toContain('algorithm.threw');
  });

  test('an algorithm that throws on a withheld message gets an error, not a proof', async () => {
    const order =
      'inbox.filter((it) => it.from === king)[0] ?? (s.p === king ? null : null.message)';
    expect((await refute(king('needy', { order }))).stderr).toContain('algorithm.threw');
  });

  test('a bug that needs malformed messages is only a note, unless --forge malformed', async () => {
    const file = king('sums', { vote: 'm' });
    const { verdict, malformed } = await data(file);
    expect([verdict, malformed.again]).toEqual([
      'proven',
      expect.stringContaining('--forge malformed'),
    ]);
    expect((await run(file, malformed.execution)).exit).toBe(1);
    expect((await refute(file, '--forge malformed')).exit).toBe(1);
  });

  test('an infinite loop on a malformed message does not prevent a proof', async () => {
    const vote = '(() => { let bits = 0; for (; m; m >>= 1) bits = 1; return bits; })()';
    expect((await refute(king('loops', { vote }), '--timeout 1')).exit).toBe(0);
  });

  test.each(['--forge own', '--signatures'])('%s requires Byzantine failures', async (flag) => {
    const { exit, stderr } = await sameview(`refute floodset -n 3 -f 1 ${flag}`);
    expect([exit, stderr]).toEqual([2, expect.stringContaining('requires --failures byzantine')]);
  });
});

test.each([
  ['1100 p2*1=1', '', true],
  ['1100 p2*2=[1]', '', true],
  ['1100 p2*1=[0] p2*2=[1,0,1]', '', false],
  ['1100 p2*1=1', '--forge malformed', false],
])(
  'run warns of a malformed forgery unless --forge allows it ("%s", options "%s", warning: %s)',
  async (execution, flags, warns) => {
    const { exit, stdout } = await run('eig-majority', execution, flags);
    expect([exit, stdout.includes('does not look well-formed')]).toEqual([0, warns]);
  },
);

describe('--signatures', () => {
  const SIGNED = '--signatures --validity sender';

  test.each([
    ['111 p1*2=[{signer:1,value:{signer:0,value:1}}]', 0],
    ['111 p1*1=[{value:1,signer:0}]', 0],
    ['111 p0*2=[{signer:0,value:{signer:0,value:0}}]', 0],
    ['111 p1*1=[{signer:2,value:{signer:0,value:1}}]', 2],
    ['111 p1*2=[{signer:1,value:{signer:0,value:0}}]', 2],
    ["111 p1*2=[{signer:'0',value:0}]", 2],
  ])(
    'run rejects an execution only if it forges a signature: "%s" exits with %i',
    async (execution, expected) => {
      const { exit, stderr } = await run('dolev-strong', execution, SIGNED);
      expect([exit, /1:\d+: execution.signature/.test(stderr)]).toEqual([expected, expected === 2]);
    },
  );

  test('reports show a chain of signatures as textbooks do', async () => {
    const { stdout } = await run('dolev-strong', '111', `${SIGNED} --trace`);
    expect(stdout).toContain('[⟨1⟩₀,₂]');
  });

  test.each([
    ['--format text', '⟨1⟩₀,₂'],
    ['--format tikz', `$\\langle$1$\\rangle$\${}_0$,\${}_2$`],
  ])('a diagram with %s shows a Byzantine process’s signature chain as %s', async (flags, text) => {
    const execution = '111 p2*2=[{signer:2,value:{signer:0,value:1}}]';
    expect((await run('dolev-strong', execution, `${SIGNED} ${flags}`)).stdout).toContain(text);
  });

  test('an algorithm that signs nothing gets a hint on how to sign a message', async () => {
    const { stderr } = await refute('phase-king', '--signatures');
    expect(stderr).toMatch(/algorithm.unsigned.*\{ signer: p, value \}/s);
  });

  test('a counterexample suggests a forgotten --signatures or --problem broadcast', async () => {
    const notesOf = async (algorithm: string, flags: string, n: number) =>
      String((await data(algorithm, flags, `-n ${n} -f 1`)).notes);
    expect(await notesOf('dolev-strong', '--validity sender', 3)).toContain('use --signatures');
    expect(await notesOf('oral-messages', '', 4)).toContain('use --problem broadcast');
    expect(await notesOf('phase-king', '', 4)).not.toContain(' use --');
  });
});
