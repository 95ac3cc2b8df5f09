import { readFileSync } from 'node:fs';
import { afterAll, afterEach, beforeEach, expect, test } from 'vitest';
import { commandFor, type FileType } from '../../../src/app/playground/files/file-type.js';
import { parseSession } from '../../../src/app/playground/session.js';
import { TABS, tabForType } from '../../../src/app/playground/tabs.js';
import { packText } from '../../../src/explorer/editor/packed-text.js';
import { FORMATS } from '../../../src/support/input/format.js';
import { sharedChromium, type Visit } from '../../explorer/browser/chromium.js';
import { editorText } from '../../explorer/browser/tapping.js';

const PAGE = new URL('../../../dist/playground.html', import.meta.url).href;

const chromium = sharedChromium();
let visit: Visit;

// The tests share one page, because loading the playground takes longer than most of them.
beforeEach(async () => {
  if (visit !== undefined) return;
  visit = await chromium.visit(PAGE, { permissions: ['clipboard-read', 'clipboard-write'] });
  chromium.visits.pop();
});
afterEach(() => expect(visit?.complaints.splice(0) ?? []).toEqual([]));
afterAll(() => visit?.expectQuiet());

const commandLine = () => visit.page.getByLabel('Command line');
const fileMenu = () => visit.page.getByLabel('File', { exact: true });
const shownFile = () => visit.page.getByLabel('File name').inputValue();

async function verdict(): Promise<string> {
  return (await visit.page.locator('.verdict:not(.working)').textContent())!;
}

/** Opens files from the disk, and waits until the first is shown. */
async function openFiles(files: Record<string, string>): Promise<void> {
  await visit.page.locator('[type=file]').setInputFiles(
    Object.entries(files).map(([name, text]) => ({
      name,
      mimeType: 'text/plain',
      buffer: Buffer.from(text),
    })),
  );
  await expect.poll(shownFile).toBe(Object.keys(files)[0]);
}

/** Enters a command line, and returns what it prints. */
async function run(line: string): Promise<string> {
  await commandLine().fill(line);
  await commandLine().press('Enter');
  await verdict();
  return visit.text('.result');
}

async function copiedFragment(): Promise<string> {
  await visit.click('Copy URL');
  await visit.sees('Copied a link');
  return new URL(await visit.page.evaluate(() => navigator.clipboard.readText())).hash.slice(1);
}

async function reload(): Promise<void> {
  await visit.page.reload();
  // Only the first request for the page is expected at the end.
  visit.requests.splice(visit.requests.lastIndexOf(PAGE), 1);
}

function follow(fragment: string): Promise<void> {
  return visit.page.evaluate((hash) => {
    history.replaceState(undefined, '', `#${hash}`);
    dispatchEvent(new Event('hashchange'));
  }, fragment);
}

async function expectUnchecked(name: string, subject: RegExp): Promise<void> {
  expect(await verdict()).toMatch(subject);
  expect(await visit.count('.verdict.good')).toBe(0);
  expect(await visit.page.getByRole('button', { name: `Check ${name}` }).isVisible()).toBe(true);
}

const TYPES = [...Object.keys(FORMATS), 'algorithm'] as FileType[];

/** A file of each type. A new format needs one, or this does not compile. */
const SAMPLES: Readonly<Record<FileType, string>> = {
  chain: 'scenarios/slides/slides-n3-by-hand.chain',
  proof: 'scenarios/lemmas/proof-by-hand-shorter.proof',
  simplices: 'scenarios/problems/simplices-open-face/lonely.simplices',
  windows: 'scenarios/failures/liars-by-hand/liars.windows',
  run: 'scenarios/slides/33-domino-effect/domino.run',
  replication: 'scenarios/replication/replicate-slides/slides.json',
  'replication-trace': 'scenarios/replication/trace-new-leader/log.ndjson',
  shard: 'test/compat/files/shards/1.json',
  assignment: 'examples/starters/homework.json',
  scenario: 'scenarios/replication/trace-new-leader/scenario.json',
  log: 'scenarios/recovery/recover-log-from-windows/windows.log',
  spans: 'test/topics/rollback-recovery/format/spans/files/opentelemetry.json',
  algorithm: 'examples/floodset/floodset.ts',
};

test.each(TYPES)('a verdict names its file if another %s is on the screen', async (type) => {
  const path = SAMPLES[type];
  const extension = /\.\w+$/.exec(path)![0];
  const alice = `alice-${type}${extension}`;
  const bob = `bob-${type}${extension}`;
  const text = readFileSync(path, 'utf8');

  // The files would join the previous test's document if that had an assignment.
  await follow('commands');
  await openFiles({ [alice]: text, [bob]: `${text}\n` });
  const line = await commandLine().inputValue();
  expect(line.split(/ -[nf] /)[0]).toBe([...commandFor(type), alice].join(' '));
  expect(await visit.text('nav [aria-pressed=true]')).toBe(tabForType(type).title);
  const own = await verdict();
  expect(own).not.toContain(alice);
  expect(await visit.text('.result')).not.toMatch(/format\.|file\.unreadable/);

  await fileMenu().selectOption(bob);
  await expectUnchecked(bob, new RegExp(`^${alice}: ${own}$`, 'i'));

  await visit.click(`Check ${bob}`);
  expect(await commandLine().inputValue()).toBe(line.replace(alice, bob));
  expect(await visit.page.locator('.offer').isVisible()).toBe(false);
});

test.each(TABS)('in the $title tab, an unknown file is shown, and has no verdict', async (tab) => {
  await follow(tab.id);
  await openFiles({ [`${tab.id}.dat`]: 'Hello' });
  await visit.sees(`Added ${tab.id}.dat to this document`);
  expect(await editorText(visit)).toBe('Hello');
  await expectUnchecked(`${tab.id}.dat`, /^\S.*: \w/);
});

test('the badge, a link and a reload follow the file on the screen', async () => {
  const right = readFileSync(SAMPLES.chain, 'utf8');
  const files = { 'right.chain': right, 'wrong.chain': right.replace(/^~p1/m, '~p2') };
  const line = 'check right.chain wrong.chain';
  await openFiles({ ...files, 'unread.chain': right });
  await run(line);
  expect([await verdict(), await visit.text('.failures')]).toEqual([
    'Accepted',
    'wrong.chain: rejected',
  ]);

  await fileMenu().selectOption('wrong.chain');
  await reload();
  expect([await shownFile(), await verdict()]).toEqual(['wrong.chain', 'Rejected']);

  const fragment = await copiedFragment();
  expect(parseSession(fragment)).toEqual({ line, files, shown: 'wrong.chain' });
  await follow(fragment);
  expect(await shownFile()).toBe('wrong.chain');
});

test('a typed line writes its file on Enter, and asks before it replaces an edit', async () => {
  await follow(packText(JSON.stringify({ line: 'view 01', files: {} })));
  await commandLine().fill('generate -n 3 -f 1 -o h');
  await visit.sees('Save h in this document');
  await run('generate -n 3 -f 1 -o hw.chain');
  expect(await fileMenu().locator('option').allTextContents()).toEqual(['hw.chain']);

  await visit.page.locator('.cm-content').fill('mine');
  await run('generate -n 4 -f 1 -o hw.chain');
  expect(await editorText(visit)).toBe('mine');
  await visit.click('Replace your version of hw.chain');
  expect(await editorText(visit)).toContain('n=4');

  await visit.click('Remove file');
  await visit.sees('Save hw.chain in this document');
  expect(await fileMenu().locator('option').count()).toBe(0);
});

test('later commands find a worksheet’s assignment, but no URL contains it', async () => {
  await follow(packText(JSON.stringify({ line: 'view 01', files: {} })));
  const first = 'worksheet --exercises witness -o ws.html';
  const [key] = /sameview worksheet .*/.exec(await run(first))!;
  const sheet = await visit.saved('Download ws.html');
  const assignment = await editorText(visit);

  expect(await run(key)).toContain('Download key.html');
  expect(await run(first)).toContain('These are the exercises in ws.assignment.json');
  expect(await visit.saved('Download ws.html')).toEqual(sheet);
  await run('worksheet ws.assignment.json --solution --format form -o answers/ada.txt');
  const graded = await run('grade ws.assignment.json answers -o grades.csv');
  expect(graded.match(/Download \S+?csv|1 correct/g)).toEqual(['Download grades.csv', '1 correct']);

  await visit.click('Copy URL');
  await visit.sees('No link was copied. A link to the grade command');
  await run('check answers/ada.txt');
  await reload();
  await visit.click('Copy URL');
  await visit.sees('No link was copied. The command reads answers/ada.txt');
  await run('view 01 -f 1');
  expect(parseSession(await copiedFragment())).toEqual({ line: 'view 01 -f 1', files: {} });
  await commandLine().fill('workshet --salt secret');
  await visit.click('Copy URL');
  await visit.sees('No link was copied. Fix the error');

  await openFiles({ 'secret.json': assignment });
  expect(parseSession(new URL(visit.page.url()).hash.slice(1))).toBeUndefined();
});

test('grading a zip archive says that it needs a terminal', async () => {
  const files = {
    'hw.json': readFileSync(SAMPLES.assignment, 'utf8'),
    'class.zip': [80, 75, 3, 4],
  };
  await follow(packText(JSON.stringify({ line: 'grade hw.json class.zip', files })));
  expect(await verdict()).toBe('Error');
  expect(await visit.text('.report')).toMatch(/zip archive is not available here.*terminal/s);
});
