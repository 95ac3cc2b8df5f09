import { describe, expect, test } from 'vitest';
import { diagnose } from '../../src/app/language-server/diagnose.js';
import { sameview } from '../app/cli/sameview.js';

const chain = (...lines: readonly string[]): string =>
  ['sameview/chain 1', 'n=3 f=1', ...lines, ''].join('\n');

async function check(stdin: string, options = ''): Promise<string> {
  return (await sameview(`check - --hints few${options}`, { stdin })).stdout;
}

async function listedLines(stdin: string): Promise<readonly number[]> {
  const headings = (await check(stdin)).matchAll(/^\S+:(\d+):\d+: /gm);
  return [...headings].map(([, line]) => Number(line));
}

const PLAIN = chain('000', '~ 000 p0@@1', '~ 000', 'and so on', '~ 100 p0@');
const STATEMENTS = chain('A_i := α^i p0@@1', 'A_i ~ α^i', 'α^i ~ ~ α^i', 'B_i := A_i');

describe('the unreadable lines after a syntax error', () => {
  test('are listed for a plain chain', async () => {
    expect(await listedLines(PLAIN)).toEqual([4, 6, 7]);
  });

  test('include each link that lacks its sign', async () => {
    expect(await listedLines(chain('000', '~ 0?0', '~ 000', '100', '110'))).toEqual([4, 6, 7]);
  });

  test('do not include the uses of a name whose definition is unreadable', async () => {
    expect(await listedLines(STATEMENTS)).toEqual([3, 5]);
  });

  test.each([
    ['an unreadable first execution', ['0?0', '~ 000']],
    ['prose above the first execution', ['we start here', '000', '~ 000']],
  ])('do not include the line after %s', async (_, lines) => {
    expect(await listedLines(chain(...lines))).toEqual([3]);
  });

  test('are at most ten', async () => {
    expect(await listedLines(chain('000', ...Array(30).fill('~ 0?0')))).toHaveLength(11);
  });

  test('are not in JSON', async () => {
    const { diagnostics } = JSON.parse(await check(PLAIN, ' --json'));
    expect(diagnostics).toHaveLength(1);
    expect(diagnostics[0]).not.toHaveProperty('others');
  });

  test.each(['github', 'sarif', 'junit'])('are in the report for %s', async (reporter) => {
    expect(await check(PLAIN, ` --reporter ${reporter}`)).toContain('and so on');
  });

  test.each([
    [PLAIN, [4, 6, 7]],
    [STATEMENTS, [3, 5]],
  ])('are each marked once in an editor (%#)', async (text, lines) => {
    const findings = await diagnose(text, 'chain', new AbortController().signal);
    expect(findings.map(({ at }) => at?.line)).toEqual(lines);
  });
});

test('the hint for words around a link keeps the link', async () => {
  const output = await check(chain('α^0 ~ α_1^0', 'Now nobody hears p_0 so α_2^0 ~ β_2^0'));
  expect(output).toContain('keep the notation');
  expect(output).not.toContain('delete');
});
