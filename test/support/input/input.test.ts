import fc from 'fast-check';
import { expect, test } from 'vitest';
import { openInput } from '../../../src/support/input/input.js';
import { Reading } from '../../../src/support/input/reading.js';
import { law } from '../../law.js';
import { placeOf } from '../../refusals.js';

/** What the format of a text is, and where it shows. */
async function formatOf(text: string): Promise<string | undefined> {
  const { format } = await openInput([Buffer.from(text)]);
  return format && `${format.name} ${placeOf(format.at)}${format.isDeclared ? '' : ', it seems'}`;
}

test.each([
  ['the first line', 'sameview/proof 1\n', 'proof 1:1'],
  ['the first line after comments', '# mine\n\n  # too\n  sameview/run 1', 'run 4:3'],
  ['the field "format"', '{"format":"sameview/shard"}', 'shard 1:11 #/format'],
  [
    'the field "format" after other fields',
    '{"a":{"b":[1]},\n"c":"d", "format" : "sameview/run"',
    'run 2:21 #/format',
  ],
  ['a process at the beginning of the first line', '\n  p12 : a!\n', 'run 2:3, it seems'],
  ['a process with two digits', 'p12: a!\n', 'run 1:1, it seems'],
  ['a process with a name', '# mine\n  p12 my bank: a!\n', 'run 2:3, it seems'],
  ['a process with a name and no events', 'p0 bank:\np1 shop: []\n', 'run 1:1, it seems'],
  ['a vector clock in some line', 'sent\n\nhost {"host":12, "other":3}\n', 'log 1:1, it seems'],
  ['a vector clock at its beginning', 'host {"host":1}\n', 'log 1:1, it seems'],
  ['a vector clock in JSON', '{"event":"a",\n"clock":{"host":1}}\n', 'log 1:1, it seems'],
  ['a vector clock under another name', '{"vector_clock":{"host":1}}\n', 'log 1:1, it seems'],
  ['a vector clock with a two-digit count', '{"vectorClock":{"host":12}}\n', 'log 1:1, it seems'],
  ['a list of spans in JSON', '{"resourceSpans":[]}\n', 'spans 1:1, it seems'],
  ['a span in JSON', '{"data":[\n{"spanID" : "1"}]}\n', 'spans 1:1, it seems'],
  ['a name without a number, and an event', 'top0: a!\n', 'run 1:1, it seems'],
])('the format is detected from %s', async (_, text, format) => {
  expect(await formatOf(text)).toBe(format);
});

test.each([
  ['a process in the middle of a line', 'my p0: a!\n'],
  ['a process with a name in the middle of a line', 'see p1 below: a\n'],
  ['a word that only ends like a process', 'top0: a\n'],
  ['a word that only begins like a process', 'p0a: a\n'],
  ['a process and a time', 'p0 at 12:30\n'],
  ['a format in the middle of a line', 'see sameview/run 1\n'],
  ['an unknown name', 'sameview/novel 1\n'],
  ['a name that every object has', 'sameview/constructor 1\n'],
  ['a field "format" in a nested object', '{"a":{"format":"sameview/run"}}'],
  ['a field "format" in a string', '{"a":"\\"format\\":\\"sameview/run\\""}'],
  ['a field "format" of a second object', '{}{"format":"sameview/run"}'],
  ['a value that is not the format', '{"format":1,"b":"sameview/run"}'],
  ['other text', 'buy milk\n'],
  ['an empty file', ''],
])('no format is detected from %s', async (_, text) => {
  expect(await formatOf(text)).toBeUndefined();
});

test('format detection reads only the first 64 kB', async () => {
  const comments = (bytes: number) => `${'#'.repeat(bytes - 1)}\n`;
  expect(await formatOf(`${comments(60_000)}sameview/run 1\n`)).toBe('run 2:1');
  expect(await formatOf(`${comments(70_000)}sameview/run 1\n`)).toBeUndefined();
  expect(await formatOf(`p0: ${'. '.repeat(35_000)}\n`)).toBe('run 1:1, it seems');
});

const chunkSizes = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1 });

const runs = fc.constantFrom(
  '\ufeff# a\nsameview/run 1\np0:\n',
  '{"format":"sameview/run"}',
  '{"a":"}","format":"sameview/run"}',
);

law([runs, chunkSizes])(
  'the detected format and the text do not depend on chunk boundaries',
  async (text, lengths) => {
    const bytes = Buffer.from(text);
    function* chunks() {
      for (let [start, i] = [0, 0]; start < bytes.length; i++) {
        const length = lengths[i % lengths.length]!;
        yield bytes.subarray(start, start + length);
        start += length;
      }
    }
    const input = await openInput(chunks());
    const read: Buffer[] = [];
    for await (const chunk of input) read.push(Buffer.from(chunk));
    expect(input.format?.name).toBe('run');
    expect(Buffer.concat(read).toString()).toBe(`${text.replace(/^\ufeff|\n$/g, '')}\n`);
  },
);

test('an input that is open already is not opened again', async () => {
  const input = await openInput([Buffer.from('p0:\n')]);
  expect(await openInput(input)).toBe(input);
});

/** Chunks that count how many of them were asked for, and know whether reading goes on. */
class Source {
  asked = 0;
  isOpen = true;

  constructor(readonly chunks: Iterable<Uint8Array>) {}

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    try {
      for (const chunk of this.chunks) {
        this.asked++;
        yield chunk;
      }
    } finally {
      this.isOpen = false;
    }
  }
}

test('format detection stops reading as soon as the format is known', async () => {
  const source = new Source(Array.from(' p0:\n p1:\n', (char) => Buffer.from(char)));
  expect((await openInput(source)).format?.name).toBe('run');
  expect(source.asked).toBe(8);
});

test('format detection gives up on an unknown format after 64 kB', async () => {
  const source = new Source(Array.from({ length: 4 }, () => Buffer.alloc(1 << 16, 'a')));
  expect((await openInput(source)).format).toBeUndefined();
  expect(source.asked).toBe(1);
});

test('JSON is detected after any amount of leading whitespace', async () => {
  const blanks = Buffer.alloc(1 << 16, ' ');
  expect((await openInput([blanks, Buffer.from('{}')])).isJson).toBe(true);
});

test.each([
  ['little-endian byte order', [0xff, 0xfe, 0x61, 0x00]],
  ['big-endian byte order', [0xfe, 0xff, 0x00, 0x61]],
])('UTF-16 in %s is rejected by strict parsing', async (_, bytes) => {
  const input = await openInput([Uint8Array.from(bytes)], new Reading(true));
  expect(input).toMatchObject({
    format: undefined,
    isJson: false,
    fault: { code: 'format.encoding', at: { line: 1, column: 1 } },
  });
});

test('text that starts with only the first byte of a byte-order mark is kept intact', async () => {
  for (const bytes of [Buffer.from('Ａ'), Buffer.from('ÿa', 'latin1')]) {
    const { head, fault } = await openInput([bytes]);
    expect(fault).toBeUndefined();
    expect(Buffer.from(head.subarray(0, bytes.length)).equals(bytes)).toBe(true);
  }
});

test('closing an input closes its source stream', async () => {
  const source = new Source([Buffer.from('p0:\n'), Buffer.from('p1:\n')]);
  await (await openInput(source)).close();
  expect(source.isOpen).toBe(false);
});

test('breaking out of a loop over an input closes its source stream', async () => {
  const source = new Source([Buffer.from('p0:\n'), Buffer.from('p1:\n')]);
  for await (const _ of await openInput(source)) break;
  expect(source.isOpen).toBe(false);
});
