import { readFileSync } from 'node:fs';
import { afterAll, afterEach, beforeEach, describe, expect, test } from 'vitest';
import { PYTHON_START } from '../../src/playground/python/start.js';
import { formatSession, type Session } from '../../src/playground/session.js';
import { readmeExample } from '../../tools/site/readme-example.js';
import { servedSite } from '../docs/served-site.js';
import { Chromium, type Visit } from '../explorer/browser/chromium.js';

/** Every run starts several interpreters, which is slow on a busy machine. */
const PATIENCE = 300_000;

const site = servedSite();
const chromium = new Chromium();
beforeEach((context) => chromium.start(context));
afterEach(() => Promise.all(chromium.visits.splice(0).map((it) => it.page.close())));
afterAll(() => chromium.close());

const README = readFileSync('README.md', 'utf8');
const EARLY = readmeExample().files['early.py'] as string;

async function open(session?: Session): Promise<Visit> {
  const hash = session === undefined ? '' : `#${formatSession(session)}`;
  const visit = await chromium.visit(`${site.home}playground.html${hash}`);
  visit.page.setDefaultTimeout(PATIENCE);
  return visit;
}

/** The output for the current text and command line. */
async function output({ page }: Visit): Promise<string> {
  return (await page.locator('.result:not([aria-busy]) pre:not(:empty)').textContent()) ?? '';
}

async function paste(visit: Visit, code: string): Promise<void> {
  await visit.page.locator('.cm-content').focus();
  await visit.press('Control+A');
  await visit.page.keyboard.insertText(code);
}

const downloads = ({ requests }: Visit) => requests.filter((url) => !/^(blob|data):/.test(url));

/** The README's output for a command, with its wrapped lines joined. */
function transcript(command: string): string {
  const printed = README.split(`sameview ${command}\n`)[1]!.split('```')[0]!;
  return printed.replace(/(?<=^.{80,})\n {4}(?=\S)/gm, ' ');
}

/** FloodSet, with some methods replaced. */
const floodSet = (code: string) => `class FloodSet:
    def __init__(self, p, n, f, value): self.seen = {value}
    def send(self, round, to): return self.seen
    def receive(self, round, inbox): self.seen = self.seen.union(*inbox.values())
    def decide(self): return min(self.seen)
def rounds(n, f): return f + 1
class Process(FloodSet):${code}
`;

const testing = (code: string, line = 'refute mine.py -n 3 -f 1') =>
  open({ line, files: { 'mine.py': floodSet(code) } });

describe('Python on the site', { timeout: 2 * PATIENCE }, () => {
  test('the README’s example is refuted, explored, fixed and proven', async () => {
    const visit = await open();
    const { page } = visit;
    await output(visit);
    expect(downloads(visit)).toHaveLength(1);
    await visit.click('Algorithm');
    const lines = await page.locator('.cm-line').allTextContents();
    expect(lines.join('\n')).toBe(EARLY);
    await paste(visit, EARLY);
    expect(await output(visit)).toContain(transcript('refute early.py -n 3 -f 1'));
    await page.locator('.picture svg').waitFor();
    expect(await visit.violations()).toEqual([]);

    await visit.click('Explore');
    const explorer = page.frameLocator('iframe');
    await explorer.getByText('Violates agreement').waitFor();
    await explorer.getByLabel('Change p0’s input').press('Enter');
    await explorer.getByText('This execution satisfies').waitFor();
    expect(await explorer.getByLabel('Execution', { exact: true }).inputValue()).toMatch(/^111 /);
    expect(await visit.violations()).toEqual([]);
    await explorer.getByRole('button', { name: 'Search all executions' }).click();
    await explorer.getByText('Violates agreement').waitFor();
    await visit.click('Close');

    const [wrong, right] = Array.from(PYTHON_START.hint.matchAll(/“(.*?)”/g), ([, it]) => it!);
    const fixed = EARLY.replace(wrong!, right!);
    expect(fixed).toContain(/^\+( +self.*)/m.exec(README)![1]);
    await paste(visit, fixed);
    await page.getByLabel('Command line').fill('refute early.py -n 4 -f 2');
    expect(await output(visit)).toContain(transcript('refute early.py -n 4 -f 2'));
    expect(visit.complaints).toEqual([]);
    expect(downloads(visit).filter((url) => !url.startsWith(site.home))).toEqual([]);
    expect(new Set(downloads(visit)).size).toBe(downloads(visit).length);
  });

  test('errors show the file and the line', async () => {
    const visit = await testing('\n    def decide(self): return 1 // 0');
    expect(await output(visit)).toMatch(
      /mine\.py:8:\d+: algorithm\.threw.*ZeroDivisionError.*8 │ .*1 \/\/ 0/s,
    );
    await paste(visit, 'class Process\n');
    expect(await output(visit)).toContain("SyntaxError: expected ':' (mine.py:1)");
    await paste(visit, 'import numpy\n');
    expect(await output(visit)).toContain('the playground has only the standard library');
  });

  test('an infinite loop is stopped, even in C, and the page keeps working', async () => {
    const loop = `
    def decide(self):
        while True:
            try: sum(it for it in range(100))
            except BaseException: pass`;
    const visit = await testing(loop, 'refute mine.py -n 3 -f 1 --timeout 5');
    expect(await output(visit)).toMatch(/mine\.py:\d+:\d+: algorithm\.time: decide for p\d/);
    await paste(visit, floodSet('\n    def decide(self): return 1 in iter(int, 1)'));
    expect(await output(visit)).toMatch(/algorithm\.time: decide for p\d/);
    await paste(visit, floodSet(' pass'));
    expect(await output(visit)).toMatch(/^proven: mine satisfies [a-z, ]+\n/);
  });

  test('a verdict that depends on the hash seed says so', async () => {
    const visit = await testing(`
    def __init__(self, p, n, f, value): self.seen = {("abort", "commit")[value]}
    def decide(self): return int(next(iter(self.seen)) == "commit")
print("loaded")`);
    expect(await output(visit)).toMatch(
      /^loaded\n(proven|refuted).*This assumes.*with PYTHONHASHSEED=\d it decides/s,
    );
  });

  test('run gives each process its own copy of a library’s data', async () => {
    const code = `
    def __init__(self, p, n, f, value): self.seen, os.environ["V"] = set(), str(value)
    def decide(self): return int(os.environ["V"])
import os`;
    const visit = await testing(code, 'run mine.py 011 -f 1');
    expect(await output(visit)).toContain('p0 decides 0 and p1 decides 1');
  });

  test('a failed download is reported, and the next edit tries again', async () => {
    const visit = await open();
    await visit.page.route('**/*.wasm', (route) => route.fulfill({ status: 404 }), { times: 1 });
    await visit.click('Algorithm');
    expect(await output(visit)).toContain('Cannot download Python');
    await paste(visit, floodSet(' pass'));
    expect(await output(visit)).toMatch(/^proven/);
  });
});
