import { expect, test } from 'vitest';
import { shellHost } from '../../../src/app/cli/node-host.js';
import { respond } from '../../../src/app/program/respond.js';
import { sameview } from '../../app/cli/sameview.js';
import { testIo } from '../../io.js';

const draw = (line: string, stdin: string | AsyncIterable<Uint8Array> = '') =>
  sameview(`draw ${line}`, { stdin });

async function factsOf(line: string, stdin: string) {
  const host = await shellHost(testIo({ stdin }));
  const { answer, result } = await respond(`draw ${line}`.split(' '), host);
  return result!(answer);
}

/** The textbook's proof for n=12, which has 276 links and too many processes for a plan. */
const STATEMENT = `sameview/chain 1
n=12 f=1
α^i = α_0^i ~ α_1^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}
`;

test('a finished proof without a plan gets its outline, and a way to see the table', async () => {
  const { stdout, stderr } = await draw('-', STATEMENT);
  expect(stdout).toMatch(/^α\^0 ≈ α\^12 +276 links\n/);
  expect(stdout).toBe((await draw('- --outline', STATEMENT)).stdout);
  expect(stderr).toMatch(/only its outline.*add --strip 0\.\.276\n$/);
});

test('the note does not suggest a table that has too many messages', async () => {
  expect((await draw('- -n 35', STATEMENT)).stderr).toMatch(/2,415 links.*draw parts with/);
});

test('a scenario records the same facts for the outline as for the table', async () => {
  const facts = await factsOf('-', STATEMENT);
  expect(facts).toHaveProperty('executions.length', 277);
  expect(facts).toEqual(await factsOf('- --strip 0..276', STATEMENT));
});

test('a proof with blanks keeps its table, because an outline has none', async () => {
  const { exit, stderr } = await draw('- --blank-witnesses', STATEMENT);
  expect(exit).toBe(0);
  expect(stderr).toContain('this question shows every execution');
});

test('an outline follows the author’s order of processes, and not the textbook’s', async () => {
  const saved = (await sameview('generate -n 11 -f 1')).stdout.replace(/ *#.*/g, '');
  const mirrored = saved
    .replace(/\b[01]{11}\b/g, (inputs) => [...inputs].reverse().join(''))
    .replace(/p(\d+)/g, (_, process) => `p${10 - Number(process)}`);
  const { stdout } = await draw('-', mirrored);
  expect(stdout).toContain('silence p10 from round 1');
  expect(stdout).not.toMatch(/silence p0|α\^1 /);
});

test('an outline does not use a textbook name that the author has redefined', async () => {
  const saved = (await sameview('generate -n 11 -f 1')).stdout.replace(/ *#.*/g, '');
  const { stdout } = await draw('-', saved.replace(/^n=.*\n/m, '$&α^i := 0^i 1^{n-i}\n'));
  expect(stdout).toMatch(/^change the inputs +231 links/);
  expect(stdout).not.toContain('α');
});

/** A textbook chain that has a plan, but more executions than a table. */
const SIZE = '-n 7 -f 3';
const SAVED = (await sameview(`generate ${SIZE}`)).stdout;

test('a saved chain that is too long for a table has the plan of the generated chain', async () => {
  const rowsOf = ({ stdout }: { stdout: string }) => stdout.slice(stdout.indexOf('Step 1.'));
  const generated = rowsOf(await draw(SIZE));
  expect(generated).toContain('Contradiction');
  expect(rowsOf(await draw('-', SAVED))).toBe(generated);
  expect((await draw('- --no-marks', SAVED)).stderr).toContain('more than 5000 executions');
});

test('a long proof with another witness does not get the generated chain’s plan', async () => {
  const { exit, stderr } = await draw('-', SAVED.replace(/^~p1 /m, '~p2 '));
  expect(exit).toBe(0);
  expect(stderr).toContain('only its outline');
});

test('a long chain’s wrong link and ends are drawn, although its table is not', async () => {
  const wrong = SAVED.replace(/~p\d(.*\s*)$/, '~p6$1');
  expect((await draw('-', wrong)).stderr).toMatch(/shows only link \d{4} and/);
  expect((await draw('- --ends', wrong)).stderr).toMatch(/link \d{4} is invalid/);
  expect((await draw('- --ends', SAVED)).stdout).toMatch(/α\^0.*α\^7.*no algorithm/is);
});

/** A chain of large executions that never ends, so a command must stop reading to finish. */
async function* endless(firstLink = '~p1'): AsyncGenerator<Uint8Array> {
  yield Buffer.from(`sameview/chain 1\nn=50 f=19 rounds=1\n0^{50}\n${firstLink} 0^{50} p0@1-p2\n`);
  for (;;) {
    yield Buffer.from('~p1 0^{50}\n~p1 0^{50} p0@1-p2\n'.repeat(100));
  }
}

test.each([
  ['', '~p1', /cannot summarise a chain of more than 5,000 executions.*--ends/s],
  ['', '~p2', /link 1 is invalid; draw it with --link 1/],
  ['--no-marks', '~p1', /cannot draw more than 5000 executions/],
])(
  'with "%s", a file that is too long is rejected before its end (%#)',
  async (options, link, error) => {
    const { exit, stderr } = await draw(`- ${options}`, endless(link));
    expect(exit).toBe(3);
    expect(stderr).toMatch(error);
  },
);

test.each(['--link 5500', '--at 5500', '--strip 5500..5502', '--strip 0..5500 --ends'])(
  '%s is not refused for the executions that it leaves out',
  async (options) => {
    expect((await draw(`- ${options}`, endless())).exit).toBe(0);
  },
);
