import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedChromium, type Visit } from '../../../explorer/browser/chromium.js';
import { sharedFolder } from '../../../folder.js';
import { tool } from '../../../tool.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';

searchInTestProcess();

const chromium = sharedChromium({ reusesTabs: true });
const folder = sharedFolder();

const PHONE = { viewport: { width: 390, height: 760 } };
const SIGNED = '-n 4 -f 2 --failures byzantine --signatures --validity sender';

async function open(options: string | readonly string[], hash = ''): Promise<Visit> {
  const words = typeof options === 'string' ? options.split(' ') : options;
  const visit = await chromium.visit((await chromium.write(['explore', ...words])) + hash, PHONE);
  await visit.page.locator('.board svg').waitFor();
  return visit;
}

test.each([
  ['floodset -n 4 -f 2 -r 2', 'Round 2 of 2', 'p3’s round-1 message to p0'],
  ['phase-king -n 4 -f 1 --failures byzantine', 'Round 4 of 4', 'p1’s round-4 message to p3'],
  [`dolev-strong ${SIGNED} -r 2`, 'Round 2 of 2', 'p1’s round-2 message to p3'],
])('the page of %s opens with the violation visible on a phone', async (options, round, cause) => {
  const visit = await open(`--algorithm ${options}`);
  expect(await visit.text('h2')).toBe(round);
  const words = await visit.page.locator('.board [role=img]').getAttribute('aria-label');
  expect(words).toMatch(new RegExp(`Led to the violation: .*${cause}`));
  expect(await visit.count('.board .decided .sv-change')).toBe(2);
  expect(await visit.count('td .marked')).toBeGreaterThan(0);
  await expect.poll(() => isLastMarkInView(visit)).toBe(true);
  expect(await visit.violations()).toEqual([]);
});

test('a page opens on an early wrong decision, and draws it before the next round', async () => {
  const visit = await open([
    ...'--algorithm hasty-floodset -n 3 -f 1 --run'.split(' '),
    '011 p0@1-p2',
  ]);
  await expect.poll(() => visit.text('h2')).toBe('Round 1 of 2');
  const left = (selector: string) =>
    visit.page
      .locator(selector)
      .evaluateAll((all) => all.map((it) => it.getBoundingClientRect().x));
  const [boundary] = await left('.board .sv-boundary');
  const frames = await left('.board rect.sv-change');
  expect(frames.map((x) => Math.abs(x - boundary!) < 10)).toEqual([true, false]);
  await visit.page.setViewportSize({ width: 760, height: 390 });
  expect(await visit.page.locator('h2').isVisible()).toBe(true);
});

test('a URL with round=0 opens on the initial state instead of the violation', async () => {
  const visit = await open(
    '--algorithm floodset -n 4 -f 2 -r 2',
    '#run=1110+p0@2:p1+p3@1:p0&round=0',
  );
  await visit.sees('Violates agreement');
  expect(await visit.text('h2')).toBe('Initial state');
});

test('the page starts with a warning if n is too small for the algorithm', async () => {
  const visit = await open('--algorithm phase-king -n 4 -f 1 --failures byzantine');
  expect(await visit.text('main > *')).toBe(
    'n=4 is too small for f=1: phase king requires n > 4f.',
  );
});

test.each([
  ['phase-king -n 4 -f 1 --failures byzantine', '1111 p1*3:p3=0 p1*4:p3=0'],
  ['phase-king -n 5 -f 2 --failures byzantine', '01011 p1*1:p0=0,p4=nothing'],
  [`dolev-strong ${SIGNED}`, '1000 p0*1:p2=nothing,p3=nothing p1*2:p3=nothing'],
  ['eig-majority -n 4 -f 1 --failures byzantine', '0011 p0*2:p3=[1,1,1]'],
])(
  'on a phone, message labels and click targets overlap nothing (algorithm %s, execution %s)',
  async (options, run) => {
    const visit = await open(['--algorithm', ...options.split(' '), '--run', run]);
    await visit.page.locator('.board .bead, .board text.sv-label').first().waitFor();
    expect(await coverings(visit)).toEqual([]);
  },
);

test('a Python counterexample is a recording that the reader steps through', async (context) => {
  const python = tool('Python', context);
  writeFileSync(
    `${folder}/mine.py`,
    `class Process:
    def __init__(self, p, n, f, value): self.value, self.tag = value, '</script><b>'
    def send(self, round, to): return self.value
    def receive(self, round, inbox): self.value = min([self.value, *inbox.values()])
    def decide(self): return self.value
def rounds(n, f): return f
`,
  );
  const options = ['--algorithm', `${folder}/mine.py`, '--python', python, '-n', '4', '-f', '2'];
  const visit = await open(options);
  await visit.sees('Violates agreement');
  expect(await visit.text('h2')).toBe('Round 2 of 2');
  expect(await visit.count('[data-handle], td button, #worker, input:not([readonly])')).toBe(0);
  expect(await isLastMarkInView(visit)).toBe(true);
  expect(await visit.violations()).toEqual([]);
  await visit.press('ArrowLeft');
  expect(await visit.text('[data-head=Sends]')).toMatch(/^all: [01]/);
  expect(await visit.text('tbody')).toContain("tag='</script><b>'");
  await visit.page.goto(visit.page.url().replace(/(#.*)?$/, '#run=0000&round=1'));
  await visit.sees('is not the one that this page has recorded');
  await visit.click('Why it must fail', 'link');
  await visit.page.locator('h2.link-title:not(:empty)').waitFor();
});

test('the page for a correct Python algorithm says that it is proven', async (context) => {
  tool('Python', context);
  const line = 'explore --algorithm examples/floodset/floodset.py -n 3 -f 1';
  const { stdout, stderr, exit } = await sameview(line);
  expect([stderr, exit]).toEqual([expect.stringContaining('No counterexample was found'), 0]);
  const visit = await chromium.visit(chromium.save(stdout));
  await visit.sees('Proven: every execution satisfies');
});

test.each(['floodset -n 12 -f 2 -r 2', 'hasty-floodset -n 12 -f 2', 'floodset -n 120 -f 2 -r 2'])(
  'the page of refute %s opens on the counterexample, and draws the processes that it names',
  async (options) => {
    const file = `${folder}/large.html`;
    const { stdout, exit } = await sameview(`refute ${options} -o ${file}`);
    expect(exit).toBe(1);
    const visit = await chromium.visit(chromium.save(readFileSync(file, 'utf8')));
    await visit.page.locator('.drawing svg').first().waitFor();

    const caption = await visit.text('.outcome');
    expect(caption).toContain(/agreement: p\d+ decides.*/.exec(stdout)?.[0]);
    const drawn = await visit.page.locator('.drawing text').allTextContents();
    expect(drawn).toEqual(expect.arrayContaining(caption.match(/p\d+/g) ?? []));
    expect(await visit.violations()).toEqual([]);
  },
);

test('on a phone, long process names stay clear of the cells of the table', async () => {
  const names = 'Alexandria,Thessaloniki,Rome';
  const file = `${folder}/names.html`;
  await sameview(`refute floodset -n 3 -f 1 -r 1 --process-names ${names} -o ${file}`);
  const visit = await chromium.visit(chromium.save(readFileSync(file, 'utf8')), PHONE);
  await visit.page.locator('.board svg').waitFor();
  const overflows = await visit.page
    .locator('tbody th')
    .evaluateAll((cells) => cells.map((cell) => cell.scrollWidth - cell.clientWidth));
  expect(overflows).toEqual([0, 0, 0]);
  expect(await visit.overflow()).toBeLessThanOrEqual(0);
});

/** Whether the last marked message is fully on the screen, and not under a pinned column. */
function isLastMarkInView({ page }: Visit): Promise<boolean> {
  return page.evaluate(() => {
    const boxes = (selector: string) =>
      [...document.querySelectorAll(selector)].map((it) => it.getBoundingClientRect());
    const marks = boxes('.board :is(.sv-forged, .sv-lost.sv-changed, .sv-message.sv-changed)');
    const last = marks.sort((a, b) => a.right - b.right).at(-1)!;
    const [names] = boxes('[data-scrolled] .pinned-names:not([hidden])');
    const [decisions] = boxes('.pinned-decisions:not([hidden])');
    const isBetween = last.left >= (names?.right ?? 0) && last.right <= (decisions?.left ?? 390);
    return isBetween && last.bottom <= window.innerHeight;
  });
}

/** The labels and beads that overlap another one, an arrowhead or the end of a lost message. */
function coverings({ page }: Visit): Promise<string[]> {
  return page.evaluate(() => {
    const all = <E extends Element>(selector: string) => [
      ...document.querySelectorAll<E>(`.board ${selector}`),
    ];
    const frames = all('text.sv-label').map((it) => it.previousElementSibling!);
    const boxes = [...frames, ...all('.bead')].map((it) => (it as SVGGraphicsElement).getBBox());
    const heads = all<SVGGeometryElement>('.sv-head').map((it) => {
      const { x, y } = it.getPointAtLength(it.getTotalLength());
      return new DOMRect(x - 6, y - 6, 12, 12);
    });
    const bars = all<SVGGraphicsElement>('.sv-stop').map((it) => it.getBBox());
    const overlap = (a: DOMRect, b: DOMRect) =>
      a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
    if (heads.length === 0) return ['no arrowheads'];
    return boxes
      .filter((a) => [...boxes, ...heads, ...bars].some((b) => a !== b && overlap(a, b)))
      .map(({ x, y }) => `${x},${y}`);
  });
}
