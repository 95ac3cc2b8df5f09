import { expect, test } from 'vitest';
import { BufferedWriter } from '../../../src/commands/framework/output/write-content.js';

/** A target whose chunks go out when they are told to. */
function target() {
  const chunks: {
    readonly text: string;
    readonly done: () => void;
    readonly fail: (error: Error) => void;
  }[] = [];
  const write = (text: string | Uint8Array) =>
    new Promise<void>((done, fail) => {
      chunks.push({ text: String(text), done, fail });
    });
  return { chunks, write };
}

/** Lets everything happen that is not waiting for a chunk to go out. */
const meanwhile = () => new Promise((resolve) => setImmediate(resolve));

test('the next chunk can be produced during a write, but is written after it', async () => {
  const { chunks, write } = target();
  const out = new BufferedWriter({ write });
  await out.write('a');
  const second = out.write('b');
  await meanwhile();
  expect(chunks.map(({ text }) => text)).toEqual(['a']);
  chunks[0]?.done();
  await second;
  expect(chunks.map(({ text }) => text)).toEqual(['a', 'b']);
});

test('end() waits for the last write to finish', async () => {
  const { chunks, write } = target();
  const out = new BufferedWriter({ write });
  await out.write('a');
  let isAtEnd = false;
  const end = out.end().then(() => {
    isAtEnd = true;
  });
  await meanwhile();
  expect(isAtEnd).toBe(false);
  chunks[0]?.done();
  await end;
});

test.each(['write', 'end'] as const)('a failed write is reported by the next %s', async (next) => {
  const { chunks, write } = target();
  const out = new BufferedWriter({ write });
  await out.write('a');
  chunks[0]?.fail(new Error('no space'));
  await meanwhile();
  await expect(next === 'write' ? out.write('b') : out.end()).rejects.toThrow('no space');
});
