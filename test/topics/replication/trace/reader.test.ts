import { Ajv2020 } from 'ajv/dist/2020.js';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkTrace, type TraceVerdict } from '../../../../src/topics/replication/trace/check.js';
import { isEventOf } from '../../../../src/topics/replication/trace/fields.js';
import { EVENT_FIELDS } from '../../../../src/topics/replication/trace/paxos/shapes.js';
import {
  eventSchema,
  replicationTraceSchema,
} from '../../../../src/topics/replication/trace/schema.js';
import { formatTrace } from '../../../../src/topics/replication/trace/trace-of.js';
import { draws, law, slowLaw } from '../../../law.js';
import { FIELDS, mutated } from './mutated.js';
import { recorded } from './recorded.js';

const verdictOf = (text: string | Uint8Array): Promise<TraceVerdict> =>
  checkTrace([Buffer.from(text)]);

function cut(bytes: Buffer, lengths: readonly number[]): readonly Buffer[] {
  let start = 0;
  return [...lengths, bytes.length].map((length) => {
    start += length;
    return bytes.subarray(start - length, start);
  });
}

slowLaw([mutated, fc.array(fc.integer({ min: 1, max: 300 }))], { numRuns: draws(200) })(
  'the verdict does not depend on how the input is split into chunks',
  async (trace, lengths) => {
    const text = formatTrace(trace);
    expect(await checkTrace(cut(Buffer.from(text), lengths))).toEqual(await verdictOf(text));
  },
);

slowLaw([mutated], { numRuns: draws(200) })(
  'the verdict does not depend on whitespace, key order or "note" fields',
  async (trace) => {
    const reversed = (line: string): string =>
      JSON.stringify(
        Object.fromEntries(Object.entries(JSON.parse(line)).reverse()),
        undefined,
        ' ',
      );
    const [header = '', ...lines] = formatTrace(trace).trimEnd().split('\n');
    const respelled = [
      header,
      ...lines.map((line) =>
        reversed(line).replaceAll('\n', ' ').replace(/^\{/, '{ "note": "a : b\\": {" ,\t'),
      ),
    ];
    const [one, other] = [
      await verdictOf(formatTrace(trace)),
      await verdictOf(`\n \r\n${respelled.join('\r\n\r\n')}`),
    ];
    expect(withoutLines(other)).toEqual(withoutLines(one));
  },
);

/** Empty lines move places, and what messages say of earlier ones. */
function withoutLines(verdict: TraceVerdict): object {
  if (verdict.kind === 'accepted') return verdict;
  const { code, at, message } = verdict.diagnostic;
  return {
    ...verdict,
    diagnostic: { code, pointer: at?.pointer, message: message.replaceAll(/line \d+/g, 'line') },
  };
}

const junk = fc.oneof(
  fc.uint8Array({ maxLength: 8 }),
  fc
    .constantFrom(
      ...'{}":,\\\n\0[',
      'null',
      '1e999',
      '"__proto__":1',
      '"event":"accept"',
      '\ufffd',
      '\ud83d',
    )
    .map((it) => new Uint8Array(Buffer.from(it))),
);

slowLaw([recorded, fc.array(fc.tuple(junk, fc.nat(), fc.nat(4)), { minLength: 1, maxLength: 5 })], {
  numRuns: draws(400),
})(
  'any bytes get a verdict, and a diagnostic points to a position inside the input',
  async (trace, changes) => {
    const bytes = changes.reduce(
      (all, [what, at, over]) => {
        const place = at % (all.length + 1);
        return Buffer.concat([all.subarray(0, place), what, all.subarray(place + over)]);
      },
      Buffer.from(formatTrace(trace)),
    );
    const verdict = await verdictOf(bytes);
    if (verdict.kind === 'accepted') return;
    const { at, message } = verdict.diagnostic;
    const lines = bytes.toString().split('\n');
    expect(message).not.toMatch(/undefined|\[object/);
    expect(at?.line).toBeLessThanOrEqual(lines.length);
    expect(at?.column).toBeLessThanOrEqual((lines[(at?.line ?? 0) - 1] ?? '').length + 1);
  },
);

const anything = fc.oneof(
  fc.jsonValue(),
  fc.constantFrom('a', '1.p0', '01.p0', 'p0', 1, 0, -1, 1.5, 2 ** 60, null, true, [], {}),
);
const someFields = fc.dictionary(
  fc.constantFrom(...FIELDS, 'note', 'toString'),
  fc.oneof(
    anything,
    fc.array(anything),
    fc.record({ client: anything, sequence: anything, command: anything }, { requiredKeys: [] }),
    fc.array(
      fc.record(
        { slot: anything, ballot: anything, value: anything },
        { requiredKeys: ['slot', 'ballot'] },
      ),
    ),
  ),
);
const isValid = new Ajv2020({ strict: true }).compile(eventSchema(EVENT_FIELDS));

slowLaw([mutated, fc.nat(), someFields, fc.constantFrom('merged', 'alone', 'less')], {
  numRuns: draws(800),
})('the fast event check accepts exactly what the schema does', ({ events }, at, fields, how) => {
  const event = events[at % Math.max(1, events.length)] ?? { event: 'crash' };
  const [key = ''] = Object.keys(fields);
  const less = Object.fromEntries(Object.entries(event).filter(([it]) => it !== key));
  const subject =
    how === 'merged'
      ? { ...event, ...fields }
      : how === 'less'
        ? less
        : { event: event.event, ...fields };
  expect(isEventOf(EVENT_FIELDS, subject)).toBe(isValid(subject));
});

const takes = new Ajv2020({ strict: true }).compile(replicationTraceSchema);

law([recorded], { numRuns: draws(100) })(
  'the published JSON schema accepts every line of a trace',
  (trace) => {
    const lines = formatTrace(trace).trimEnd().split('\n');
    expect(lines.filter((line) => !takes(JSON.parse(line)))).toEqual([]);
  },
);

test('a byte-order mark is ignored, and UTF-16 is supported', async () => {
  const text = '{"format":"sameview/replication-trace","version":1,"servers":["p0"]}\n';
  expect(await verdictOf(`\ufeff${text}`)).toMatchObject({
    kind: 'incomplete',
    diagnostic: { code: 'trace.unchecked' },
  });
  expect(await verdictOf(Buffer.from(`\ufeff${text}`, 'utf16le'))).toMatchObject({
    diagnostic: { code: 'trace.unchecked' },
  });
});

test('U+FFFD is allowed in a trace, but invalid UTF-8 is not', async () => {
  const text = (command: string): Buffer =>
    Buffer.concat([
      Buffer.from(
        '{"format":"sameview/replication-trace","version":1,"servers":["p0"]}\n' +
          '{"event":"crash","server":"p0","note":"',
      ),
      Buffer.from(command, 'latin1'),
      Buffer.from('"}\n'),
    ]);
  expect(await verdictOf(text('\xef\xbf\xbd'))).toMatchObject({ kind: 'accepted' });
  expect(await verdictOf(text('\xe9'))).toMatchObject({
    kind: 'invalid',
    diagnostic: { code: 'format.encoding', at: { line: 2, column: 40 } },
  });
});
