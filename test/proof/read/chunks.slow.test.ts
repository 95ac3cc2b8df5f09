import fc from 'fast-check';
import { expect, test } from 'vitest';
import { JsonReader } from '../../../src/proof/read/json/json.js';
import { draws, law } from '../../law.js';
import { CASES } from '../../rejects/cases.js';
import { anyCase, chainBytes, damaged, read, readStrictly } from './reading.js';

const MARK = Buffer.from('\ufeff');

/** Chains with or without a byte-order mark and line ends of Windows, some of them damaged. */
const files: fc.Arbitrary<Buffer> = fc
  .tuple(fc.oneof(chainBytes, damaged(chainBytes), damaged(anyCase)), fc.boolean(), fc.boolean())
  .map(([bytes, hasMark, isWindows]) => {
    const text = isWindows
      ? Buffer.from(bytes.toString('latin1').replaceAll('\n', '\r\n'), 'latin1')
      : bytes;
    return hasMark ? Buffer.concat([MARK, text]) : text;
  });

/** The bytes in chunks that end at the given shares of the length; some may be empty. */
function cutAt(bytes: Buffer, shares: readonly number[]): Buffer[] {
  const ends = [
    ...shares.map((share) => Math.floor(share * bytes.length)).sort((a, b) => a - b),
    bytes.length,
  ];
  return ends.map((end, i) => Buffer.from(bytes.subarray(ends[i - 1] ?? 0, end)));
}

function* singly(bytes: Buffer): Generator<Buffer> {
  for (const byte of bytes) yield Buffer.from([byte]);
}

law([files, fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { maxLength: 6 })], {
  numRuns: draws(1000),
})(
  'a file gives the same result and error position however it is split into chunks',
  async (bytes, shares) => {
    const chunks = cutAt(bytes, shares);
    expect(await read(chunks)).toEqual(await read([bytes]));
    expect(await readStrictly(chunks)).toEqual(await readStrictly([bytes]));
  },
);

law([files], { numRuns: draws(300) })(
  'reading a file byte by byte gives the same result as reading it at once',
  async (bytes) => {
    expect(await read(singly(bytes))).toEqual(await read([bytes]));
  },
);

test('every invalid test file gives the same result when read byte by byte', async () => {
  for (const { title, bytes } of CASES) {
    expect({ title, ...(await read(singly(bytes))) }).toEqual({ title, ...(await read([bytes])) });
    expect({ title, ...(await readStrictly(singly(bytes))) }).toEqual({
      title,
      ...(await readStrictly([bytes])),
    });
  }
});

test('the input source may reuse its buffer once the next chunk is requested', async () => {
  for (const { title, bytes } of CASES) {
    const buffer = Buffer.alloc(7);
    const reused = function* (): Generator<Buffer> {
      for (let at = 0; at < bytes.length; at += buffer.length) {
        buffer.fill(0xff);
        yield buffer.subarray(0, bytes.copy(buffer, 0, at));
      }
    };
    expect({ title, ...(await read(reused())) }).toEqual({ title, ...(await read([bytes])) });
  }
});

test('the JSON reader reads the new contents when a buffer is reused', () => {
  const [steps, buffer] = [[] as unknown[], Buffer.alloc(88)];
  const reader = new JsonReader(
    () => ({
      labels: 'none',
      take: (step) => step.kind === 'step' && steps.push(step.execution.crashes) > 0,
    }),
    {},
  );
  reader.write(
    Buffer.from('{"format":"sameview/chain","version":1,"model":{"n":3,"f":1,"rounds":2}}\n'),
  );
  // In the second line the crash stands where that of the first one stood.
  for (const round of [1, 2]) {
    const crash = `{"process":0,"round":${round},"reaches":[1,2]}`;
    const line = `{"inputs":"000","crashes":[${crash}],"witness":2}`;
    buffer.write(`${line.padEnd(buffer.length - 1)}\n`);
    reader.write(buffer);
  }
  expect(steps).toEqual([1, 2].map((round) => [{ process: 0, round, reaches: [1, 2] }]));
});
