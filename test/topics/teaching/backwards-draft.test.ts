import { expect, test } from 'vitest';
import { graded } from './graded.js';

async function gradeDraft(lines: readonly string[], options = '', part: object = {}) {
  const parts = [{ name: 'bound', points: 10, model: { n: 4, f: 1, rounds: 1 }, ...part }];
  const files = {
    'hw.json': JSON.stringify({ format: 'sameview/assignment', version: 1, title: 'T', parts }),
    'in/ada/bound.chain': `sameview/chain 1\nn=4 f=1\n${lines.join('\n')}\n`,
  };
  const { totals, text } = await graded(files, `grade hw.json in --feedback out ${options}`.trim());
  return { points: totals[0], feedback: text('out/ada.md').replaceAll('\\', '') };
}

const SILENCING = ['1111', '~p1 1111 p3@1-p0', '~p0 1111 p3@1-p0,p1'];
const BLAMES_START = /starts at|beginnt nicht|α\^4/;

test.each([
  ['en', 'the chain from all 1'],
  ['de', 'Die Kette endet nicht wie verlangt – the chain from all 1'],
])(
  'a draft from all 1 hears where it stops and where it must go, in %s',
  async (language, lead) => {
    const { points, feedback } = await gradeDraft(SILENCING, `--language ${language}`);
    expect(points).toBe(0);
    expect(feedback).toContain(`${lead} stops at 1111 p3@1:p2, but it must reach α^0 = 0000`);
    expect(feedback).not.toMatch(BLAMES_START);
  },
);

test.each([
  ['comes back to its start', [...SILENCING.slice(0, 2), '~p1 1111'], /does not reach α\^0/],
  ['has a false link', SILENCING.with(1, '~p0 1111 p3@1-p0'), /p0 can distinguish.*stops at/s],
  ['has a gap', ['1111', '≈ 1110'], /is a gap.*stops at 1110/s],
  ['uses a definition', ['E := 1111', 'E ~ E p3@1-p0'], /stops at .* without failures\n\n/],
])('a draft from all 1 that %s is not blamed for its start', async (_name, lines, message) => {
  const { feedback } = await gradeDraft(lines);
  expect(feedback).toMatch(message);
  expect(feedback).not.toMatch(BLAMES_START);
});

test('a draft from all 1 earns the same partial credit as its mirror image', async () => {
  const mirrored = SILENCING.map((line) => line.replace('1111', '0000'));
  const backwards = await gradeDraft(SILENCING, '', { partial: true });
  const forwards = await gradeDraft(mirrored, '', { partial: true });
  expect(backwards.points).toBe(forwards.points);
  expect(backwards.feedback).not.toMatch(BLAMES_START);
});

test('a draft that starts at neither end is still blamed for its start', async () => {
  expect((await gradeDraft(['1100', '~p1 1100 p3@1-p0'])).feedback).toContain(
    'the chain starts at',
  );
});
