import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Forgery } from '../../../src/model/failures/adversary.js';
import { formatNumbered, parseByzantineExecution } from '../../../src/model/notation/notation.js';
import { readData, writeData } from '../../../src/topics/algorithms/algorithm/data-text.js';
import { Recorder } from '../../../src/topics/algorithms/engine/runtime/recorder.js';
import { unicodeText } from '../../any-text.js';
import { draws, law, slowLaw } from '../../law.js';

const FRAGMENTS = [
  ...'01p*=:,[]{}()\'"\\ -@!%“’\n\ud800',
  'p0*1',
  'p1',
  'nothing',
  'null',
  '1n',
  '\\u',
];
const noise = fc.array(fc.constantFrom(...FRAGMENTS), { maxLength: 12 }).map((it) => it.join(''));
const aString = fc.oneof(noise, unicodeText({ maxLength: 5 }), fc.constant('__proto__'));

const { data } = fc.letrec((tie) => ({
  data: fc.oneof(
    { maxDepth: 3 },
    aString,
    fc.oneof(fc.double(), fc.bigInt(), fc.constantFrom(true, false, null, undefined)),
    fc.array(tie('data'), { maxLength: 3 }),
    fc.array(fc.tuple(aString, tie('data')), { maxLength: 3 }).map(Object.fromEntries),
  ),
}));

/** Executions with 4 processes and 2 rounds. */
const anExecution = fc
  .uniqueArray(
    fc.tuple(fc.nat(7), fc.array(fc.option(data.map(writeData)), { minLength: 4, maxLength: 4 })),
    { minLength: 1, selector: ([slot]) => slot },
  )
  .chain((all) => fc.tuple(fc.constant(all), fc.subarray([1, 2, 3], { minLength: 1 })))
  .map(([all, offsets]) => {
    const omissions = all
      .toSorted(([a], [b]) => a - b)
      .map(([slot, texts]): Forgery => {
        const process = slot >> 1;
        const peers = offsets.map((it) => (process + it) % 4).sort();
        const forged = Object.fromEntries(peers.flatMap((q) => (texts[q] ? [[q, texts[q]]] : [])));
        return { process, round: 1 + (slot % 2), kind: 'send', peers, forged };
      });
    return { inputs: [0, 1, 1, 0], crashes: [], omissions };
  });

function parsed(text: string, first = 0) {
  const notation = parseByzantineExecution(text, 0, first);
  if (notation.kind === 'invalid') throw new Error(`cannot parse ${text}`);
  const { omissions = [], ...rest } = notation.execution;
  return { ...rest, omissions: omissions.map((it) => ({ ...it, peers: it.peers.toSorted() })) };
}

law([data], { numRuns: draws(2000) })('a message round-trips through its text form', (message) => {
  expect(readData(writeData(message))).toEqual(message);
});

law([data], { numRuns: 500 })('message text has no characters special to Windows shells', (it) => {
  expect(writeData(it)).toMatch(/^[^"%“”„\p{C}]+$/u);
});

law([anExecution, fc.nat(1)], { numRuns: draws(400) })(
  'an execution with forged messages reads back unchanged from its notation',
  (execution, first) => {
    expect(parsed(formatNumbered(execution, first), first)).toEqual(execution);
  },
);

test('a process’s forged messages for one round may be written in several parts', () => {
  expect(parsed('000 p0* p0*1:p2=1 p1*2=0 p0*1:p1=nothing')).toEqual(
    parsed('000 p0*1:p1=nothing, p2=1 p1*2=0'),
  );
});

slowLaw([noise], { numRuns: 4000 })(
  'any text parses as a message or throws a SyntaxError',
  (text) => {
    let message: unknown;
    try {
      message = readData(text);
    } catch (error) {
      return error instanceof SyntaxError;
    }
    return expect(readData(writeData(message))).toEqual(message);
  },
);

slowLaw([fc.constantFrom('', 'p0*', 'p0*1=', 'p0*1:p1='), noise], { numRuns: 4000 })(
  'any text parses as a Byzantine execution or gives an error at a column within the text',
  (start, rest) => {
    const text = `000 ${start}${rest}`;
    const notation = parseByzantineExecution(text);
    const column =
      notation.kind === 'invalid' ? notation.fault.column : notation.columnOf(['omissions', 0]);
    return column >= 1 && column <= text.length + 1;
  },
);

const MODEL = { n: 4, f: 4, rounds: 2, failures: 'send-omission', adversary: 'byzantine' } as const;

slowLaw([anExecution])(
  'the record of the running execution, kept to report hangs, includes forged messages',
  (execution) => {
    const recorder = Recorder.sized(MODEL);
    recorder.begin(execution);
    expect(recorder.execution).toEqual(execution);
  },
);

test('the running execution is not recorded if its forged messages are too long to store', () => {
  const recorder = Recorder.sized(MODEL);
  recorder.begin(parsed(`0000 p0*1=${'x'.repeat(100_000)}`));
  expect(recorder.current).toMatchObject({ execution: undefined });
});
