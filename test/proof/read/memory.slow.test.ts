import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { Checker } from '../../../src/kernel/chain/checker.js';
import { readChain } from '../../../src/proof/check/library.js';
import { type ChainFormat, type ChainWriter, chainWriter } from '../../../src/proof/write/write.js';
import { sampled } from '../../law.js';
import { x } from '../../notation.js';

const MODEL = { n: 3, f: 1, rounds: 1 };

/** Executions that make a chain when they follow one another round and round. */
const LAP = [
  { execution: x('000'), witness: 1 },
  { execution: x('000 p0@1-p2'), witness: 1 },
  { execution: x('000 p0@1'), witness: 2 },
  { execution: x('000 p0@1-p2'), witness: 2 },
];
setFlagsFromString('--expose-gc');
const collect: () => void = runInNewContext('gc');

/** How many bytes are in use once everything that can be forgotten is. */
function inUse(): number {
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/**
 * A true chain that goes to and fro for so many executions, made as it is read; `spoil` changes the
 * text of each execution.
 */
function* endless(
  format: ChainFormat,
  executions: number,
  spoil: (text: string) => string,
): Generator<Buffer> {
  const writer = chainWriter(format);
  writer.begin(MODEL);
  let text = taken(writer);
  for (let i = 0; i < executions; i++) {
    const { execution, witness } = LAP[i % LAP.length]!;
    writer.execution(execution, i === 0 ? undefined : witness, undefined);
    text += spoil(taken(writer));
    if (text.length < 1 << 16) continue;
    yield Buffer.from(text);
    text = '';
  }
  writer.end();
  yield Buffer.from(text + taken(writer));
}

const taken = (writer: ChainWriter): string => Buffer.from(writer.take()).toString();

const asWritten = (text: string): string => text;
const spaced = (text: string): string => text.replace(':', ': ');

const CHAINS = [
  ['chain', 200_000, 'as it is written', asWritten],
  ['ndjson', 200_000, 'as it is written', asWritten],
  ['json', 200_000, 'as it is written', asWritten],
  ['ndjson', 12_000, 'with blanks, so that a parser reads it', spaced],
  ['json', 12_000, 'with blanks, so that a parser reads it', spaced],
] as const;

test.each(sampled(CHAINS))(
  '%s: memory use stays constant while reading %i executions %s',
  async (format, executions, _, spoil) => {
    const checker = new Checker(MODEL);
    const used: number[] = [];
    // Three early and three late samples, because each costs a full garbage collection.
    const samples = [1, 3, 5, 11, 13, 15].map((sixteenths) => (sixteenths * executions) / 16);
    const result = await readChain(endless(format, executions, spoil), {
      model: () => undefined,
      execution: (execution, witness) => {
        if (samples.includes(checker.count)) used.push(inUse());
        return checker.push(execution, witness)?.fault.path;
      },
    });
    expect(result.kind).toBe('complete');
    expect(checker.verdict()).toMatchObject({ kind: 'accepted', links: executions - 1 });
    // Unreferenced buffers are sometimes freed a little later than they are collected.
    const [early, late] = [Math.min(...used.slice(0, 3)), Math.min(...used.slice(3))];
    expect(late - early).toBeLessThan(4e6);
  },
);
