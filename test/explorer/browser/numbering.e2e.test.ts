import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { searchInTestProcess } from '../../topics/algorithms/isolation/in-test-process.js';
import { sharedChromium, type Visit } from './chromium.js';

searchInTestProcess();

const chromium = sharedChromium();

const HEADER = 'sameview/chain 1\nn=3 f=1 rounds=1';
const BYZANTINE = '-n 3 -f 1 --failures byzantine';

/** A command line and its input, both numbered from 0, and a URL fragment. */
const PAGES: readonly (readonly [line: string, hash: string, stdin?: string])[] = [
  ['explore -n 4 -f 2', 'link=7&process=p0'],
  ['explore -n 4 -f 2', 'level=0.0.1'],
  ['explore -n 3 -f 1', 'edit'],
  ['explore -n 3 -f 1 --problem broadcast', 'link=2'],
  ['explore -', '', `${HEADER}\n000 p0@1-p2\n~p1 100 p0@1-p2\n`],
  ['explore -', '', `${HEADER}\n000\n≈ 100 p0@1\n`],
  ['explore proofs/shorter.proof -n 3 -f 1', 'link=2'],
  [`explore ${BYZANTINE}`, ''],
  ['explore -', '', (await sameview(`generate ${BYZANTINE}`)).stdout],
  ["explore --algorithm floodset -n 3 -f 1 -r 1 --run '011 p0@1:p1'", ''],
  [`explore --algorithm eig-majority ${BYZANTINE}`, ''],
  ['refute floodset -n 3 -f 1 -r 1 --format html', 'run=011+p0@1:p1&round=1'],
  ['refute floodset -n 3 -f 1 -r 1 --format html', 'tour=tipping-point'],
];

function shifted(text: string): string {
  return text.replace(/\bp(\d+)/g, (_, p) => `p${Number(p) + 1}`);
}

/** The process names in the page's texts, labels and fields, once it has drawn everything. */
async function namesOn({ page }: Visit): Promise<string> {
  await page.locator('main').waitFor();
  await page.waitForFunction(() => !document.querySelector('[aria-busy]'));
  const html = await page.evaluate(async () => {
    for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
    const copy = document.body.cloneNode(true) as HTMLElement;
    for (const it of copy.querySelectorAll('script, dialog')) it.remove();
    return [copy.innerHTML, ...[...copy.querySelectorAll('input')].map((it) => it.value)].join(' ');
  });
  const text = html.replace(/<\/?tspan[^>]*>|(<\/\w+>)?<sub>| href="[^"]*"/g, '').normalize('NFKC');
  return text.match(/.{0,25}\bp\d/g)!.join('\n');
}

async function expectFromOne(line: string, hash: string, stdin: string): Promise<void> {
  const { stdout, stderr } = await sameview(line, { stdin });
  expect(stdout, stderr).not.toBe('');
  const visit = await chromium.visit(`${chromium.save(stdout)}#${hash}`);
  const shown = [await namesOn(visit)];
  for (const view of await visit.page.locator('[aria-label=View] option').allTextContents()) {
    await visit.choose(view);
    shown.push(await namesOn(visit));
  }
  expect(shown.join('\n').match(/.*\bp0/g)).toBeNull();
}

test.for(PAGES)('no view of %s #%s shows p0 with --first 1', ([line, hash, stdin = '']) =>
  expectFromOne(`${shifted(line)} --first 1`, hash, shifted(stdin)),
);

test.for(PAGES.slice(4, 6))('%s #%s follows --first-process', ([line, hash, stdin = '']) =>
  expectFromOne(`${line} --first 0 --first-process 1`, hash, stdin),
);

test('a chain file with first=1 keeps its numbering', () =>
  expectFromOne('explore -', '', `${HEADER} first=1\n000\n~p2 000 p1@1-p3\n`));
