import fc from 'fast-check';
import { expect, test } from 'vitest';
import { judgeChain } from '../../../../src/proof/check/library.js';
import { bytesOf } from '../../../../src/support/input/bytes.js';
import { sameview } from '../../../app/cli/sameview.js';
import { draws, law, slowTest } from '../../../law.js';
import { knownSpelling, spelled } from '../../../spellings.js';

const HEADER = 'sameview/chain 1\nn=4 f=2 rounds=1\n\n';
const LINKS = ['1000 p0@1', '~p2 1000 p0@1:p1', '~p1 1000 p0@1:p1,p2 p3@1-', '~p1 1000 p0@1-p3'];
const CHAIN = `${HEADER}${LINKS.join('\n')}\n`;

/** The verdict or the faults, without their positions. */
async function judged(text: string, chunkSize: number): Promise<unknown> {
  const chunks = text.match(new RegExp(`.{1,${chunkSize}}`, 'gs'))!.map(bytesOf);
  const result = await judgeChain(chunks, {}, true);
  return result.kind === 'accepted' ? result : result.faults.map((it) => ({ ...it, at: 0 }));
}

law([knownSpelling, fc.nat(3), fc.nat(3), fc.integer({ min: 1, max: 400 })], {
  numRuns: draws(400),
})(
  'a chain pasted with markup gets the same verdict as in plain notation, for any witness',
  async (spelling, line, witness, chunkSize) => {
    const links = LINKS.with(line, LINKS[line]!.replace(/~p\d/, `~p${witness}`));
    const plain = `${HEADER}${links.join('\n')}\n`;
    const text = spelled(plain, spelling);
    expect(await judged(text, chunkSize), text).toEqual(await judged(plain, 1000));
  },
);

law([knownSpelling], { numRuns: draws(100) })(
  '--strict accepts only plain notation, without markup',
  async (spelling) => {
    const stdin = spelled(CHAIN, spelling);
    const { exit } = await sameview('check - --strict --claim similar', { stdin });
    expect(exit === 0, stdin).toBe(stdin === CHAIN);
  },
);

test.each([
  '\\not\\sim_{p_2} 1000 p0@1:p1',
  '\\simeq_{p_2} 1000 p0@1:p1',
  '\\sim_{q} 1000 p0@1:p1',
  '| 1000 p0@1:p1 | p2 |',
  '| 1111 | ~p2 1000 p0@1:p1 |',
  '| and so on |',
  '1. 1000 p0@1:p1',
  '-p2 1000 p0@1:p1',
  '\np3@1',
  '# remark\np3@1',
])('%j is a syntax error, not a link', async (line) => {
  const { exit, stdout } = await sameview('check -', { stdin: `${HEADER}1000 p0@1\n${line}\n` });
  expect([exit, stdout]).toEqual([2, expect.stringContaining('format.syntax')]);
});

test('a table’s header may contain words that spell a sign elsewhere', async () => {
  const stdin = `${HEADER}| no | approx | execution |\n|---|---|---|\n| 0 | | 0000 |\n`;
  expect((await sameview('check - --claim similar', { stdin })).exit).toBe(0);
});

slowTest.each([
  ['1. ~p3 1111', '5:5: link.', 'a list marker was skipped'],
  ['| p3 | 1111 |', '5:3: link.', 'a Markdown table was read'],
  ['\\sim_{p_2} 1000 p_0@X', '5:21: format.syntax', 'LaTeX was read'],
  ['~p2 1000\n   p0@7', '6:7: execution.', 'a wrapped line was joined'],
  ['~p2\n1000\n p0@1:p1 x', '7:10: format.syntax', 'a wrapped line was joined'],
])(
  'an error in the line %j, which has markup, is reported at its original position %s',
  async (line, place, note) => {
    const { stdout, stderr } = await sameview('check -', {
      stdin: `${HEADER}1000 p0@1\n${line}\n`,
    });
    expect(stdout).toContain(`<stdin>:${place}`);
    expect(stderr).toContain(note);
  },
);
