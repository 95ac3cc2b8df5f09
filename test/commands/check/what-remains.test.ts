import { describe, expect, test } from 'vitest';
import { check } from '../../../src/index.js';
import { editedLines } from '../../../src/support/input/fix.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

const SILENCED = 'n=3 f=1\n000\n~ 000 p0@1-p2\n~ 000 p0@1\n';
const WRONG_LINK = 'n=4 f=2\n0000\n~ 0000 p0@2-p3\n~ 1111 p3@1\n~ 1111\n';

describe('the open goals', () => {
  test.each([
    ['check -', 1],
    ['check - --claim bound', 1],
    ['verify -', 1],
  ])('%s shows them without the next line, and exits with %i', async (command, code) => {
    const { exit, stdout } = await sameview(command, { stdin: SILENCED });
    expect(exit).toBe(code);
    expect(stdout).toContain('Continue from 000 p0@1 on line 4.');
    expect(stdout).toContain('the inputs of p0, p1, p2.');
    expect(stdout).toContain(
      "next: change p0's input, which is safe because no other process hears from p0 now",
    );
    expect(stdout).not.toContain('100 p0@1');
  });

  test('are the same value in JSON and in the library', async () => {
    const { stdout } = await sameview('check - --json', { stdin: SILENCED });
    const { next } = await check(SILENCED);
    expect(JSON.parse(stdout).next).toEqual(next);
    expect(next?.goals).toEqual([{ kind: 'change-input', process: 0, reason: 'nobody-hears' }]);
    expect(next?.fix).toBeUndefined();
  });

  slowTest('replace the remarks on other problems and claims, but not the hint', async () => {
    const { stdout: proof } = await sameview('generate -n 3 -f 1');
    const lines = proof.trimEnd().split('\n');
    const remark = /--problem|--claim|validity/;

    for (let end = lines.findIndex((line) => line.startsWith('~')); end < lines.length; end++) {
      const stdin = lines.slice(0, end).join('\n');
      const checked = await sameview('check -', { stdin });
      const [stdout = '', hint] = checked.stdout.split(/(?= {2}hint: to )/);
      expect(stdout).toContain('Open goals');

      const hasAllOnes = /^\S+ 111 /.test(lines[end - 1] ?? '');
      const remarks = stdout.split('\n').filter((line) => remark.test(line));
      const isProof = expect.stringContaining('proves the bound under standard validity');
      expect(remarks).toEqual(hasAllOnes ? [isProof] : []);
      expect(hint).toContain(hasAllOnes ? '--problem consensus' : '--claim similar');
    }

    const stdin = lines.slice(0, -1).join('\n');
    const { stdout } = await sameview('check - --claim bound', { stdin });
    expect(stdout).toMatch(/proves the bound under standard validity.*Open goals/s);
    expect((await sameview('check - --hints few', { stdin })).stdout).toMatch(remark);
    expect((await sameview('check - --json', { stdin })).stdout).toContain('standard validity');
  });

  test('are cut down to the innermost ones', async () => {
    const { stdout: proof } = await sameview('generate -n 5 -f 3');
    const lines = proof.split('\n');
    const deepest = lines.findIndex((line) => line.split('@').length > 3);
    const { stdout } = await sameview('check -', { stdin: lines.slice(0, deepest + 1).join('\n') });
    expect(stdout).toContain('Open goals (the innermost 5 of 7):');
    expect(stdout).toContain('has no round left to tell anyone');
    expect(stdout).not.toContain("change p0's input");
  });

  test.each([
    ['--hints few', SILENCED, 'no effect with --hints few'],
    ['--claim similar', SILENCED, 'leave out --claim similar'],
    ['--to 010', SILENCED, 'does not reach the execution of --to'],
    ['', 'n=3 f=1 rounds=2\n000\n', 'no chain can prove the bound'],
    ['', 'n=3 f=1 failures=send-omission\n000\n', 'not for failures=send-omission'],
    ['', 'n=3 f=1\n010\n', 'starts with all inputs 0'],
    ['', 'n=3 f=1\n000 p0@1\n', 'add 000 above line 2'],
    ['', 'n=3 f=1\n000 ≈ 100\n', 'a chain with gaps'],
    ['--require-witnesses', 'n=3 f=1\n000 ~ 000 p0@1-p2\n', 'fix that first'],
    ['', 'n=3 f=1\nα^i ~ α_1^i\n', 'a single chain'],
  ])('are left out for check --next %s on %j, because of "%s"', async (options, stdin, reason) => {
    const { stdout, stderr } = await sameview(`check - --json --next ${options}`.trim(), { stdin });
    expect(JSON.parse(stdout)).toHaveProperty('model');
    expect(JSON.parse(stdout)).not.toHaveProperty('next');
    expect(stderr.replace(/\s+/g, ' ')).toMatch(new RegExp(`note: --next .*${reason}`));
  });

  test.each([
    ['', 'n=4 f=1\nα^i ~ α^{i+1}\n', 'line 2 has variables'],
    ['-n 3..4', 'n=3 f=1\nα^0 ~p1 α_1^0\n', 'does not fit n=4'],
  ])('come without a line that would do harm, for check --next %s', async (options, stdin, why) => {
    const { stdout, stderr } = await sameview(`check - --json --next ${options}`.trim(), { stdin });
    expect(stdout).not.toContain('"fix"');
    expect(stderr.replace(/\s+/g, ' ')).toContain(why);
  });

  test('lead a chain from all 1 to all 0, and mark it as reversed in JSON', async () => {
    const stdin = 'n=3 f=1\n111\n';
    const { stdout } = await sameview('check -', { stdin });
    expect(stdout).toContain('Open goals');
    expect(stdout).not.toContain('reverse');
    const json = await sameview('check - --json', { stdin });
    expect(JSON.parse(json.stdout).next.isReversed).toBe(true);
  });

  test('are left out for a chain in quotes', async () => {
    const { exit, stdout } = await sameview(['check', '000 ~ 000 p0@1-p2', '-f', '1']);
    expect(exit).toBe(0);
    expect(stdout).not.toContain('Open goals');
  });

  test('follow an invalid link only on request', async () => {
    expect((await check(WRONG_LINK)).next).toBeUndefined();
  });
});

describe('the next line', () => {
  test.each([
    ['without witnesses', SILENCED, '~ 100 p0@1'],
    ['with witnesses', 'n=3 f=1\n000\n  ~p1 000 p0@1-p2 # first\n', '  ~p2 000 p0@1'],
    ['from all 1', 'n=3 f=1\n111\n~ 111 p0@1-p2\n~ 111 p0@1\n', '~ 011 p0@1'],
    ['numbered from p1', 'n=3 f=1 first=1\n000\n~p2 000 p1@1-p3\n', '~p3 000 p1@1'],
    ['with the lowest receiver first', 'n=4 f=1\n0000\n~ 0000 p0@1-p1\n', '~ 0000 p0@1-p1,p2'],
    [
      'with the receivers that are reached',
      'n=5 f=1\n00000\n~ 00000 p0@1:p1,p2,p3\n',
      '~ 00000 p0@1:p1,p2',
    ],
    ['in textbook names', 'n=3 f=1\nalpha^0\n~ alpha_1^0\n~ alpha_2^0\n', '~ beta_2^0'],
    ['in defined names', 'n=3 f=1\nA = 000 p0@1-p2\nB = 000 p0@1\n000\n~ A\n', '~ B'],
    ['after another spelling', 'n=3 f=1\n000\n~ α_1^0\n= 000 p0@1-p2\n', '~ α_2^0'],
    ['after several links on one line', 'n=3 f=1\n000 ~ 000 p0@1-p2', '~ 000 p0@1'],
    [
      'with the highest process first',
      'n=3 f=1\n000\n~ 000 p2@1-p1\n~ 000 p2@1\n~ 001 p2@1\n~ 001 p2@1-p1\n~ 001\n',
      '~ 001 p1@1-p2',
    ],
  ])('continues a chain %s', async (_, text, line) => {
    expect(await continued(text)).toBe(`${text.trimEnd()}\n${line}`);
  });

  test('is inserted before an invalid link, and the later lines stay', async () => {
    const lines = WRONG_LINK.trimEnd().split('\n');
    expect(await continued(WRONG_LINK)).toBe(lines.toSpliced(3, 0, '~ 0000 p0@2-p2,p3').join('\n'));
  });

  test('is inserted within a line that has the invalid link', async () => {
    expect(await continued('n=4 f=2\n0000 ~ 0000 p0@2-p3 ~ 1111 p3@1')).toBe(
      'n=4 f=2\n0000 ~ 0000 p0@2-p3 ~ 0000 p0@2-p2,p3 ~ 1111 p3@1',
    );
  });

  test('gives way to the fix for an invalid link', async () => {
    const { diagnostics, next } = await check('n=3 f=1\n000\n~p2 000 p0@1-p2\n', { next: true });
    expect(diagnostics[0]?.fix).toBeDefined();
    expect(next).toBeUndefined();
  });

  test("keeps the file's line endings", async () => {
    const { next } = await check(SILENCED.replaceAll('\n', '\r\n'), { next: true });
    expect(next?.fix?.edits).toEqual([{ line: 4, column: 11, length: 0, text: '\r\n~ 100 p0@1' }]);
  });

  test('is printed as a fix', async () => {
    const { stdout } = await sameview('check - --next', { stdin: SILENCED });
    expect(stdout).toContain('5 + ~ 100 p0@1');
  });
});

describe('advice on a wrong line', () => {
  const TWO_INPUTS =
    'n=3 f=1\nα^0 ~ α_1^0 ~ α_2^0 ~ β_2^0 ~ β_1^0 ~ α^1\n~ α_1^1 ~ α_2^1 ~ β_2^1\n';
  const PROOF = `${TWO_INPUTS}~ β_1^1 ~ α^2 ~ α_1^2 ~ α_2^2 ~ β_2^2 ~ β_1^2\n~ 111`;

  test.each([
    ['\n~ 110 p1@1 p2@1\n~ 111\n', '\n# ~ 110 p1@1 p2@1\n# ~ 111\n'],
    ['\n~ 110 p2@2\n', '\n# ~ 110 p2@2\n'],
    ['\n= α^3\n~ 111 p1@1\n', '\n= α^3\n# ~ 111 p1@1\n'],
    [' ~ 111 p1@1 ~ 000', ' # ~ 111 p1@1 ~ 000'],
  ])('turns %j after a whole proof into comments', async (surplus, comments) => {
    const text = PROOF + surplus;
    const [error] = (await check(text)).diagnostics;
    expect(error?.hint).toContain('the proof is already complete at line 5');
    expect(editedLines(text.split('\n'), error?.fix?.edits ?? []).join('\n')).toBe(
      PROOF + comments,
    );
  });

  test('does not insert links that pass the end of the proof', async () => {
    const text = PROOF.replace(/111$/, '111 p1@1');
    const [error] = (await check(text)).diagnostics;
    expect(error?.code).toMatch(/^(link|claim)\./);
    expect(error?.hint).not.toContain('leave out');
  });

  test('offers no line that would lead to an execution outside the model', async () => {
    const stdin = `${TWO_INPUTS}~ 110 p1@3:p7\n`;
    const { stderr } = await sameview('check - --next', { stdin });
    expect(stderr).toContain('cannot continue a chain with this error');
  });

  test('says that ≈ leaves a sketch, and gives way to the next line', async () => {
    const text = `${TWO_INPUTS}~ β_1^1\n~ β_0^1\n~ β_1^1\n~ β_2^1\n~ α^2\n`;
    expect((await check(text)).diagnostics[0]?.hint).toMatch(
      /≈ instead of ~.*not a finished proof/,
    );
    const { diagnostics, next } = await check(text, { next: true });
    expect(diagnostics[0]?.fix).toBeUndefined();
    expect(next?.fix).toBeDefined();
  });

  test('says what to add above a start with a crash', async () => {
    const stdin = 'n=3 f=1\n000 p0@1\n~ 100 p0@1\n';
    const { stderr } = await sameview('check - --next', { stdin });
    expect(stderr).toContain('starts without failures, so add 000 above line 2');
  });
});

async function continued(text: string): Promise<string> {
  const { next } = await check(text, { next: true });
  return editedLines(text.split('\n'), next?.fix?.edits ?? [])
    .join('\n')
    .trimEnd();
}
