import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { searchInTestProcess } from '../../topics/algorithms/isolation/in-test-process.js';
import { sharedChromium, type Visit } from './chromium.js';

searchInTestProcess();

const chromium = sharedChromium({ reusesTabs: true });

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
  ['explore examples/lemmas/shorter.proof -n 3 -f 1', 'link=2'],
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

/** The page's texts, labels and fields, once it has drawn everything. */
async function textOn({ page }: Visit): Promise<string> {
  await page.locator('main').waitFor();
  await page.waitForFunction(() => !document.querySelector('[aria-busy]'));
  const html = await page.evaluate(async () => {
    for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
    const copy = document.body.cloneNode(true) as HTMLElement;
    for (const it of copy.querySelectorAll('script, dialog')) it.remove();
    return [copy.innerHTML, ...[...copy.querySelectorAll('input')].map((it) => it.value)].join(' ');
  });
  return html.replace(/<\/?tspan[^>]*>|(<\/\w+>)?<sub>| href="[^"]*"/g, '').normalize('NFKC');
}

async function textOfEveryView(html: string, hash: string): Promise<string> {
  const visit = await chromium.visit(`${chromium.save(html)}#${hash}`);
  const shown = [await textOn(visit)];
  for (const view of await visit.page.locator('[aria-label=View] option').allTextContents()) {
    await visit.choose(view);
    shown.push(await textOn(visit));
  }
  return shown.join('\n');
}

async function expectFromOne(line: string, hash: string, stdin: string): Promise<void> {
  const { stdout, stderr } = await sameview(line, { stdin });
  expect(stdout, stderr).not.toBe('');
  const shown = await textOfEveryView(stdout, hash);
  expect(shown).toMatch(/\bp\d/);
  expect(shown.match(/.{0,25}\bp0/g)).toBeNull();
}

test.for(PAGES)('no view of %s #%s shows p0 with --first 1', ([line, hash, stdin = '']) =>
  expectFromOne(`${shifted(line)} --first 1`, hash, shifted(stdin)),
);

test.for(PAGES.slice(4, 6))('%s #%s follows --first-process', ([line, hash, stdin = '']) =>
  expectFromOne(`${line} --first 0 --first-process 1`, hash, stdin),
);

test('a chain file with first=1 keeps its numbering', () =>
  expectFromOne('explore -', '', `${HEADER} first=1\n000\n~p2 000 p1@1-p3\n`));

const REFUTE = 'refute floodset -n 3 -f 1 -r 1 --format html --why --trace';
const NAMES = '--process-names Ann,Bob,Cy --value-names no,yes';

test('refute numbers its report like its page, and still reproduces the result', async () => {
  const { stdout, stderr } = await sameview(`${REFUTE} --first-process 1`);
  expect(stderr + (await textOfEveryView(stdout, ''))).not.toMatch(/\bp0|no effect/);
  const [, line = ''] = /Reproduce: sameview (.*)/.exec(stderr)!;
  const [violation] = /agreement: p.*/.exec(stderr)!;
  expect((await sameview(line)).stdout).toContain(violation);
});

/** Notation that is meant to be typed keeps its numbers. */
const TYPED = /sameview run [^<\n]*| [01]{3} p[^<\n]*$/gm;
const UNNAMED = /.{0,25}(\bp\d|(decides?|input|inputs are|'s) [01]\b|>[01]-valent|<b>[01]<)/g;

test.for([
  [REFUTE, ''],
  [REFUTE, 'run=011&round=0'],
  [REFUTE, 'tour=tipping-point'],
  ["run floodset '011 p0@1:p1' -f 1 -r 1 --format html", ''],
])('%s #%s has the given names in its report and every view', async ([line, hash = '']) => {
  const { stdout, stderr } = await sameview(`${line} ${NAMES}`);
  expect(stderr).not.toContain('no effect');
  const shown = `${stderr}${await textOfEveryView(stdout, hash)}`;
  expect(shown).toContain('Bob');
  expect(shown.replace(TYPED, '').match(UNNAMED)).toBeNull();
});
