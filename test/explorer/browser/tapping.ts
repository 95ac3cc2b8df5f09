import { expect, vi } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { WAIT } from '../../wait.js';
import type { Visit } from './chromium.js';

export const PHONE = { viewport: { width: 390, height: 740 }, hasTouch: true };

export const editorText = async ({ page }: Visit) =>
  (await page.locator('.cm-line').allTextContents()).join('\n');

export const hasStatus = ({ page }: Visit, words: string) =>
  page.locator('.answer .verdict', { hasText: words }).waitFor();

/** Touches the screen without scrolling, so the element must be in view. */
async function touch({ page }: Visit, selector: string): Promise<void> {
  // An element has no box if a redraw replaces it just after it was found.
  const { x, y, width, height } = await vi.waitUntil(
    () => page.locator(selector).boundingBox(),
    WAIT,
  );
  await page.touchscreen.tap(x + width / 2, y + height / 2);
}

export async function tapLink(visit: Visit, handle: string, witness?: number): Promise<void> {
  await touch(visit, `.builder [data-handle="${handle}"]`);
  if (witness !== undefined) await touch(visit, `.builder button:text-is("p${witness}")`);
}

/** Starts a proof for n=3 with a few slips, and takes them back. */
export async function expectSlipsByTapping(visit: Visit): Promise<void> {
  await visit.click('Start empty');
  await hasStatus(visit, 'Valid so far');
  await tapLink(visit, 'i0');
  await visit.sees('No process is a witness');
  await visit.page.locator('.remarks').getByText('Hint: the others hear').waitFor();
  expect(await visit.page.getByText('sameview generate').count()).toBe(0);
  await tapLink(visit, 'i0');
  await tapLink(visit, '021', 2);
  await hasStatus(visit, 'Rejected');
  const hint = await visit.page.locator('.remarks strong:text("p1 as the witness")').boundingBox();
  expect(hint!.y + hint!.height).toBeLessThan(
    (await visit.page.locator('.answer').boundingBox())!.y,
  );
  expect(await visit.page.locator('.builder dd').allTextContents()).toEqual([
    '000 p0@1-p2',
    '111',
    '0 of 1',
  ]);
  await tapLink(visit, '121');
  await visit.sees('The model does not allow that');
  for (const _ of ['the witness', 'the line']) await visit.click('Undo');
  await hasStatus(visit, 'Valid so far');
  expect(await visit.overflow()).toBeLessThanOrEqual(0);
}

/** Builds the proof for n=3 after those slips, saves it, and checks the file. */
export async function expectProofByTapping(visit: Visit): Promise<void> {
  await expectSlipsByTapping(visit);
  for (const p of [0, 1, 2]) {
    const [q, r] = [(p + 1) % 3, (p + 2) % 3];
    await tapLink(visit, `${p}${q}1`, r);
    await tapLink(visit, `${p}${r}1`, q);
    await tapLink(visit, `i${p}`, q);
    await tapLink(visit, `${p}${r}1`, q);
    await tapLink(visit, `${p}${q}1`, r);
  }
  await hasStatus(visit, 'Accepted');
  const { text: stdin } = await visit.saved('Download');
  const { stdout } = await sameview('check - --claim bound --require-witnesses', { stdin });
  expect(stdout).toContain('accepted: a valid chain of 15 links');
  expect(await visit.overflow()).toBeLessThanOrEqual(0);
}

/** A chain that stops where p0's input can change. */
export const SILENT =
  'sameview/chain 1\nn=4 f=1\n0000\n~ 0000 p0@1-p3\n~ 0000 p0@1-p2,p3\n~ 0000 p0@1\n';

/** Continues `SILENT` by one line, which is hidden until it is asked for, like the next one. */
export async function expectLinesOnRequest(visit: Visit): Promise<void> {
  const goals = visit.page.locator('.goals');
  await goals.getByText("change p0's input").waitFor();
  expect(await visit.text('.cm-activeLine')).toBe('~ 0000 p0@1');
  expect(await visit.page.locator('body').innerText()).not.toContain('1000');

  await visit.click('Show next line');
  await goals.getByText('~ 1000 p0@1').waitFor();
  expect(await editorText(visit)).toBe(SILENT);

  await visit.click('Insert');
  await goals.getByText('restore p0').waitFor();
  expect(await editorText(visit)).toBe(`${SILENT}~ 1000 p0@1\n`);
  expect(await visit.text('.cm-activeLine')).toBe('~ 1000 p0@1');
  expect(await visit.text('.goals .row')).toBe('Show next line');
  expect(await visit.violations()).toEqual([]);
}
