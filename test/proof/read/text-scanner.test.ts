import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type ChainSink, SinkAdapter } from '../../../src/proof/check/chain-sink.js';
import { readSteps } from '../../../src/proof/read/read.js';
import { TextScanner } from '../../../src/proof/read/text-scanner.js';
import { openInput } from '../../../src/support/input/input.js';
import { sameview } from '../../app/cli/sameview.js';
import { anyVariant, randomWalks } from '../../arbitraries.js';
import { draws, slowLaw } from '../../law.js';
import { aName, damaged, inOrder, written } from './reading.js';

/** Mostly valid numbers, and those at which a scanner might go wrong. */
const number = fc.oneof(
  { weight: 6, arbitrary: fc.integer({ min: 1, max: 11 }).map(String) },
  { weight: 1, arbitrary: fc.constantFrom('0', '12', '13', '00', '01', '0001', '00001', '') },
);
const list = fc.array(number, { maxLength: 3 }).map((all) => all.map((it) => `p${it}`).join());
const failure = fc
  .tuple(number, fc.constantFrom(...'@@@@!?/:'), number, fc.constantFrom(':', '-', '-', ''), list)
  .map(([process, kind, round, sign, named]) => ` p${process}${kind}${round}${sign}${named}`);
const ending = fc.constantFrom('', '', ' ', '#', ' # a', ' #   b', ' #     c', '# \0', ',', '\t');

/** Lines reuse a few failures, sometimes with a suffix, since the scanner remembers them. */
const oddLines = fc.array(failure, { minLength: 1, maxLength: 4 }).chain((failures) => {
  const reused = fc.tuple(fc.constantFrom(...failures), fc.constantFrom('', '', '', '1', ',p11'));
  const link = fc.tuple(
    fc.constantFrom('~p1 ', '~p1 ', '~p1 ', '~ ', '~p11 ', '~p12 ', '~p0 ', '~p ', '~', ' ~p1 '),
    fc.constantFrom(
      ...['0', '0', '0', '1', '9', ':', '/', '', '00'].map((it) => `01010101010${it}`),
    ),
    fc.array(reused, { maxLength: 3 }),
    ending,
  );
  const line = fc.oneof({ weight: 5, arbitrary: link.map((it) => it.flat(3).join('')) }, ending);
  return fc.array(line, { maxLength: 30, size: 'max' });
});
const odd = fc
  .tuple(fc.constantFrom('', ' first=1'), oddLines)
  .map(([first, lines]) =>
    Buffer.from(
      `sameview/chain 2\nn=12 f=3 rounds=3${first}\n${'0'.repeat(12)}\n${lines.join('\n')}`,
    ),
  );
const usual = fc
  .tuple(randomWalks(anyVariant), fc.array(aName, { maxLength: 9 }))
  .map(([chain, names]) => written('chain', chain, names));

/** Everything that a sink is told, and the result. The sink objects to one execution. */
async function told(bytes: Buffer, size: number, stop: number, kind: object, isFast: boolean) {
  const all: unknown[] = [];
  const sink: ChainSink = {
    model: (model) => void all.push(model),
    execution: (...given) => (all.push(given) === stop ? ['crashes', 0, 'round'] : undefined),
    continueAfterError: (...given) => all.push(given) > 0,
    ...kind,
  };
  const input = await openInput(lent(bytes, size));
  const { consumer, end } = await readSteps(input, {
    supplied: {},
    start: (header) => new SinkAdapter(sink, header),
    ...(!isFast && { textFrom: 1 }),
  });
  const result = consumer?.finish(end) ?? end;
  return { all, result, notes: input.reading.notes };
}

/** Chunks that all use the same memory, as those of a file do. */
function* lent(bytes: Buffer, size: number) {
  const room = Buffer.alloc(size);
  for (let at = 0; at < bytes.length; at += size) {
    const length = bytes.copy(room, 0, at);
    yield length === size ? room : room.subarray(0, length);
  }
}

const sinks = fc.constantFrom(
  {},
  { needsNames: true },
  { ignoresNames: true },
  { continueAfterError: undefined },
);

slowLaw(
  [fc.oneof(odd, odd, usual, damaged(usual)), fc.constantFrom(70, 150, 9999), fc.nat(9), sinks],
  {
    numRuns: draws(2000),
  },
)(
  'reading any input gives the same result with and without the fast scanner, errors included',
  async (...given) => {
    expect(await told(...given, true)).toEqual(await told(...given, false));
  },
);

test('the fast scanner reads the new crash, not a cached one, from a reused buffer', async () => {
  const head = 'sameview/chain 1\nn=4 f=2 rounds=2\n0000\n'.padEnd(59, ' ');
  const chunk = (round: number) => `~p1 0000 p0@${round}\n`.padEnd(59, ' ');
  const bytes = Buffer.from(`${[head, chunk(1), chunk(2), chunk(1)].join('\n')}\n`);
  expect(await told(bytes, 60, 0, {}, true)).toEqual(await told(bytes, 60, 0, {}, false));
});

slowLaw([randomWalks(anyVariant)])(
  'the scanner reads every link that the writer writes',
  (chain) => {
    const steps = chain.steps.map(({ execution }) => ({ execution, witness: undefined }));
    const scanner = new TextScanner(chain.model.n, 0);
    const bytes = written('chain', { ...chain, steps });
    let end = bytes.indexOf('\n~');
    for (const { execution } of steps.slice(1)) {
      const start = end + 1;
      end = bytes.indexOf('\n', start);
      expect(scanner.scan(bytes, start)).toBe(end);
      expect(scanner.execution).toEqual(inOrder(execution));
    }
  },
);

test.each([
  [40, '-f 3 --from 99999'],
  [4, '-f 3 -r 3 --failures message-loss'],
  [5, '-f 3 --failures one-per-round'],
  [6, '-f 4 --strategy short'],
])(
  'the fast scanner reads every link of "generate -n %i %s" without the fallback parser',
  async (n, options) => {
    const { stdout } = await sameview(`generate -n ${n} ${options} --count 100`);
    const lines = stdout.slice(stdout.indexOf('\n~') + 1).split(/(?<=\n)/);
    const [bytes, scanner] = [Buffer.from(lines.join('')), new TextScanner(n, 0)];
    let end = -1;
    expect(lines.length).toBeGreaterThanOrEqual(99);
    for (const line of lines) {
      end = scanner.scan(bytes, end + 1);
      expect(end, line).toBeGreaterThan(0);
    }
  },
);
