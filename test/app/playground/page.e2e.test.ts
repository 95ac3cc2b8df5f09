import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { formatSession, type Session } from '../../../src/app/playground/session.js';
import { sharedChromium, Visit } from '../../explorer/browser/chromium.js';
import {
  editorText,
  expectLinesOnRequest,
  expectSlipsByTapping,
  hasStatus,
  PHONE,
  SILENT,
} from '../../explorer/browser/tapping.js';
import { largest, thoroughTest } from '../../law.js';
import { sameview } from '../cli/sameview.js';
import { PAGE, sharedPage } from './shared-page.js';

const chromium = sharedChromium();
const followLink = sharedPage(chromium);

/** Opens the playground, and waits for its first answer. */
async function open(session?: Session, options = {}): Promise<Visit> {
  const hash = session === undefined ? '' : `#${formatSession(session)}`;
  const visit = await chromium.visit(`${PAGE}${hash}`, options);
  await answered(visit);
  return visit;
}

/** Follows a link in the shared page, and waits for its answer. */
async function follow(...link: Parameters<typeof followLink>): Promise<Visit> {
  const visit = await followLink(...link);
  await answered(visit);
  return visit;
}

/** Waits until the result belongs to the current input. */
async function answered({ page }: Visit): Promise<void> {
  await page.locator('.result:not([aria-busy]) > *').first().waitFor({ state: 'attached' });
}

const verdict = (visit: Visit) => visit.text('.verdict');
const remarks = ({ page }: Visit) => page.locator('.remarks li span').allTextContents();

const chain = (text: string) => ({ line: 'check a.chain', files: { 'a.chain': text } });
const ACCEPTED = readFileSync('scenarios/slides/slides-n3-by-hand.chain', 'utf8');

test('begins with a chain that is accepted and drawn, and Back closes its explorer', async () => {
  const visit = await open();
  expect(await verdict(visit)).toBe('Accepted');
  await visit.page.locator('.picture svg').waitFor();

  await visit.click('Explore');
  await visit.page.locator('dialog').waitFor();
  await visit.page.frameLocator('iframe').locator('h2.link-title:not(:empty)').waitFor();
  await visit.page.evaluate(() => history.back());
  await visit.page.locator('dialog').waitFor({ state: 'hidden' });
  expect(await verdict(visit)).toBe('Accepted');
});

test('marks a mistake as the user types, and removes the mark when it is corrected', async () => {
  const visit = await follow(chain(ACCEPTED));
  const { page } = visit;
  await page.locator('.cm-line', { hasText: '~p2 000 p0@1' }).click();
  await visit.press('End', '-', 'p', '1');
  await page.locator('.cm-lintRange-error', { hasText: 'p2' }).waitFor();
  expect(await remarks(visit)).toEqual([expect.stringContaining('link.view-differs')]);
  expect(await verdict(visit)).toBe('Rejected');
  await visit.press('Backspace', 'Backspace', 'Backspace');
  await page.locator('.verdict', { hasText: 'Accepted' }).waitFor();
  expect(await remarks(visit)).toEqual([]);
});

test('keeps the last output while a command runs, but clears the last verdict', async () => {
  const { page } = await follow(chain(ACCEPTED));
  const shown = await page.getByLabel('Command line').evaluate((line) => {
    (line as HTMLInputElement).value += ' -r 2';
    line.dispatchEvent(new Event('input'));
    return ['.verdict', '.result[aria-busy]'].map((it) => document.querySelector(it)?.textContent);
  });
  expect(shown).toEqual(['Working …', expect.stringContaining('accepted')]);
});

test('explains the notation, offers examples, and opens the lesson', async () => {
  const { page } = await follow('chain');
  await page.locator('.cm-line').getByText('~p1').first().hover();
  await page.getByText('Claims that p1 has the same view').waitFor();
  await page.getByLabel('Examples').selectOption('An input changes too early');
  await page.getByRole('button', { name: 'Lesson' }).click();
  const lesson = page.frameLocator('iframe');
  await lesson.getByRole('button', { name: 'Skip' }).click();
  await lesson.getByText('2. What every algorithm must do').waitFor();
  await lesson.getByRole('link', { name: '7. A second crash' }).click();
  await lesson.getByText('is silent in round 2').waitFor();
  await page.locator('.verdict', { hasText: 'Rejected' }).waitFor();
});

const LOOPS = `export default {
  name: 'never ends',
  rounds: () => 1,
  init: (p, n, f, input) => input,
  send: (own) => own,
  receive(own) { for (;;); },
  decide: (own) => own,
};`;

test('stops an algorithm that loops forever and names the function that hung', async () => {
  const line = 'refute ./mine.js -n 3 -f 1 --timeout 1';
  const visit = await follow({ line, files: { 'mine.js': LOOPS } });
  expect(await visit.text('.result pre')).toContain('algorithm.time');
  expect(await visit.text('.result pre')).toContain('receive');
});

test('points to the documentation site when asked to run Python', async () => {
  const visit = await follow({ line: 'refute mine.py -n 3 -f 1', files: { 'mine.py': 'pass' } });
  expect(await visit.text('.result pre')).toContain('the playground on the documentation site');
});

test('refutes an algorithm with too few rounds and shows the counterexample', async () => {
  const visit = await follow('algorithm');
  await visit.page.locator('.verdict', { hasText: 'Refuted' }).waitFor();
  await visit.page.locator('.picture svg').waitFor();
  expect(await visit.text('.picture svg title')).toContain('two rounds of voting');
  expect(await visit.count('.trace mark')).toBeGreaterThan(0);
  expect(await visit.page.locator('.report').isVisible()).toBe(false);
  await visit.click('Explore');
  const explorer = visit.page.frameLocator('iframe');
  await explorer.getByText('Violates agreement').waitFor();
  await explorer.getByRole('link', { name: 'Why it must fail' }).click();
  await explorer.locator('h2.link-title:not(:empty)').waitFor();
});

test('a shared URL restores the files and the command line', async () => {
  const files = { 'mine.chain': 'sameview/chain 1\nn=3 f=1 rounds=1\n\n000\n~p0 000 p0@1\n' };
  const visit = await follow({ line: 'check mine.chain', files });
  expect(await remarks(visit)).toEqual([expect.stringContaining('link.witness-faulty')]);
});

const MINE = LOOPS.replace('receive(own) { for (;;); }', 'receive: (own) => own');
const mine = (text: string) => ({ line: 'refute ./mine.js -n 3 -f 1', files: { 'mine.js': text } });

const UNFINISHED = 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n~p1 000 p0@1-p2\n';

async function append(visit: Visit, text: string): Promise<void> {
  await visit.page.locator('.cm-content').focus();
  await visit.press('Control+End');
  await visit.page.keyboard.insertText(text);
}

/** Another window with the same storage. */
async function otherWindow({ page }: Visit, hash = new URL(page.url()).hash): Promise<Visit> {
  const opened = page.waitForEvent('popup');
  await page.evaluate((to) => void window.open(to), hash);
  const visit = new Visit(await opened);
  await answered(visit);
  return visit;
}

test('links can be tapped on a phone, and each slip gets a hint', async () => {
  await expectSlipsByTapping(await open(undefined, PHONE));
});

test('a half-typed line is quoted, and keeps the diagram', async () => {
  const visit = await follow(chain(UNFINISHED));
  await append(visit, '~p2 000 p0');
  await hasStatus(visit, 'Invalid');
  expect(await visit.text('.builder dd')).toBe('~p2 000 p0');
  await visit.sees('The diagram shows line');
  expect(await visit.page.locator('.board > svg').isVisible()).toBe(true);
});

const PROOF =
  'sameview/proof 1\nn=3 f=1 rounds=0\n' +
  'theorem:\n  for each other p, highest first:\n    p proposes 1\n';

test.each([
  ['a.chain', UNFINISHED],
  ['a.proof', PROOF],
])('editing in the explorer returns to the playground’s document %s', async (name, text) => {
  const visit = await follow({ line: `check ${name}`, files: { [name]: text } });
  await visit.click('Explore');
  await visit.page.frameLocator('iframe').locator('[href="#edit"]').dispatchEvent('click');
  await visit.page.locator('dialog').waitFor({ state: 'hidden' });
  expect(await visit.saved('Download')).toEqual({ name, text });
});

test('links and examples are separate documents, which leave other windows alone', async () => {
  const first = await open(chain(UNFINISHED));
  await append(first, '~p1 111');
  const second = await otherWindow(first, `#${formatSession(chain(UNFINISHED))}`);
  await second.page.reload();
  await append(second, '# B');
  await second.page.getByLabel('Examples').selectOption('Two generals cannot agree');
  await second.page.reload();
  await hasStatus(second, 'Accepted');
  await hasStatus(first, 'Rejected');
  expect(await editorText(first)).toBe(`${UNFINISHED}~p1 111`);
  await second.page.getByLabel('Documents').selectOption({ index: 3 });
  expect(await editorText(second)).toBe(`${UNFINISHED}# B`);
  second.page.once('dialog', (it) => void it.accept());
  await second.click('Delete');
  expect(await second.page.evaluate(() => Object.values(localStorage))).toEqual([
    expect.stringContaining('~p1 111'),
  ]);
  await second.page.close();
});

test('a link whose document is missing says only that, and offers the last one', async () => {
  const first = await follow(chain(UNFINISHED));
  await append(first, '# mine');
  await first.page.evaluate(() => location.assign('#chain/123'));
  await first.sees('document is missing');
  expect(await first.page.locator('.verdict, .editor').filter({ visible: true }).count()).toBe(0);
  await first.click('Open the editor', 'link');
  await expect.poll(() => editorText(first)).toBe(`${UNFINISHED}# mine`);
});

test('the playground reopens the document that was edited last, in whatever tab', async () => {
  const first = await follow(chain(UNFINISHED));
  await append(first, '# earlier');
  await first.page.getByLabel('Examples').selectOption('Rolling back after a bank crashes');
  await append(first, '# later');
  const second = await otherWindow(first, '#last-or-algorithm');
  expect(second.page.url()).toBe(first.page.url());
  expect(await second.text('nav [aria-pressed=true]')).toBe('Checkpoints');
  await second.page.close();
});

test('the work that release 1.3 stored opens with its undo history', async () => {
  const visit = await chromium.visit('about:blank');
  const stored = JSON.stringify({ past: [chain('old')], current: chain(UNFINISHED), future: [] });
  await visit.page.addInitScript((it) => localStorage.setItem('sameview/chain', it), stored);
  await visit.page.goto(`${PAGE}#chain`);
  await answered(visit);
  expect(await editorText(visit)).toBe(UNFINISHED);
  await visit.click('Undo');
  expect(await editorText(visit)).toBe('old');
});

test.each([
  ['a syntax error', 'send: (own) => own own', 'algorithm.unloadable'],
  ['an exception', 'send: (own) => own.a.b', 'algorithm.threw'],
])('marks the line of %s in JavaScript', async (_name, line, fault) => {
  const visit = await follow(mine(MINE.replace('send: (own) => own', line)));
  expect(await visit.text('.cm-line:has(.cm-lintRange-error)')).toContain(line);
  expect(await visit.text('.report')).toMatch(new RegExp(`^mine.js:5:\\d+: ${fault}`));
});

test('opens a file in the tab for its kind, whatever tab is shown', async () => {
  const visit = await follow(chain(UNFINISHED));
  const file = { name: 'my king.js', mimeType: 'text/plain', buffer: Buffer.from(MINE) };
  await visit.page.locator('[type=file]').setInputFiles(file);
  await visit.page.locator('.verdict', { hasText: 'Refuted' }).waitFor();
  expect(await visit.text('nav [aria-pressed=true]')).toBe('Algorithm');
  expect(await visit.saved('Download')).toEqual({ name: 'my king.js', text: MINE });
  await visit.page.locator('.picture svg').waitFor();
});

thoroughTest(
  'tests an opened file, even if the command line was about a bundled algorithm',
  async () => {
    const visit = await open({ ...mine(MINE), line: 'refute floodset -n 3 -f 1' });
    expect(await verdict(visit)).toBe('refute floodset: proven');
    const file = { name: 'king.js', mimeType: 'text/plain', buffer: Buffer.from(MINE) };
    await visit.page.locator('[type=file]').setInputFiles(file);
    await expect
      .poll(() => visit.page.getByLabel('Command line').inputValue())
      .toContain('king.js');
    await visit.page.locator('.verdict', { hasText: 'Refuted' }).waitFor();
  },
);

thoroughTest('the editor autocompletes words, and survives a tab switch while typing', async () => {
  const visit = await open(mine(`${MINE}\n`));
  const { page } = visit;
  await page.locator('.cm-content').focus();
  await visit.press('Control+End', 'r', 'e', 'c');
  await page.locator('.cm-completionLabel', { hasText: 'receive' }).waitFor();
  await page.evaluate(async () => {
    document.execCommand('insertText', false, ' own');
    // The editor has now seen the text, and its search for completions is still to come.
    await new Promise(requestAnimationFrame);
    document.querySelector<HTMLElement>('nav button')!.click();
  });
  await page.locator('.verdict', { hasText: 'Accepted' }).waitFor();
});

test('the errors of one tab are not listed in the next', async () => {
  const visit = await follow(mine('export default own own'));
  expect(await remarks(visit)).toHaveLength(1);
  const listed = await visit.page.getByRole('button', { name: 'Proof' }).evaluate((tab) => {
    (tab as HTMLElement).click();
    return document.querySelectorAll('.remarks li').length;
  });
  expect(listed).toBe(0);
});

test('choosing a problem in the menus updates the command, verdict and diagram', async () => {
  const visit = await follow({ line: 'solve -n 3 -f 1', files: {} });
  const { page } = visit;
  const line = () => page.getByLabel('Command line').inputValue();
  const before = await visit.text('.picture svg');
  expect(await page.getByLabel('Signatures').isVisible()).toBe(false);
  await page.getByLabel('Problem').selectOption('broadcast');
  await page.getByLabel('Uniform agreement').check();
  await visit.sees('solved: uniform broadcast needs');
  expect(await visit.text('.picture svg')).not.toBe(before);
  await page.getByLabel('Problem').selectOption('');
  await page.getByLabel('Failures').selectOption('byzantine');
  expect(await line()).toBe('solve -n 3 -f 1 --failures byzantine');
  await page.locator('.verdict', { hasText: 'Impossible' }).waitFor();
  expect(await visit.violations()).toEqual([]);
  await visit.click('Algorithm');
  await page.getByLabel('Failures').selectOption('byzantine');
  await page.getByLabel('Signatures').check();
  expect(await line()).toMatch(/--failures byzantine --signatures$/);
});

thoroughTest('a long search shows its progress, and can be stopped', async () => {
  const visit = await open();
  const line = 'refute floodset -n 9 -f 4 --random --limit 1000000000';
  await visit.page.getByLabel('Command line').fill(line);
  await visit.page.getByText(/^random search: [\d,]+ executions/).waitFor();
  await visit.click('Stop');
  expect(await verdict(visit)).toBe('Stopped');
  await expect.poll(() => visit.page.workers().length).toBe(1);
});

test('Stop ends a loop that is running, and labels the result of the earlier code', async () => {
  const line = 'refute ./mine.js -n 3 -f 1 --timeout 600';
  // Chromium sometimes keeps an idle worker of an interrupted job, so a shared page may have more.
  const visit = await open({ ...mine(MINE), line });
  const { page } = visit;
  await page.locator('.cm-content').focus();
  await visit.press('Control+A');
  // The playground captures the usual functions for output, but not this one.
  const running = page.waitForEvent('console');
  await page.keyboard.insertText(LOOPS.replace('for (;;);', "console.dir('looping'); for (;;);"));
  await running;
  expect(visit.complaints.splice(0)).toEqual(['dir: looping']);
  await visit.click('Stop');
  expect(await verdict(visit)).toBe('Stopped');
  expect(await visit.text('.result > details > summary')).toBe('Result for an earlier version');
  expect(await page.locator('.picture').isVisible()).toBe(false);
  await expect.poll(() => page.workers().length).toBe(1);
});

test('an unfinished proof is only valid so far, and its figure can be saved', async () => {
  const files = { 'mine.chain': 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n~p1 000 p0@1-p2\n' };
  const visit = await follow({ line: 'check mine.chain', files });
  expect(await visit.text('.verdict.open')).toBe('Valid so far');
  expect(await visit.text('.missing')).toBe('For a proof, continue from 000 p0@1-p2 to 111.');
  expect(await visit.violations()).toEqual([]);
  const figure = { name: 'figure.svg', text: expect.stringMatching(/^<svg/) };
  expect(await visit.saved('Save figure')).toEqual(figure);
});

test('an unfinished chain gets each next line on request', async () => {
  const files = { 'mine.chain': SILENT };
  await expectLinesOnRequest(await follow({ line: 'check mine.chain', files }));
});

test('with few hints, an unfinished chain has no goals', async () => {
  const files = { 'mine.chain': SILENT };
  const visit = await follow({ line: 'check mine.chain --hints few', files });
  expect(await visit.text('.verdict.open')).toBe('Valid so far');
  expect(await visit.page.locator('.goals').isVisible()).toBe(false);
});

test('two windows stay in step, so that neither can erase the other’s work', async () => {
  const first = await open();
  const second = await otherWindow(first);
  const start = await editorText(second);
  await append(second, '# homework');
  await second.click('Reset');
  await first.sees('changed in another window');
  await expect.poll(() => editorText(first)).toBe(await editorText(second));
  await first.page.locator('.cm-content').focus();
  await first.press('x');
  await second.page.reload();
  for (const _ of ['the key', 'Reset']) await second.click('Undo');
  expect(await editorText(second)).toBe(`${start}# homework`);
  await second.page.close();
});

thoroughTest(
  'a cell of the table of bounds gives an algorithm that the Algorithm tab proves',
  async () => {
    const visit = await open();
    await visit.click('Bounds');
    await visit.page
      .getByRole('row', { name: /^Crashes/ })
      .getByRole('button')
      .last()
      .click();
    await visit.sees('solved: atomic commit needs exactly 2 rounds');
    expect(await visit.text('.algorithm')).toContain('Atomic commit with crashes');
    expect(await visit.violations()).toEqual([]);
    await visit.click('Open in the Algorithm tab');
    await visit.sees('proven: commit bit satisfies');
    expect(await visit.text('.report')).toContain('The problem is atomic commit');
  },
);

test.for([{ width: 390, height: 760 }, ...largest({ width: 1280, height: 800 })])(
  'at $width pixels, the table of bounds stays still and its figure is legible',
  async (size) => {
    const visit = await open(undefined, { viewport: size });
    const { page } = visit;
    await page.evaluate(() => location.assign('#bounds'));
    const table = page.locator('.questions table');
    const before = await table.boundingBox();
    await table.getByRole('button').nth(1).click();
    await visit.sees('solved: uniform consensus');
    await page.locator('.result:not([aria-busy]) .picture svg').waitFor();
    const fontSizes = await page
      .locator('.picture text')
      .evaluateAll((all: SVGTextElement[]) =>
        all.map((it) => Number(it.getAttribute('font-size')) * it.getScreenCTM()!.a),
      );
    expect.soft(Math.min(...fontSizes)).toBeGreaterThanOrEqual(11);
    if (!(await table.isVisible())) await visit.click('Input');
    expect(await table.boundingBox()).toEqual(before);
    expect(await page.getByRole('button', { name: 'Undo' }).isVisible()).toBe(true);
  },
);

thoroughTest(
  'on a phone, the result is a pane of its own, in which carets stay aligned',
  async () => {
    const text = MINE.replace('send: (own) => own', `send: (own) => ${'own + '.repeat(8)}own own`);
    const { page } = await open(mine(text), { viewport: { width: 390, height: 760 } });
    expect((await page.locator('.editor').boundingBox())!.y).toBeLessThan(160);
    await page.getByRole('button', { name: 'Result' }).click();
    expect(await page.locator('.editor').isVisible()).toBe(false);
    const quoted = page.locator('.aligned');
    const lines = (await quoted.textContent())!.trimEnd().split('\n');
    expect(lines.at(-1)).toContain('^');
    expect((await quoted.boundingBox())!.height).toBeLessThan(lines.length * 20);
  },
);

test('on a phone, the verdict is in view below a long text', async () => {
  const files = { 'mine.chain': `sameview/chain 1\nn=3 f=1 rounds=1\n${'\n'.repeat(400)}000\n` };
  const line = 'check mine.chain';
  const { page } = await follow({ line, files }, { width: 390, height: 760 });
  const box = await page.locator('.verdict').boundingBox();
  expect(box?.y).toBeLessThan(740);
});

test('on a phone, the toolbar has one row, and Open folder only for an assignment', async () => {
  const phone = { width: 390, height: 760 };
  const { page } = await follow(mine(MINE), phone);
  const openFolder = page.getByRole('button', { name: 'Open folder' });
  const topOf = async (name: string) =>
    (await page.getByRole('button', { name, exact: true }).boundingBox())?.y;
  expect(await topOf('Delete')).toBe(await topOf('Open'));
  expect(await openFolder.isVisible()).toBe(false);

  const files = { 'hw.json': readFileSync('examples/starters/homework.json', 'utf8') };
  await follow({ line: 'view 01', files }, phone);
  expect(await openFolder.isVisible()).toBe(true);
});

test('on a small phone, a rejected text keeps five lines above the verdict', async () => {
  const files = { 'mine.chain': 'sameview/chain 1\nn=4 f=2\n0000\n~p1 1000 p0@2\n' };
  const viewport = { width: 375, height: 667 };
  const { page } = await follow({ line: 'check mine.chain', files }, viewport);
  const boxOf = async (selector: string) => (await page.locator(selector).first().boundingBox())!;

  const editor = await boxOf('.editor');
  const verdict = await boxOf('.verdict');
  expect(editor.height / (await boxOf('.cm-line')).height).toBeGreaterThanOrEqual(5);
  expect(editor.y + editor.height).toBeLessThan(verdict.y);
  expect(verdict.y + verdict.height).toBeLessThan(viewport.height);
});

test.each([[320, 'light'], [1280, 'dark'], ...largest([1920, 'light'])] as const)(
  'has no axe-core accessibility violations at %i pixels in the %s theme',
  async (width, colorScheme) => {
    const visit = await open(undefined, { viewport: { width, height: 800 }, colorScheme });
    expect(await visit.violations()).toEqual([]);
    expect(await visit.overflow()).toBeLessThanOrEqual(0);
  },
);

test('is smaller than 2 MiB when it is compressed', () => {
  expect(gzipSync(readFileSync(new URL(PAGE))).length).toBeLessThan(2 * 2 ** 20);
});

const STATEMENTS = `sameview/chain 1
n=4 f=1
C_k := 1^k 0^{n-k}
A_{k,j} := C_k p_k@1:p_0..p_{j-1}
A_{k,j} ~ A_{k,j+1}
`;

test('the board shows a statement’s false instance, or else one at the cursor', async () => {
  const visit = await follow({ line: 'check a.chain', files: { 'a.chain': STATEMENTS } });
  await visit.sees('has 16 instances, with k = 0');
  expect(await visit.text('.builder dd')).toMatch(/^A_\{1,(\d)\} ~ A_\{1,\d\}$/);
  expect(await visit.text('.builder .board')).toContain('p3');
  await visit.page.locator('.cm-line').nth(2).click();
  await expect.poll(() => visit.text('.builder dt')).toBe('Line 3');
  await visit.press('Control+End');
  await visit.page.keyboard.type('C_k ');
  await visit.page.getByRole('group', { name: 'Insert a sign' }).getByText('~').click();
  await visit.page.keyboard.type(' C_{k+1}');
  await hasStatus(visit, 'Rejected');
  await expect.poll(() => visit.text('.builder dd')).toBe('C_0 ≁ C_1');
  await visit.page.keyboard.type(' ~~~ ?');
  await expect.poll(() => visit.page.locator('.builder .board').isVisible()).toBe(false);
});

test('a loop that prints reaches the time limit, and objects are printed as in Node', async () => {
  const source = `export default {
    name: 'loop', rounds: () => 1, init: () => 0, send: () => 0, decide: () => 0,
    receive() { for (;;) console.log('%s:', 'state', { seen: [1] }); },
  };`;
  const visit = await follow({
    line: 'refute a.js -n 3 -f 1 --timeout 1',
    files: { 'a.js': source },
  });
  expect(await visit.text('.report')).toContain('algorithm.time');
  expect(await visit.text('.printed')).toContain('state: { seen: [ 1 ] }');
});

test('a file that -o writes can be downloaded, and a saved figure has its --width', async () => {
  const visit = await follow({ line: 'generate -n 3 -f 1 -o mine.chain', files: {} });
  const file = await visit.saved('Download mine.chain');
  expect(file).toEqual({ name: 'mine.chain', text: expect.stringContaining('sameview/chain') });

  const drawn = await follow({ line: 'draw -n 3 -f 1 --width 1500', files: {} });
  const { stdout } = await sameview('draw -n 3 -f 1 --width 1500 --format svg');
  expect((await drawn.saved('Save figure')).text).toBe(stdout);
});

test('a result without its figure says why, and a long file name is whole', async () => {
  const files = { 'slides-n3-written-by-hand.chain': '' };
  const visit = await followLink({ line: 'view α^0 p1 -n 1000 -f 3', files });
  await visit.sees('There is no figure: cannot draw 2,997,000 messages');

  const field = visit.page.getByLabel('File name');
  expect(await field.evaluate((input) => input.scrollWidth - input.clientWidth)).toBe(0);
});
