import { expect, test } from 'vitest';
import { labelParts } from '../../../src/draw/model/label.js';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../folder.js';

const write = writerIn(sharedFolder());

test('a long label is wrapped', async () => {
  const label = 'the world in which the last process hears nothing';
  const { stdout, stderr } = await sameview(`draw 000 '000 p0@1-p2 # ${label}' '000 p0@1'`);
  expect(stdout).toContain('the world in');
  expect(stdout).toContain('nothing');
  expect(stdout).not.toContain(label);
  expect(stderr).toBe('');
});

test('a note says that a label is too long for a title', async () => {
  const { stdout, stderr } = await sameview(`draw 000 '000 p0@1-p2 # ${'very '.repeat(13)}long'`);
  expect(stdout).not.toContain('very');
  expect(stderr).toContain("execution 1's label is left out");
});

test.each([
  "'000 p0@1-p2'",
  "'000 p0@1' '000 p0@1-p2'",
  "000 '000 p0@1-p2' '000 p0@1'",
  "'000 p0@1' --failures byzantine",
])('the titles of %s have no process names inside notation', async (executions) => {
  const { stdout } = await sameview(`draw ${executions} --process-names Ann,Bob,Eve`);
  expect(stdout).toContain('Ann');
  expect(stdout).not.toContain('@');
});

test('the headings of a sketch are prose above its gaps too', async () => {
  const file = write('a.chain', 'sameview/chain 1\nn=4 f=2\n0000\n≈ 0000 p0@2\n≈ 0000 p0@1\n');
  const { stdout } = await sameview(`draw '${file}' --width 300`);
  expect(stdout).toContain('gap: lose');
  expect(stdout).not.toContain('@');
});

test.each([
  ['A_{2,1}', ['A|2,1|']],
  ['E_{1,2}^0 p3@2:p1..p2', ['E|1,2|0', ' ', 'p|3|', '@2:', 'p|1|', '..', 'p|2|']],
  ['C p3@2', ['C||', ' ', 'p|3|', '@2']],
  [String.raw`C^{\varnothing}`, ['C||∅']],
  ['C^{p,S_{all}}', ['C||p,Sₐₗₗ']],
])('the title %s is mathematics', (title, expected) => {
  const parts = labelParts(title).map((it) =>
    it.kind === 'plain' ? it.text : `${it.base}|${it.below}|${it.above}`,
  );
  expect(parts).toEqual(expected);
});

test.each(['text', 'svg'])('the outline of a sketch says in %s that it is one', async (format) => {
  const stdin = 'n=3 f=1\n000\n≈ 111\n';
  expect((await sameview(`draw - --outline --format ${format}`, { stdin })).stdout).toContain(
    'sketch',
  );
});

test('a link with a caption still has the notation of its executions', async () => {
  expect((await sameview('draw -n 4 -f 2 --link 3 --caption hi')).stdout).toContain('γ_2 =');
});

test('the hint for an animation does not put SVG into a PNG file', async () => {
  expect((await sameview('draw -n 3 -f 1 --animate -o x.png')).stderr).toContain('-o FILE.svg');
});
