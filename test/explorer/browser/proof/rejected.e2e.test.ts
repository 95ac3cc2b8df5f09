import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedChromium } from '../chromium.js';

const chromium = sharedChromium({ reusesTabs: true });

const PHONE = { width: 375, height: 667 };

/** Each kind of rejected file, with its verdict, its reason, and the words for its diagrams. */
const REJECTED = {
  'a wrong witness': [
    'n=4 f=1\n0000\n~p3 0000 p0@1-p3',
    'Rejected at line 4: link 1 is invalid.',
    /^p3 can distinguish/,
    /^p0’s round-1 message to p3 is lost/,
  ],
  'a link without a witness': [
    'n=4 f=1\n0000\n~ 0000 p0@1',
    'Rejected at line 4: link 1 is invalid.',
    /^p0 is faulty/,
    /p1–p3 notice it in round 1\.$/,
  ],
  'a faulty witness': [
    'n=3 f=1\n000\n~p0 000 p0@1-p2',
    'Rejected at line 4: link 1 is invalid.',
    /^The witness p0 is faulty/,
    /^p0’s round-1 message to p2 is lost/,
  ],
  'too many crashes': [
    'n=3 f=1\n000\n~ 000 p0@1-p2\n~ 000 p0@1\n~ 000 p0@1 p1@1:p2',
    'Rejected at line 6: the chain has an invalid execution (links 1 and 2 are valid).',
    /2 processes crash/,
    /^The last valid link\. p0’s round-1 message to p1 is lost/,
  ],
  'an invalid second execution': [
    'n=3 f=1\n000\n~ 000 p0@1 p1@1',
    'Rejected at line 4: the chain has an invalid execution.',
    /2 processes crash/,
    /^The last valid execution\./,
  ],
  'a false ≈': [
    'n=3 f=1 rounds=2\n000\n≈ 111',
    'Rejected at line 4: the sketch has an invalid step.',
    /^No chain connects 000 to 111/,
    /^p0 has input 1/,
  ],
  'a false statement with variables': [
    'n=3 f=1\nα_j^i ~ α_{j+1}^i\n\nα^i ~ α^{i+1}',
    'Rejected at line 5: a statement is false.',
    /i ?= ?0/,
    /^p0 has input 1/,
  ],
} as const;

/** The lines below the heading, and whether each is a line of its own on the first screen. */
function verdictLines() {
  const end = document.querySelector('.bar')!.getBoundingClientRect().top;
  let above = 0;
  return [...document.querySelectorAll('.gist, .reason > *')].map((line) => {
    const { top, bottom, right } = line.getBoundingClientRect();
    const isInView = top >= above && bottom <= end && right <= innerWidth;
    above = bottom;
    return { text: line.textContent ?? '', isInView };
  });
}

test.each(Object.entries(REJECTED))(
  'the first screen of a phone starts with the rejection of %s',
  async (_, [chain, verdict, reason, step]) => {
    // If statements give no chain, the command also prints the error and fails.
    const { stdout } = await sameview('explore -', { stdin: `sameview/chain 1\n${chain}\n` });
    const visit = await chromium.open(chromium.save(stdout), { viewport: PHONE });
    const lines = await visit.page.evaluate(verdictLines);
    expect(lines[0]?.text).toBe(verdict);
    expect(lines[1]?.text).toMatch(reason);
    expect(lines.at(-1)?.text).toMatch(step);
    expect(lines.filter((line) => !line.isInView)).toEqual([]);
  },
);

test.each(['a wrong witness', 'too many crashes'] as const)(
  'the reason and the hint for %s each get their own line',
  async (kind) => {
    const [chain, verdict, reason, step] = REJECTED[kind];
    const excerpt = kind === 'too many crashes' ? [/6 │ ~ 000 p0@1 p1@1:p2\n/] : [];
    const visit = await chromium.explore('-', { stdin: `sameview/chain 1\n${chain}\n` });
    expect(await visit.page.evaluate(verdictLines)).toEqual(
      [verdict, reason, ...excerpt, /^Hint: /, step].map((words) => ({
        text: typeof words === 'string' ? words : expect.stringMatching(words),
        isInView: true,
      })),
    );
  },
);

test.each<readonly [string, string]>([
  ...Object.entries(REJECTED).map(([kind, [chain]]) => [kind, chain] as const),
  ['a false instance on a path', 'n=3 f=1\n000\nfor 0 ≤ i < n\n  ~ α^{i+1}'],
])('the header has the verdict and the error that check prints for %s', async (_, chain) => {
  const stdin = `sameview/chain 1\n${chain}\n`;
  const page = await sameview('explore -', { stdin });
  const visit = await chromium.open(chromium.save(page.stdout));
  const lines = (await sameview('check -', { stdin })).stdout.trim().split('\n');
  const shown = await visit.page.locator('.top .verdict p').allTextContents();
  expect(shown.slice(0, 2)).toEqual([lines.at(-1), lines[0]]);
});

test('a witness that does not exist is drawn as written, in the link and in its row', async () => {
  const stdin = 'sameview/chain 1\nn=3 f=1\n000\n~p1 000 p0@1-p2\n~p3 000 p0@1\n';
  const visit = await chromium.explore('-', { stdin });
  expect(await visit.text('.relation')).toBe('≁p3');
  expect(await visit.text('.executions')).not.toContain('seen by');
  await visit.page.locator('.levels button').first().click();
  expect(await visit.page.locator('.lines strong').allTextContents()).toEqual(['~p1', '≁p3']);
});

test('a single execution gets no witness, no comparison and no check of its links', async () => {
  const visit = await chromium.explore('-', { stdin: 'sameview/chain 1\nn=3 f=1\n000\n' });
  expect(await visit.text('.below')).not.toMatch(/seen by|same view/);
  expect(await visit.text('.map')).not.toContain('~');
  expect(await visit.count('.check')).toBe(0);
  expect((await visit.savedPicture('SVG')).text).not.toContain(' and after');
});
