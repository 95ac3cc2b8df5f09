import { readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatSession, type Session } from '../../../src/app/playground/session.js';
import { sharedChromium, type Visit } from '../../explorer/browser/chromium.js';
import { editorText, PHONE } from '../../explorer/browser/tapping.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { assertLaw, draws, IS_THOROUGH } from '../../law.js';
import { sameview } from '../cli/sameview.js';
import { PAGE, sharedPage } from './shared-page.js';

const SHEET = 'worksheet --exercises witness -o hw.html';
const NO_FILES = { line: 'view 01', files: {} };

const chromium = sharedChromium();
const follow = sharedPage(chromium);
const write = writerIn(sharedFolder());

const open = (session: Session, options = {}) =>
  chromium.visit(`${PAGE}#${formatSession(session)}`, options);
const finished = (visit: Visit) => visit.page.locator('.verdict:not(.working)').waitFor();
const commandLine = (visit: Visit) => visit.page.getByLabel('Command line');

/** Types a line as an undo step of its own, by letting the page's clock jump first. */
async function type(visit: Visit, line: string): Promise<void> {
  await visit.page.evaluate(() => {
    const { now } = Date;
    Date.now = () => now() + 2000;
  });
  await commandLine(visit).fill(line);
  await finished(visit);
}

async function enter(visit: Visit, line: string): Promise<void> {
  await type(visit, line);
  await commandLine(visit).press('Enter');
}

async function reload(visit: Visit): Promise<void> {
  await visit.page.reload();
  // Only the first request for the page is expected at the end.
  visit.requests.splice(visit.requests.lastIndexOf(PAGE), 1);
  await finished(visit);
}

function openFiles(visit: Visit, files: Record<string, string>): Promise<void> {
  const chosen = Object.entries(files).map(([name, text]) => ({
    name,
    mimeType: 'text/plain',
    buffer: Buffer.from(text),
  }));
  return visit.page.locator('[type=file]').setInputFiles(chosen);
}

/** The files of the document on the screen, as the browser has stored them. */
function storedFiles(visit: Visit): Promise<Record<string, string>> {
  return visit.page.evaluate(
    () => JSON.parse(localStorage.getItem(`sameview/${location.hash.slice(1)}`)!).current.files,
  );
}

const sheets = new Map<string, string>();

/** The worksheets that the stored assignments give on the command line. */
async function storedSheets(visit: Visit): Promise<readonly string[]> {
  const texts = Object.values(await storedFiles(visit));
  for (const text of texts.filter((it) => !sheets.has(it))) {
    const path = write(`${sheets.size}/hw.assignment.json`, text);
    const sheet = join(dirname(path), 'hw.html');
    const { exit } = await sameview(`worksheet ${path} -o ${sheet}`);
    sheets.set(text, exit === 0 ? readFileSync(sheet, 'utf8') : '');
  }
  return texts.map((text) => sheets.get(text)!);
}

const LINES = {
  plain: SHEET,
  hard: `${SHEET} --difficulty hard`,
  larger: `${SHEET} -n 5`,
};
type Step = keyof typeof LINES | 'Enter' | 'Undo' | 'Redo' | 'reload' | 'Download';

/** Returns the worksheet if the step has downloaded one. */
async function perform(visit: Visit, step: Step): Promise<string | undefined> {
  if (step === 'Enter') await commandLine(visit).press('Enter');
  else if (step === 'reload') await reload(visit);
  else if (step === 'Undo' || step === 'Redo') {
    await visit.page.getByRole('button', { name: step }).dispatchEvent('click');
  } else if (step !== 'Download') await type(visit, LINES[step]);
  else if ((await commandLine(visit).inputValue()) !== NO_FILES.line) {
    return (await visit.saved('Download hw.html')).text;
  }
  return undefined;
}

const beforeDownload = fc.tuple(
  fc.array(fc.constantFrom<Step>('plain', 'hard', 'larger', 'Enter', 'reload'), { maxLength: 3 }),
  fc.array(fc.constantFrom<Step>('Undo', 'Undo', 'Redo', 'Enter'), { maxLength: 3 }),
);
const sequences = fc
  .array(beforeDownload, { minLength: 2, maxLength: IS_THOROUGH ? 4 : 2 })
  .map((rounds): Step[] => [
    'plain',
    ...rounds.flatMap((it) => [...it.flat(), 'Download' as const]),
  ]);

const EXAMPLES: [Step[]][] = [
  [['plain', 'hard', 'Undo', 'Enter', 'Download', 'reload']],
  [['plain', 'Download', 'hard', 'Enter', 'larger', 'Enter', 'Undo', 'Undo', 'Undo', 'Undo']],
  [['plain', 'Download', 'Undo', 'Undo', 'hard', 'Download']],
];

test('the document has the assignment of every worksheet that was downloaded', async () => {
  const holds = async (steps: Step[]) => {
    const visit = await follow(NO_FILES);
    expect(await commandLine(visit).inputValue()).toBe(NO_FILES.line);
    const downloaded: string[] = [];
    for (const step of steps) {
      const sheet = await perform(visit, step);
      await finished(visit);
      if (sheet !== undefined) downloaded.push(sheet);
      if (downloaded.length === 0) continue;

      const stored = await storedSheets(visit);
      expect(downloaded.filter((text) => !stored.includes(text)).length, step).toBe(0);
    }
  };
  const numRuns = EXAMPLES.length + draws(24);
  await assertLaw([sequences], holds, { numRuns, examples: EXAMPLES, endOnFailure: true });
});

test('a result says that the assignment is saved only once it is', async () => {
  const visit = await follow(NO_FILES);
  await type(visit, SHEET);
  expect(await visit.text('.report')).toMatch(/^This is a preview/);

  await visit.page.getByRole('button', { name: 'Download hw.html' }).press('Enter');
  await visit.sees('Saved the assignment as hw.assignment.json');
  expect(await visit.text(':focus')).toBe('Download hw.html');
});

test('editing the assignment of a downloaded worksheet keeps a copy of it', async () => {
  const visit = await follow(NO_FILES);
  await enter(visit, SHEET);
  const { text } = await visit.saved('Download hw.html');
  await visit.page.locator('.cm-content').press('Control+End');
  await visit.page.keyboard.insertText('x');

  await visit.sees('it is kept as hw-2.assignment.json');
  expect(await storedSheets(visit)).toContain(text);
});

test('a worksheet is withheld until its assignment may replace an edited one', async () => {
  const visit = await follow(NO_FILES);
  await enter(visit, SHEET);
  const edited = (await editorText(visit)).replace('"points": 1', '"points": 7');
  await visit.page.locator('.cm-content').fill(edited);
  await type(visit, LINES.hard);

  await visit.click('Download hw.html');
  await visit.sees('The key of hw.html needs hw.assignment.json');
  expect((await storedFiles(visit))['hw.assignment.json']).toContain('"points": 7');

  await visit.click('Replace your version of hw.assignment.json');
  const { text } = await visit.saved('Download hw.html');
  expect(await storedSheets(visit)).toContain(text);
});

test('if the browser stores nothing, the assignment has to be downloaded first', async () => {
  const visit = await open(NO_FILES);
  await visit.page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await enter(visit, SHEET);
  await visit.click('Download hw.html');
  await visit.sees('Save or download that first');
  expect(await visit.text('.report')).toMatch(/^This is a preview/);

  await visit.saved('Download hw.assignment.json');
  expect((await visit.saved('Download hw.html')).name).toBe('hw.html');
});

test('an opened file joins an assignment under its name, and goes into no link', async () => {
  const visit = await follow(NO_FILES);
  await enter(visit, SHEET);

  await openFiles(visit, { 'bob.chain': 'sameview/chain 1\n' });
  await visit.sees('Added bob.chain to this document. The command “grade” needs a folder');
  await enter(visit, 'check bob.chain');
  await visit.click('Copy URL');
  await visit.sees('No link was copied. The command reads bob.chain');
});

async function openFolder(visit: Visit, path: string): Promise<void> {
  const chooser = visit.page.waitForEvent('filechooser');
  await visit.click('Open folder');
  await (await chooser).setFiles(path);
}

const HOMEWORK = 'worksheet --exercises missing -o hw.html';

const GRADE = 'grade hw.assignment.json class -o grades.csv';

/** Puts the assignment on the screen into a folder, and returns how to write and grade a class. */
async function courseIn(visit: Visit, course: string) {
  const text = (await storedFiles(visit))['hw.assignment.json']!;
  const assignment = write(`${course}/hw.assignment.json`, text);
  const { stdout: right } = await sameview(`worksheet ${assignment} --solution --format form`);
  const folder = join(dirname(assignment), 'class');
  return {
    right,
    wrong: right.replace(/^~p\d/m, '~p9'),
    folder,
    submit: (path: string, answer: string) => write(`${course}/class/${path}`, answer),
    inTerminal: async () => (await sameview(`grade ${assignment} ${folder} --format csv`)).stdout,
  };
}

/** Each student's name and total. */
const totals = (table: string) => table.match(/\b(ada|bob|cem|dan|eve),[\d.]*/g);

test('a class gets the grades of a terminal, also with a late student and scans', async () => {
  const visit = await chromium.visit(PAGE);
  await finished(visit);
  await enter(visit, HOMEWORK);
  await visit.sees('Saved hw.assignment.json in this document');
  await reload(visit);
  const report = await visit.text('.report');
  expect(report).toMatch(/Keep hw.assignment.json secret.*\n.* --solution -o key.html/);

  const { right, wrong, folder, submit, inTerminal } = await courseIn(visit, 'late');
  submit('ada/answer1.chain', right);
  submit('bob/answer1.chain', wrong);
  submit('.DS_Store', '\0\0\0\x01Bud1\0');
  await openFolder(visit, folder);
  await visit.sees(`To grade it, run: ${GRADE}`);
  await enter(visit, GRADE);
  const first = await visit.saved('Download grades.csv');
  expect(totals(first.text)).toEqual(['ada,1', 'bob,0']);
  expect(totals(await inTerminal())).toEqual(['ada,1', 'bob,0']);

  const scan = `%PDF-1.7\n${'\0'.repeat(2_000_000)}`;
  submit('cem/answer1.chain', right);
  submit('dan/answer1.pdf', scan);
  submit('eve/answer1.chain', wrong);
  submit('eve/photo.png', '\0'.repeat(500_000));
  await openFolder(visit, folder);
  await visit.click('Replace the folder class');
  await visit.sees('Graded 5 submissions');
  const second = await visit.saved('Download grades.csv');
  expect(totals(second.text)).toEqual(['ada,1', 'bob,0', 'cem,1', 'dan,', 'eve,0']);
  expect(totals(second.text)).toEqual(totals(await inTerminal()));
  expect(JSON.stringify(await storedFiles(visit)).length).toBeLessThan(10_000);
});

test('a table loses a row only if the user agrees, and no copy is claimed', async () => {
  const visit = await follow(NO_FILES);
  await enter(visit, HOMEWORK);
  const { right, wrong, folder, submit } = await courseIn(visit, 'dropout');
  submit('ada/answer1.chain', right);
  const dropout = dirname(submit('bob/answer1.chain', wrong));
  await openFolder(visit, folder);
  await visit.sees(GRADE);
  await enter(visit, GRADE);

  rmSync(dropout, { recursive: true });
  await openFolder(visit, folder);
  await visit.click('Replace the folder class');
  await visit.sees('Graded 1 submission');
  expect((await storedFiles(visit))['grades.csv']).toContain('bob');

  await visit.click('Replace grades.csv, and lose some of its rows or edits');
  expect((await storedFiles(visit))['grades.csv']).not.toContain('bob');
  expect(await visit.text('.report')).not.toContain('backed up');
});

test('--redraw replaces an exercise on Enter, and not again on a reload', async () => {
  const visit = await follow(NO_FILES);
  await enter(visit, SHEET);
  const first = await storedFiles(visit);
  await enter(visit, 'worksheet hw.assignment.json --redraw 1 -o hw.html');
  const redrawn = await storedFiles(visit);
  expect(redrawn['hw.assignment.json']).not.toBe(first['hw.assignment.json']);

  await reload(visit);
  expect(await storedFiles(visit)).toEqual(redrawn);
});

test('the error for PDF or PNG suggests a file that the page can write', async () => {
  const visit = await follow(NO_FILES);
  await type(visit, 'worksheet --exercises witness -o hw.pdf');
  expect(await visit.text('.report')).toContain('use -o hw.html');
  await type(visit, 'draw -n 3 -f 1 -o a.png');
  expect(await visit.text('.report')).toContain('use -o a.svg');
});

test('Open asks before it replaces an edited file', async () => {
  const visit = await follow({ line: 'view 01', files: { 'notes.dat': 'mine' } });
  await openFiles(visit, { 'notes.dat': 'theirs' });
  await visit.sees('Nothing was opened yet');
  expect(await editorText(visit)).toBe('mine');

  await visit.click('Replace your version of notes.dat');
  await visit.sees('Replaced notes.dat.');
  expect(await editorText(visit)).toBe('theirs');
});

test('a report below the board of another file names its own', async () => {
  const chain = readFileSync('scenarios/slides/slides-n3-by-hand.chain', 'utf8');
  const visit = await follow({
    line: 'check a.chain',
    files: { 'a.chain': chain, 'b.chain': chain },
  });
  await finished(visit);
  expect(await visit.count('.result .subject')).toBe(0);

  await visit.page.getByLabel('File', { exact: true }).selectOption('b.chain');
  expect(await visit.text('.result > :first-child')).toBe('Result for a.chain');
});

test('on a phone, a link without files opens on its result', async () => {
  const visit = await open({ line: 'generate -n 3 -f 1', files: {} }, PHONE);
  await visit.page.locator('.report').waitFor();
  expect(await visit.page.locator('.questions').isVisible()).toBe(false);
});
