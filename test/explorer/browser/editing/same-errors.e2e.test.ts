import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import type { CheckReport } from '../../../../src/report/chain/check-report.js';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder } from '../../../folder.js';
import { sharedChromium, type Visit } from '../chromium.js';

const folder = sharedFolder();
const chromium = sharedChromium({ reusesTabs: true });

const chain = (model: string, ...lines: string[]): string =>
  ['sameview/chain 2', model, ...lines, ''].join('\n');

const LEMMAS = readFileSync('examples/lemmas/by-hand.proof', 'utf8').replace('\n', '\nn=4 f=2\n');
const TO_100 = ['000', '~ 000 p0@1-p2', '~ 000 p0@1', '~ 100 p0@1', '~ 100 p0@1-p2', '~ 100'];
const DEFINITIONS = ['A_i := 1^i 0^{n-i}', 'B_i := A_i p_i@1'];
const POINTER = /For an induction on the rounds.*general-proofs\.md\)/;

let pages = 0;

async function firstScreen(stdin: string): Promise<Visit> {
  const path = join(folder, `${pages++}.html`);
  await sameview(['explore', '-', '-o', path], { stdin });
  return chromium.visit(pathToFileURL(path).href);
}

async function openEditor(visit: Visit): Promise<void> {
  await visit.click('Edit', 'link');
  await visit.page.locator('.answer .verdict').waitFor();
}

test.for([
  ['several syntax errors', chain('n=3 f=1', '000', '~ 000 p0@@1', '~ 000 ??', '~ 100 p0@@')],
  ['an induction in words', chain('n=4 f=2', 'Lemma: by induction on the rounds')],
  ['a step that is too big', chain('n=3 f=1', '000', '~ 000 p0@1')],
  ['a round that does not exist', chain('n=3 f=1', ...TO_100, '~ 100 p1@2-p2')],
  ['misspelt statements of a proof', LEMMAS.replaceAll('remove p', 'remve p')],
  ['a false lemma', LEMMAS.replace('undo quiet(s) from round k+1', '')],
] as const)('the first screen and the editor repeat what check says on %s', async ([, stdin]) => {
  const report: CheckReport = JSON.parse((await sameview('check - --json', { stdin })).stdout);
  // The JSON has only the first syntax error, so the others come from the text.
  const { stdout, stderr } = await sameview('check -', { stdin });
  const syntaxErrors = (stdout + stderr).match(/(?<=format\.syntax: ).*/g) ?? [];
  const expected = report.diagnostics.flatMap(({ code, hint = '' }) => [code, hint]);
  expected.push(...syntaxErrors);
  expect(report.diagnostics).toHaveLength(1);

  const visit = await firstScreen(stdin);
  const missingIn = async (selector: string): Promise<readonly string[]> => {
    const shown = (await visit.page.innerText(selector)).toLowerCase();
    return expected.filter((words) => !shown.includes(words.toLowerCase()));
  };
  expect.soft(await missingIn('body')).toEqual([]);
  await openEditor(visit);
  await expect.poll(() => missingIn('.remarks')).toEqual([]);
});

test.for([
  ['a gap with variables', chain('n=4 f=2', 'α^i ≈ α^{i+1} for 0 ≤ i < n')],
  ['too few rounds', (await sameview('generate -n 4 -f 2 -r 1')).stdout],
] as const)('the first screen and the editor point to "new proof" for %s', async ([, stdin]) => {
  const [pointer] = POINTER.exec((await sameview('check -', { stdin })).stdout) ?? [];
  const visit = await firstScreen(stdin);
  expect.soft(await visit.text('.verdict')).toContain(pointer);
  await openEditor(visit);
  expect(await visit.text('.answer')).toContain(pointer);
});

test('the verdict on an unfinished chain has no remark that check leaves out', async () => {
  const stdin = chain('n=3 f=1', ...TO_100);
  const visit = await firstScreen(stdin);
  expect((await sameview('check -', { stdin })).stdout).not.toContain('broadcast');
  const verdict = await visit.text('.verdict');
  expect(verdict).toMatch(/^unfinished: /);
  expect(verdict).not.toContain('broadcast');
});

test.for([
  ['the first statement', []],
  ['a later statement', ['A_i ~ A_i p_i@1-p2 for 0 ≤ i < 2']],
] as const)("the diagrams have the author's names if %s is false", async ([, valid]) => {
  const stdin = chain('n=3 f=1', ...DEFINITIONS, ...valid, 'A_i ~ B_i for 0 ≤ i < n');
  const { page } = await firstScreen(stdin);
  expect(await page.locator('.pair .name').allTextContents()).toEqual(['A0', 'B0']);
});

test('the captions count executions as the error for an invalid execution does', async () => {
  const visit = await firstScreen(chain('n=3 f=1', ...TO_100, '~ 100 p1@2-p2'));
  expect(await visit.text('.verdict')).toContain('the 7th execution is invalid');
  expect(await visit.text('.pair')).toMatch(/5th execution.*6th execution/s);
});
