import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type ChainJudgement, judgeChain } from '../../../../src/proof/check/library.js';
import { readInBlocks } from '../../../../src/proof/check/parallel/read-in-blocks.js';
import type { CheckPool } from '../../../../src/proof/check/parallel/task.js';
import { invalidHeader } from '../../../../src/proof/check/read-and-check.js';
import { StepCheck } from '../../../../src/proof/check/step-check.js';
import { explainFaults } from '../../../../src/proof/faults/explain-fault.js';
import { faultyChain } from '../../../../src/proof/faults/faults.js';
import type { ChainHeader } from '../../../../src/proof/read/step.js';
import type { ChainRequirements } from '../../../../src/proof/requirements/requirements.js';
import type { Invalid } from '../../../../src/support/input/diagnostic.js';
import { type Input, openInput } from '../../../../src/support/input/input.js';
import { sameview } from '../../../app/cli/sameview.js';
import { draws, slowLaw } from '../../../law.js';
import { x } from '../../../notation.js';
import { damaged } from '../../read/reading.js';
import { localPool } from './pool.js';

const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;

const TEXT = await generated('-n 4 -f 2');
const FILES = [
  TEXT,
  // The same chain from all 1 to all 0.
  TEXT.replace(/\b[01]{4}\b/g, (inputs) => inputs.replace(/./g, (it) => `${1 - Number(it)}`)),
  TEXT.replaceAll('\n', '\r\n'),
  TEXT.replace(/p(\d)/g, (_, p) => `p${Number(p) + 1}`).replace('rounds=2', 'rounds=2 first=1'),
  await generated('-n 4 -f 2 --from 9 --count 99'),
  await generated('-n 4 -f 2 --count 99 --no-names'),
  await generated('-n 3 -f 2 -r 2 --failures message-loss'),
  await generated('-n 4 -f 2 --format ndjson'),
];

/** Edits that keep the syntax, so that it takes the kernel or a requirement to notice them. */
const EDITS: readonly ((line: string) => string)[] = [
  () => '',
  (line) => line + line,
  (line) => line.replace(/^~p\d/, '~p3').replace(/"witness":\d/, '"witness":3'),
  (line) => line.replace(/^~p\d/, '~').replace(/,"witness":\d/, ''),
  (line) => line.replace(/\b0(\d\d)/, '1$1'),
  (line) => line.replace('@2', '@3'),
  (line) => line.replace('~', '∼'),
  (line) => line.replace(/ (?=p\d@)/, '\n'),
  (line) => `1. ${line}`,
  (line) => line.replace(/-p\d/, '-p9'),
];

const edited = fc
  .tuple(
    fc.constantFrom(...FILES, await generated('-n 4 -f 2 --format json')),
    fc.array(fc.tuple(fc.noBias(fc.nat()), fc.constantFrom(...EDITS)), { maxLength: 3 }),
  )
  .map(([text, edits]) => {
    const lines = text.split(/(?<=\n)/);
    for (const [at, edit] of edits) lines[at % lines.length] = edit(lines[at % lines.length]!);
    return Buffer.from(lines.join(''));
  });

const anyRequirements = fc.constantFrom<ChainRequirements>(
  {},
  { claim: 'bound' },
  { claim: 'similar' },
  { witnesses: true },
  { links: 40 },
  { links: 149 },
  { mostLinks: 100 },
  { from: x('0000'), to: x('1111') },
  { executions: [x('0000')] },
);

/** What the user gets to see, including the links that are shown side by side. */
function report(judgement: ChainJudgement, requirements: ChainRequirements) {
  if (judgement.kind === 'accepted') return judgement;
  const links = judgement.faults.filter(
    (it) => it.kind === 'rejected' && it.rejected.fault.code.startsWith('link.'),
  );
  return { ...judgement, faults: explainFaults(judgement, requirements, 'all'), links };
}

async function inBlocks(
  input: Input,
  options: { requirements?: ChainRequirements; all?: boolean },
  pool: CheckPool,
  blockSize: number,
): Promise<ChainJudgement> {
  const { all = false } = options;
  const start = (header: ChainHeader) => new StepCheck(header, { ...options, gaps: 'reject' });
  const { consumer, end } = await readInBlocks(input, { supplied: {}, start }, pool, blockSize);
  const { first } = input.reading;
  const found = consumer ? consumer.finish(end) : invalidHeader(end as Invalid);
  if (!found.faults.isEmpty) return faultyChain(found, consumer?.model, first, all);
  return { kind: 'accepted', verdict: found.verdict!, ...(first !== 0 && { first }) };
}

function* chunksOf(bytes: Buffer) {
  for (let at = 0; at < bytes.length; at += 333) yield bytes.subarray(at, at + 333);
}

slowLaw(
  [
    fc.oneof({ weight: 4, arbitrary: edited }, damaged(edited)),
    anyRequirements,
    fc.boolean(),
    fc.noBias(fc.integer({ min: 40, max: 2500 })),
  ],
  { numRuns: draws(600) },
)('a parallel check matches a sequential one', async (bytes, requirements, all, blockSize) => {
  const [one, other] = [await openInput(chunksOf(bytes)), await openInput(chunksOf(bytes))];
  const split = await inBlocks(one, { requirements, all }, localPool(), blockSize);
  const sequential = await judgeChain(other, requirements, all);
  // A repeated first line makes a proof in pieces, which is never given to the threads.
  if (other.reading.notes.some((it) => it.message.includes('separate statements'))) return;
  expect(report(split, requirements)).toEqual(report(sequential, requirements));
  // The note on a label is added after the reading, where `inBlocks` has stopped.
  const onReading = other.reading.notes.filter(({ message }) => !message.startsWith('the label'));
  expect(one.reading.notes).toEqual(onReading);
});

test.each(FILES.map((text, i) => [i, text] as const))(
  'the worker pool checks most of the links of sample file %i',
  async (_, text) => {
    const pool = localPool();
    const input = await openInput(chunksOf(Buffer.from(text)));
    const judgement = await inBlocks(input, {}, pool, 2000);
    const checked = (pool.results as { verdict?: { links: number } }[]).reduce(
      (sum, it) => sum + (it?.verdict?.links ?? 0),
      0,
    );
    expect(judgement.kind === 'accepted' && checked / judgement.verdict.links).toBeGreaterThan(0.7);
  },
);

test('the main thread does not reread lines that the worker pool has accepted', async () => {
  const pool = localPool();
  const run = pool.run;
  // Spoils a line in the middle of each block after the block was checked.
  pool.run = async (task) => {
    const result = await run(task);
    if (task.kind === 'block' && task.bytes.length === 3000) task.bytes.fill(0x78, 1500, 1520);
    return result;
  };
  const input = await openInput(chunksOf(Buffer.from(TEXT)));
  expect((await inBlocks(input, {}, pool, 3000)).kind).toBe('accepted');
});

test('reading stops soon after the first error, however long the input is', async () => {
  let chunks = 0;
  function* endless() {
    yield Buffer.from('sameview/chain 1\nn=3 f=1 rounds=1\n000\n');
    for (; ; chunks++) yield Buffer.from(`~p1 ${chunks === 5 ? '010' : '000'}\n`.repeat(100));
  }
  const judgement = await inBlocks(await openInput(endless()), {}, localPool(), 800);
  expect(judgement).toMatchObject({ right: 500, faults: [{ at: { line: 504 } }] });
  expect(chunks).toBeLessThan(20);
});
