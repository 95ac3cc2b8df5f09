import fc from 'fast-check';
import { expect } from 'vitest';
import { readableText } from '../../../src/support/input/bytes.js';
import { LINE_FEED, LineSplitter, MAX_LINE_BYTES } from '../../../src/support/input/lines.js';
import { law, premise, slowTest } from '../../law.js';

/** The lines of the chunks, up to one that is `stop`, each with its number, and the result. */
function cut(chunks: readonly Buffer[], { stop, first }: { stop?: string; first?: number } = {}) {
  const lines: [number, string][] = [];
  const cutter = new LineSplitter<string>((bytes, start, end, line) => {
    const text = readableText(bytes.subarray(start, end));
    lines.push([line, text]);
    return text === stop ? 'stopped' : undefined;
  }, first);
  for (const chunk of chunks) {
    const result = cutter.write(chunk);
    if (result) return { lines, result };
  }
  return { lines, result: undefined };
}

const chunks = fc
  .array(fc.string({ unit: fc.constantFrom('a', 'b', '\n') }).map((text) => Buffer.from(text)))
  .map((all) => [...all, Buffer.from('\n')]);

const linesOf = (all: readonly Buffer[]) => Buffer.concat(all).toString().split('\n').slice(0, -1);

law([chunks, fc.nat(9)])(
  'input is split into numbered lines, regardless of chunk boundaries',
  (all, first) => {
    const lines = linesOf(all).map((text, i) => [first + i, text]);
    expect(cut(all, { first })).toEqual({ lines, result: undefined });
  },
);

law([chunks, fc.infiniteStream(fc.boolean())])(
  'input is split into the same lines whether or not the caller locates some line ends itself',
  (all, knows) => {
    const [lines, known]: [[number, string][], boolean[]] = [[], []];
    let isKnown = false;
    const cutter = new LineSplitter<never>(
      (bytes, start, end, line, told) => {
        lines.push([line, readableText(bytes.subarray(start, end))]);
        known.push(told === isKnown);
        isKnown = false;
        return undefined;
      },
      1,
      (bytes, start) => {
        const end = knows.next().value ? bytes.indexOf(LINE_FEED, start) : -1;
        isKnown = end >= 0;
        return end;
      },
    );
    for (const chunk of all) cutter.write(chunk);
    expect(lines).toEqual(cut(all).lines);
    expect(known).not.toContain(false);
  },
);

law([chunks])('no more lines are read once the callback returns a result', (all) => {
  const texts = linesOf(all);
  const index = texts.indexOf('a');
  const { lines, result } = cut(all, { stop: 'a' });
  expect(result).toBe(index < 0 ? undefined : 'stopped');
  if (premise(index >= 0)) expect(lines.map(([, text]) => text)).toEqual(texts.slice(0, index + 1));
});

const chunkings = (length: number) => [
  [Buffer.alloc(length, 'a')],
  [Buffer.alloc(length - 1, 'a'), Buffer.from('a')],
  Array.from({ length: 16 }, (_, i) =>
    Buffer.alloc(Math.floor(length / 16) + (i < length % 16 ? 1 : 0), 'a'),
  ),
];

slowTest('the line length limit does not depend on chunk boundaries', () => {
  const end = Buffer.from('\n');
  for (const longest of chunkings(MAX_LINE_BYTES)) {
    const whole = [Buffer.from('x\n'), ...longest, end];
    for (const chunks of [whole, [Buffer.concat(whole)]]) {
      const { lines, result } = cut(chunks);
      expect([result, lines.length, lines[1]?.[1].length]).toEqual([undefined, 2, MAX_LINE_BYTES]);
    }
  }
  for (const tooLong of chunkings(MAX_LINE_BYTES + 1))
    for (const chunks of [tooLong, [Buffer.concat([...tooLong, end])]]) {
      const { lines, result } = cut([Buffer.from('x\n'), ...chunks]);
      expect(lines.length).toBe(1);
      expect(result).toMatchObject({
        diagnostic: { code: 'format.too-long', at: { line: 2, column: 1 } },
      });
    }
});

slowTest('a long line may arrive byte by byte', () => {
  const bytes = Array.from({ length: 1 << 18 }, () => Buffer.from('a'));
  expect(cut([...bytes, Buffer.from('\n')]).lines[0]?.[1].length).toBe(1 << 18);
});
