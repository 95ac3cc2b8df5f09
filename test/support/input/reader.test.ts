import { expect, test } from 'vitest';
import { invalid } from '../../../src/support/input/diagnostic.js';
import { type Reader, read, WholeReader } from '../../../src/support/input/reader.js';
import { slowTest } from '../../law.js';
import { found, type RejectionCase, testRejections } from '../../refusals.js';

/** The whole text, if it has no more than 9 bytes. */
const whole = (text: string) =>
  read([Buffer.from(text)], () => new WholeReader(9, (bytes) => Buffer.from(bytes).toString()));

/** Names the chunks that it is given, until one is `stop`. */
class Chunks implements Reader<string> {
  readonly limit = 9;
  readonly #texts: string[] = [];

  write(chunk: Uint8Array): string | undefined {
    const text = Buffer.from(chunk).toString().trim();
    this.#texts.push(text);
    return text === 'stop' ? this.#texts.join() : undefined;
  }

  end(): string {
    return `${this.#texts.filter((text) => text !== '').join()} and no more`;
  }
}

const ROWS: readonly RejectionCase<string>[] = [
  ['more bytes than its reader reads', 'p0: [] a!\n', 'format.too-long', '1:1'],
];

testRejections('an input is rejected for', ROWS, async (text) => {
  const result = await read(
    [Buffer.from(text)],
    () => new WholeReader(9, () => invalid('usage', undefined, '')),
  );
  return typeof result === 'object' ? found(result.diagnostic) : undefined;
});

test('an input exactly at the reader’s size limit is accepted', async () => {
  expect(await whole('p0: [] a\n')).toBe('p0: [] a\n');
});

test('an input is read to its end, or until the reader returns a result', async () => {
  const chunks = (...texts: readonly string[]) => texts.map((text) => Buffer.from(text));
  const reader = () => new Chunks();
  expect(await read(chunks('p0:\n', 'a\n', 'b\n'), reader)).toBe('p0:,a,b and no more');
  expect(await read(chunks('p0:\n', 'stop', 'b\n'), reader)).toBe('p0:,stop');
});

slowTest('an endless input is closed when it exceeds the size limit', async () => {
  let isOpen = true;
  async function* source() {
    try {
      for (;;) yield Buffer.alloc(1 << 20, ' ');
    } finally {
      isOpen = false;
    }
  }
  await read(source(), () => new Chunks());
  expect(isOpen).toBe(false);
});
