import { expect, test } from 'vitest';
import { sideOf } from '../../../../tools/site/diff-block.js';
import { sameview } from '../../../app/cli/sameview.js';
import { FILE, PAGES, sectionsOf } from '../../../docs/explanations.js';
import { sharedChromium, type Visit } from '../chromium.js';

const chromium = sharedChromium({ reusesTabs: true });

const PHONE = { viewport: { width: 375, height: 667 } };
const HEADER = 'sameview/chain 1\nn=3 f=1 rounds=1\n\n';

/** The faulty chain with which `sameview explain` illustrates each code. */
const EXAMPLES = PAGES.flatMap(sectionsOf).flatMap(({ code, text }) =>
  [...text.matchAll(FILE)]
    .filter(([, kind, name]) => kind === 'diff' && name?.endsWith('.chain'))
    .map(([, , , diff = '']) => [code, sideOf(diff, '-')] as const),
);

async function visitPageOf(stdin: string, options: object = PHONE): Promise<Visit> {
  const { stdout } = await sameview('explore -', { stdin });
  const visit = await chromium.visit(chromium.save(stdout), options);
  await visit.page.locator('.gist:not(:empty)').waitFor();
  return visit;
}

/** The text of the elements that match, and that start on the first screen. */
function firstScreen({ page }: Visit, selector: string): Promise<string> {
  return page.locator(selector).evaluateAll((elements) =>
    elements
      .filter((element) => {
        const { top, width } = element.getBoundingClientRect();
        return width > 0 && top >= 0 && top < innerHeight - 80;
      })
      .map(({ textContent }) => textContent)
      .join(' '),
  );
}

test('the examples cover the codes of links, executions and claims', () => {
  expect(EXAMPLES.length).toBeGreaterThan(30);
});

test.each<readonly [string, string]>([
  ...EXAMPLES,
  ['a witness that does not exist', `${HEADER}000\n~p3 000 p0@1-p2\n`],
  ['an empty file', ''],
])('for %s, the page and its editor have the verdict of check', async (_, chain) => {
  const visit = await visitPageOf(chain);
  const { stdout } = await sameview('check - --json', { stdin: chain });
  const { verdict, shortfalls = [] } = JSON.parse(stdout);

  const shown = await firstScreen(visit, '.gist .fault, .verdict strong');
  expect(/\w+/.exec(shown)?.[0].toLowerCase()).toBe(verdict);
  expect(await firstScreen(visit, '[href="#edit"]')).toBe('Edit');

  await visit.click('Edit', 'link');
  const status = await visit.page.locator('.answer .verdict').textContent();
  const words = shortfalls.join() === 'ends' ? [verdict, 'valid so far'] : [verdict];
  expect(words).toContain(status?.toLowerCase());
});

test('the page for a syntax error opens the editor at that error', async () => {
  const visit = await visitPageOf(`${HEADER}000\n~p1 000 p0@@1\n`);
  expect(await visit.text('main')).toMatch(/Invalid at line 5.*~p1 000 p0@@1/);
  expect(await visit.violations()).toEqual([]);
  await visit.click('Edit', 'link');
  await visit.page.locator('.remarks').getByText('round number').waitFor();
});

test('the editor survives a witness that does not exist', async () => {
  const visit = await visitPageOf(`${HEADER}000\n~p3 000 p0@1-p2\n`);
  await visit.click('Edit', 'link');
  await visit.page.locator('.remarks').getByText('p3').waitFor();
});

test('an unfinished chain opens with the hint of check', async () => {
  const visit = await visitPageOf(`${HEADER}000\n~p1 000 p0@1-p2\n`);
  expect(await firstScreen(visit, '.verdict p')).toMatch(/^unfinished: .*Continue from .* line 5/);
});

test('the URL names what is shown, after Back and after a return from the editor', async () => {
  const visit = await chromium.visit(await chromium.write('explore -n 3 -f 1'));
  const { page } = visit;
  const start = await visit.title();
  await page
    .locator('main')
    .getByRole('button', { name: /≈|Open/ })
    .first()
    .click();
  expect(await visit.title()).not.toBe(start);
  await page.goBack();
  await expect.poll(() => visit.title()).toBe(start);

  await visit.press('ArrowRight', 'ArrowRight');
  await page.waitForURL(/#stop=/);
  const [title, url] = [await visit.title(), page.url()];
  await visit.click('Edit', 'link');
  await visit.click('Explore');
  await page.waitForURL(url);
  expect(await visit.title()).toBe(title);
});
