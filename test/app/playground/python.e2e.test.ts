import { writeFileSync } from 'node:fs';
import { afterAll, afterEach, beforeEach, describe, expect, test } from 'vitest';
import { formatSession, type Session } from '../../../src/app/playground/session.js';
import { TABS } from '../../../src/app/playground/tabs.js';
import { servedSite } from '../../docs/served-site.js';
import { printed } from '../../docs/shell.js';
import { Chromium, type Visit } from '../../explorer/browser/chromium.js';
import { sharedFolder } from '../../folder.js';
import { thoroughTest } from '../../law.js';
import { tool } from '../../tool.js';

const site = servedSite();
const chromium = new Chromium();
beforeEach((context) => chromium.start(context));
afterEach(() => Promise.all(chromium.visits.splice(0).map((it) => it.page.close())));
afterAll(() => chromium.close());

const folder = sharedFolder();
const { hint } = TABS.find(({ id }) => id === 'algorithm')!.starts![0]!;

function open(session?: Session): Promise<Visit> {
  const hash = session === undefined ? '' : `#${formatSession(session)}`;
  return chromium.visit(`${site.home}playground.html${hash}`);
}

/** The output for the current text and command line. */
async function output({ page }: Visit): Promise<string> {
  return (await page.locator('.result:not([aria-busy]) .report').textContent()) ?? '';
}

async function paste(visit: Visit, code: string): Promise<void> {
  await visit.page.locator('.cm-content').focus();
  await visit.press('Control+A');
  await visit.page.keyboard.insertText(code);
}

const code = async ({ page }: Visit) =>
  (await page.locator('.cm-line').allTextContents()).join('\n');

const downloads = ({ requests }: Visit) => requests.filter((url) => !/^(blob|data):/.test(url));

/** What a command prints in a terminal if early.py has this source. */
function transcript(command: string, source: string): Promise<string> {
  writeFileSync(`${folder}/early.py`, source);
  return printed(`sameview ${command}`, folder);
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

let shared: Visit | undefined;

/** Opens a session in a page that tests share, which starts Python from its memory snapshots. */
async function openShared(session: Session): Promise<Visit> {
  if (shared === undefined) {
    await open(session);
    shared = chromium.visits.pop()!;
    return shared;
  }
  shared.complaints.length = 0;
  await shared.page.evaluate(async (hash) => {
    location.hash = hash;
    await new Promise((resolve) => addEventListener('hashchange', resolve, { once: true }));
  }, formatSession(session));
  return shared;
}

const testing = (code: string, line = 'refute mine.py -n 3 -f 1') =>
  openShared({ line, files: { 'mine.py': floodSet(code) } });

const DEDENT = '';

/** The lines that a student types. The editor supplies all indentation. */
const HOMEWORK = [
  ...['class Process:', 'def __init__(self, p, n, f, value):', 'self.p, self.seen = p, {value}'],
  ...[DEDENT, 'def send(self, round, to):', 'return self.seen'],
  ...[DEDENT, 'def receive(self, round, inbox):', 'print(f"p{self.p} receives")'],
  'self.seen = self.seen.union(*inbox.values())',
  ...[DEDENT, 'def decide(self):', 'return min(self.seen)'],
  ...[DEDENT, DEDENT, 'def rounds(n, f):'],
];

describe('Python on the site', () => {
  test('a user can refute the example, explore the bug, and prove the fix', async (context) => {
    tool('Python', context);
    const visit = await open();
    const { page } = visit;
    await output(visit);
    expect(downloads(visit)).toHaveLength(1);
    await visit.click('Algorithm');
    const example = await code(visit);
    await page.getByLabel('File name').fill('early');
    await visit.press('Enter');
    const [verdict, diagram] = (await transcript('refute early.py -n 3 -f 1', example)).split(
      /(?=\n\n {13}round)|(?<=decision\n)/,
    );
    expect(await output(visit)).toContain(verdict! + diagram!);
    const heights = await page
      .locator('.cm-line')
      .evaluateAll((lines) => lines.map((it) => it.clientHeight));
    expect(Math.max(...heights), 'no line is wrapped').toBeLessThan(2 * Math.min(...heights) - 2);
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

    const [wrong, right] = Array.from(hint.matchAll(/“(.*?)”/g), ([, it]) => it!);
    const fixed = example.replace(wrong!, right!);
    const proof = await transcript('refute early.py -n 4 -f 1', fixed);
    expect(proof).toMatch(/^proven/);
    await paste(visit, fixed);
    await page.getByLabel('Command line').fill('refute early.py -n 4 -f 1');
    expect(await output(visit)).toContain(proof);
    expect(visit.complaints).toEqual([]);
    expect(downloads(visit).filter((url) => !url.startsWith(site.home))).toEqual([]);
    expect(new Set(downloads(visit)).size).toBe(downloads(visit).length);
  });

  test('a student’s code is never lost during a full homework session', async () => {
    const visit = await openShared({
      line: 'refute mine.py -n 3 -f 1 --timeout 600',
      files: { 'mine.py': '' },
    });
    const { page } = visit;
    const badge = (words: string) => page.locator('.verdict', { hasText: words }).waitFor();
    const append = async (line: string, text: string) => {
      await page.locator('.cm-line', { hasText: line }).click();
      await visit.press('End');
      await page.keyboard.type(text);
    };
    await page.locator('.cm-content').focus();
    for (const line of HOMEWORK) {
      if (line === DEDENT) await visit.press('Backspace');
      else await page.keyboard.type(`${line}\n`);
    }
    await page.keyboard.type('return f ');
    await append('def rounds', '');
    await visit.press('Backspace');
    await page.locator('.cm-line:has(.cm-lintRange-error)', { hasText: 'def rounds' }).waitFor();
    expect(await visit.violations()).toEqual([]);
    await page.keyboard.type(':');
    await append('def decide', '\nwhile True: pass');
    const looping = await code(visit);
    expect(looping).toContain('    def decide(self):\n        while True: pass\n        return');

    await visit.click('Chain');
    await badge('Accepted');
    await visit.click('Algorithm');
    expect(await code(visit)).toBe(looping);
    await page.reload();
    expect(await code(visit)).toBe(looping);
    // The search stays in its first execution.
    await visit.sees("following the lower bound's chain");
    await visit.click('Stop');
    await badge('Stopped');

    await page.locator('.cm-content').focus();
    await visit.press('Control+z');
    expect(await code(visit)).not.toBe(looping);
    await visit.press('Control+y');
    expect(await code(visit)).toBe(looping);
    await paste(visit, looping.replace('        while True: pass\n', ''));
    await badge('Refuted');
    await output(visit);
    expect(await visit.count('.picture svg')).toBe(1);
    expect(await visit.text('.trace')).toContain('(missing)');
    expect(await visit.text('.printed')).toMatch(/^(p\d receives\n){2}$/);
    expect(await visit.violations()).toEqual([]);

    await append('return f', '+ 1');
    await badge('Proven');
    await page.getByLabel('File name').fill('flood.py');
    await visit.press('Enter');
    const saved = await visit.saved('Download');
    expect(saved).toEqual({ name: 'flood.py', text: await code(visit) });
    expect(await output(visit)).toMatch(/^proven: flood satisfies/);
    await page.locator('.cm-content').focus();
    await visit.press('Escape', 'Tab');
    await expect.poll(() => visit.count('.cm-focused')).toBe(0);
    expect(await code(visit)).toBe(saved.text);
    expect(visit.complaints).toEqual([]);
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
    const visit = await testing(loop, 'refute mine.py -n 3 -f 1 --timeout 3');
    expect(await output(visit)).toMatch(/mine\.py:\d+:\d+: algorithm\.time: decide for p\d/);
    await paste(visit, floodSet('\n    def decide(self): return 1 in iter(int, 1)'));
    expect(await output(visit)).toMatch(/algorithm\.time: decide for p\d/);
    await paste(visit, floodSet(' pass'));
    expect(await output(visit)).toMatch(/^proven: mine satisfies [a-z, ]+\n/);
  });

  thoroughTest('"sameview run" gives each process its own os.environ', async () => {
    const code = `
    def __init__(self, p, n, f, value): self.seen, os.environ["V"] = set(), str(value)
    def decide(self): return int(os.environ["V"])
import os`;
    const visit = await testing(code, 'run mine.py 01 -f 1');
    expect(await output(visit)).toContain('p0 decides 0 and p1 decides 1');
  });

  thoroughTest('runs share neither their built-in modules nor their random numbers', async () => {
    const drawing = (code: string) => `import builtins, math, random\n${code}
print(random.random(), hasattr(math, "mine"))\n${floodSet(' pass')}`;
    const spoiling = 'math.mine = 1; builtins.min = builtins.max';
    const visit = await openShared({
      line: 'run mine.py 01 -f 1',
      files: { 'mine.py': drawing('') },
    });
    const printed: string[] = [];
    for (const [code, decision] of [
      [spoiling, 1],
      ['', 0],
      ['pass', 0],
    ] as const) {
      await output(visit);
      await paste(visit, drawing(code));
      expect(await output(visit)).toContain(`decides ${decision} after round 2`);
      printed.push((await visit.text('.printed')).split('\n')[0]!);
    }
    expect(printed.map((it) => it.split(' ')[1])).toEqual(['True', 'False', 'False']);
    expect(new Set(printed).size).toBe(3);
  });

  thoroughTest(
    'Python runs after a failed download, and if snapshots cannot be restored',
    async () => {
      const visit = await open();
      // The page receives each snapshot on a channel, and passes it to the next worker.
      await visit.page.evaluate(() => {
        const { set } = Map.prototype;
        Map.prototype.set = function (key, value) {
          return set.call(this, key, value instanceof Blob ? new Blob(['damaged']) : value);
        };
      });
      await visit.page.route('**/*.wasm', (route) => route.fulfill({ status: 404 }), { times: 1 });
      await visit.click('Algorithm');
      expect(await output(visit)).toContain('Cannot download Python');
      await paste(visit, floodSet('\n    def decide(self): return 0'));
      expect(await output(visit)).toMatch(/^refuted/);
      await paste(visit, floodSet(' pass'));
      expect(await output(visit)).toMatch(/^proven/);
    },
  );

  // This comes last, because the page then prepares seven interpreters for its next run.
  thoroughTest('a verdict that depends on the hash seed says so', async () => {
    const visit = await testing(`
    def __init__(self, p, n, f, value): self.seen = {("abort", "commit")[value]}
    def decide(self): return int(next(iter(self.seen)) == "commit")
print("loaded")`);
    expect(await output(visit)).toMatch(
      /^(proven|refuted).*This assumes.*with PYTHONHASHSEED=\d it decides/s,
    );
    expect(await visit.text('.printed')).toMatch(/^loaded\n/);
    // The second run restores each seed's snapshot.
    const first = await output(visit);
    await paste(visit, `${await code(visit)}\n`);
    expect(await output(visit)).toBe(first);
  });
});
