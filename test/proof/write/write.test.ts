import { expect, test } from 'vitest';
import type { Model } from '../../../src/kernel/model/model.js';
import { chainWriter } from '../../../src/proof/write/write.js';
import { x } from '../../notation.js';
import { testMessages } from '../../refusals.js';
import { FORMATS, written } from '../read/reading.js';

const SMALL: Model = { n: 3, f: 1, rounds: 1 };

/** A chain of three lines, of which the second has no name. */
const text = (model: Model, ...lines: readonly [string, string, string]) => {
  const steps = lines.map((line, i) => ({ execution: x(line), witness: i === 1 ? 2 : undefined }));
  return written('coq', { model, steps }, ['α', undefined, 'γ']).toString();
};

testMessages('a chain for Coq', [
  ['crashes', async () => text(SMALL, '000', '011 p0@1:p1,p2', '111 p0@1')],
  [
    'omissions to send',
    async () => text({ ...SMALL, failures: 'send-omission' }, '000', '000 p0!1-p1,p2', '111'),
  ],
  [
    'omissions to receive',
    async () => text({ ...SMALL, failures: 'receive-omission' }, '000 p1?1-p0', '000', '111'),
  ],
  [
    'omissions of both kinds, and a crash',
    async () =>
      text(
        { n: 3, f: 3, rounds: 2, failures: 'general-omission' },
        '000 p0@2-p1 p1!1-p2 p1?1-p2',
        '000',
        '111',
      ),
  ],
]);

test.each<Partial<Model>>([{ failures: 'one-per-round' }, { values: 3 }])(
  'the Coq writer throws on an unsupported model: %j',
  (different) => {
    const writer = chainWriter('coq');
    expect(() => writer.begin({ ...SMALL, ...different })).toThrow('not a model');
  },
);

test('the text format writes names as comments and replaces newlines in them', () => {
  const lines = ['000', '000 p0@1-p2', '000 p0@1:p2 p1@1:p0'];
  const steps = lines.map((line) => ({ execution: x(line), witness: undefined }));
  const names = ['α^0', undefined, 'a\nb'];
  expect(written('chain', { model: { n: 3, f: 2, rounds: 1 }, steps }, names).toString()).toBe(
    `sameview/chain 1
n=3 f=2 rounds=1

000                      # α^0
~ 000 p0@1-p2
~ 000 p0@1-p1 p1@1-p2    # a b
`,
  );
});

test('an empty list of omissions is left out of JSON', () => {
  const execution = { ...x('000'), omissions: [] };
  const steps = [{ execution, witness: undefined }];
  const [, line] = written('ndjson', { model: SMALL, steps }).toString().split('\n');
  expect(line).toBe('{"inputs":"000"}');
});

test.each([...FORMATS, 'coq' as const])(
  'the %s writer’s length is the number of bytes in its buffer',
  (format) => {
    const writer = chainWriter(format);
    writer.begin(SMALL);
    const { length } = writer;
    expect(length).toBeGreaterThan(0);
    expect(writer.take().length).toBe(length);
    expect(writer.length).toBe(0);
  },
);
