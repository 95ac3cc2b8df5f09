import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ExecutionScanner } from '../../../../src/proof/read/json/json-scanner.js';
import { anyModel, randomWalks, smallModel } from '../../../arbitraries.js';
import { draws, law, premise } from '../../../law.js';
import { aName, damaged, parsed, read, readStrictly, written } from '../reading.js';

/** The lines of some executions as they are written. */
const lines = fc
  .tuple(randomWalks(anyModel), fc.array(aName, { maxLength: 9 }))
  .map(([chain, names]) => written('ndjson', chain, names).toString().split('\n').slice(1, -1));

const line = fc.tuple(lines, fc.nat()).map(([all, i]) => Buffer.from(all[i % all.length]!));

const oddNumber = fc.constantFrom(
  ...'0,1,2,12,999,9999,10000,01,00,007,-1,-0,1.0,1e0,, 1,"1"'.split(','),
);
const oddLetter = fc.constantFrom(...'aα😀\\"\n\0\u001f\u007f\ufeff', '\\n', '\\"');
const oddName = fc.array(fc.oneof(oddLetter, fc.uint8Array({ maxLength: 2 })));

/**
 * Executions in the writer's spelling, in which a part is odd: near to what the scanner accepts, on
 * both sides.
 */
const odd = fc
  .record({
    inputs: fc.stringMatching(/^[01]{0,4}[012a]?$/),
    crashes: fc.option(
      fc.array(fc.tuple(oddNumber, oddNumber, fc.array(oddNumber, { maxLength: 3 })), {
        maxLength: 2,
      }),
      {
        nil: undefined,
      },
    ),
    witness: fc.option(oddNumber, { nil: undefined }),
    name: fc.option(oddName, { nil: undefined }),
  })
  .map(({ inputs, crashes, witness, name }) => {
    const list = crashes?.map(
      ([process, round, reaches]) =>
        `{"process":${process},"round":${round},"reaches":[${reaches}]}`,
    );
    const crashList = list ? `,"crashes":[${list}]` : '';
    const link = witness === undefined ? '' : `,"witness":${witness}`;
    const text = `{"inputs":"${inputs}"${crashList}${link}`;
    const named = name ? [',"name":"', ...name, '"'] : [];
    return Buffer.concat([text, ...named, '}'].map((part) => Buffer.from(part as string)));
  });

/** What the scanner makes of some bytes; undefined where it leaves them to the parser. */
function scanned(scanner: ExecutionScanner, bytes: Uint8Array, start = 0, end = bytes.length) {
  if (scanner.scan(bytes, start) !== end) return undefined;
  return { execution: scanner.execution, witness: scanner.witness };
}

law([fc.oneof(line, damaged(line), odd)], { numRuns: draws(10_000) })(
  'the fast scanner agrees with JSON.parse and the schema on every line that it accepts',
  (bytes) => {
    const quick = scanned(new ExecutionScanner(), bytes);
    if (premise(quick !== undefined)) expect(quick).toEqual(parsed(bytes));
  },
);

law([randomWalks(anyModel)], { numRuns: draws(200) })(
  'the scanner accepts whatever the writer writes with names in Latin or Greek letters',
  (chain) => {
    const scanner = new ExecutionScanner();
    const named = chain.steps.map((_, i) => (i % 2 === 0 ? `α^${i} é` : undefined));
    const texts = written('ndjson', chain, named).toString().split('\n').slice(1, -1);
    expect(texts.map((text) => scanned(scanner, Buffer.from(text)))).toEqual(chain.steps);
  },
);

test(
  'a line that differs from the previous line in any single byte gives the same result ' +
    'as in a fresh scanner',
  () => {
    const [first, second] = ['[1,2]', '[12]'].map((reaches) =>
      Buffer.from(
        `{"inputs":"01","crashes":[{"process":7,"round":3,"reaches":${reaches}},` +
          '{"process":8,"round":1,"reaches":[]}],"witness":2}',
      ),
    ) as [Buffer, Buffer];
    for (let i = 0; i < second.length; i++) {
      for (const byte of Buffer.from('0179,]}":[x\n')) {
        const spoilt = Buffer.from(second);
        spoilt[i] = byte;
        const scanner = new ExecutionScanner();
        const buffer = Buffer.concat([first, spoilt]);
        expect(scanned(scanner, buffer, 0, first.length)).toBeDefined();
        const quick = scanned(scanner, buffer, first.length);
        expect(quick).toEqual(scanned(new ExecutionScanner(), spoilt));
        if (quick !== undefined) expect(quick).toEqual(parsed(spoilt));
      }
    }
  },
);

test.each([
  '{"inputs":"0x"}',
  '{"inputs":"00","crashes":[{"process":x,"round":1,"reaches":[]}]}',
  '{"inputs":"00","crashes":[{"process":1,"round":x,"reaches":[]}]}',
  '{"inputs":"00","crashes":[{"Process":1,"round":1,"reaches":[]}]}',
  '{"inputs":"00","crashes":[{"process":1,"ground":1,"reaches":[]}]}',
  '{"inputs":"00","crashes":[{"process":1,"round":99999999999999999999,"reaches":[]}]}',
  '{"inputs":"00","crashes":[{"process":1,"round":1,"reaches":x}]}',
  '{"inputs":"00","crashes":[{"process":1,"round":1,"reaches":[0;1]}]}',
  '{"inputs":"00","crashes":[{"process":1,"round":1,"reaches":[]]}]}',
  '{"inputs":"00","crashes":[{"process":1,"round":1,"reaches":[]};]}',
  '{"inputs":"00","witness":x}',
  '{"inputs":"00","name":x}',
  '{"inputs":"00","name":x"}',
  '{"inputs":"00","name":"x}',
  '{"inputs":"00",}',
])('the scanner declines the malformed line %s, whatever bytes precede it', (line) => {
  for (const before of ['', '0}', '0]}', '0}]}', '0,"reaches":[]}]}'])
    expect(new ExecutionScanner().scan(Buffer.from(before + line), before.length)).toBe(-1);
});

test('the scanner accepts no execution name that a JSON parser rejects', () => {
  for (let first = 0; first < 256; first++)
    for (const second of [0x09, 0x22, 0x61, 0x7f, 0x80, 0xbf, 0xc0]) {
      const name = Buffer.of(first, second);
      const bytes = Buffer.concat([
        Buffer.from('{"inputs":"00","name":"'),
        name,
        Buffer.from('"}'),
      ]);
      const cut = Buffer.concat([bytes.subarray(0, -2), Buffer.from('}')]);
      for (const line of [bytes, cut]) {
        const quick = scanned(new ExecutionScanner(), line);
        if (quick !== undefined) expect(quick).toEqual(parsed(line));
      }
    }
});

/** Lines as neighbours in a chain are: mostly of one chain, some of them damaged, some odd. */
const neighbours = fc
  .tuple(
    fc.oneof(lines, fc.array(odd.map(String), { minLength: 1 })),
    fc.array(fc.oneof(fc.constant(undefined), damaged(line), odd)),
  )
  .map(([all, others]) =>
    all.flatMap((text, i) => [Buffer.from(text), ...(others[i] ? [others[i]] : [])]),
  );

law([neighbours], { numRuns: draws(3000) })(
  'the scanner’s cache of earlier lines never changes its result',
  (all) => {
    const [buffer, scanner] = [
      Buffer.concat(all.flatMap((bytes) => [bytes, Buffer.from('\n')])),
      new ExecutionScanner(),
    ];
    let start = 0;
    for (const bytes of all) {
      expect(scanned(scanner, buffer, start, start + bytes.length)).toEqual(
        scanned(new ExecutionScanner(), bytes),
      );
      start += bytes.length + 1;
    }
  },
);

law([fc.array(fc.oneof(line, damaged(line)), { minLength: 2, maxLength: 6 }), fc.boolean()], {
  numRuns: draws(1000),
})(
  'after forget(), lines in a new or overwritten buffer give the same results as in a ' +
    'fresh scanner',
  (all, isSame) => {
    const [scanner, room] = [
      new ExecutionScanner(),
      Buffer.alloc(Math.max(...all.map(({ length }) => length))),
    ];
    for (const bytes of all) {
      scanner.forget();
      bytes.copy(room);
      expect(scanned(scanner, isSame ? room : bytes, 0, bytes.length)).toEqual(
        scanned(new ExecutionScanner(), bytes),
      );
    }
  },
);

law(
  [
    fc.oneof(line, damaged(line)),
    fc.uint8Array({ maxLength: 9 }),
    fc.oneof(fc.uint8Array({ maxLength: 9 }), line),
  ],
  {
    numRuns: draws(1000),
  },
)('bytes around a line in the buffer do not affect the result', (bytes, before, after) => {
  const buffer = Buffer.concat([before, bytes, after]);
  const inside = scanned(
    new ExecutionScanner(),
    buffer,
    before.length,
    before.length + bytes.length,
  );
  expect(inside).toEqual(scanned(new ExecutionScanner(), bytes));
});

law([randomWalks(smallModel), fc.constantFrom('json', 'ndjson')], { numRuns: draws(300) })(
  'the reader gives the same results and positions when an escaped name forces it to ' +
    'bypass the fast scanner',
  async (chain, format) => {
    const [plain, defeated] = ['plain', '\n'].map((name) =>
      written(
        format,
        chain,
        chain.steps.map(() => name),
      ),
    );
    expect(await read([defeated!])).toEqual(await read([plain!]));
    expect(await readStrictly([defeated!])).toEqual(await readStrictly([plain!]));
  },
);
