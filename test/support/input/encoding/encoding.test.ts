import fc from 'fast-check';
import { expect, test } from 'vitest';
import { decode } from '../../../../src/support/input/encoding/encoding.js';
import { law } from '../../../law.js';

const at = { line: 7, column: 5 };
const text = fc.string({
  unit: fc.constantFrom('a', 'α', '😀', '\n', '\r\n', '\ufffd', '\ufeff', '"'),
});

law([text])('valid UTF-8 decodes to the original text', (it) => {
  expect(decode(Buffer.from(it), at)).toEqual({ kind: 'text', text: it });
});

law([fc.string({ unit: 'binary-ascii' }).filter((it) => !it.includes('\0'))])(
  'every ASCII character except NUL is accepted',
  (it) => {
    expect(decode(Buffer.from(it), at)).toEqual({ kind: 'text', text: it });
  },
);

/** Where something stands after `before`, in a file in which the text begins at `at`. */
function after(before: string) {
  const lines = before.split('\n');
  const column = lines.at(-1)!.length + (lines.length === 1 ? at.column : 1);
  return { line: at.line + lines.length - 1, column };
}

const NO_UTF8 = [
  [0xff],
  [0x80],
  [0xc3],
  [0xe2, 0x82],
  [0xf0, 0x9f, 0x98],
  [0xc0, 0x80],
  [0xed, 0xa0, 0x80],
  [0xf5, 0x80, 0x80, 0x80],
];

const undamaged = text.map((it) => it.replaceAll('\ufffd', ''));

law([undamaged, fc.constantFrom(...NO_UTF8), text], { numRuns: 500 })(
  'invalid UTF-8 is reported at its position',
  (before, bytes, behind) => {
    const whole = Buffer.concat([Buffer.from(before), Buffer.from(bytes), Buffer.from(behind)]);
    expect(decode(whole, at)).toMatchObject({
      kind: 'invalid',
      diagnostic: { code: 'format.encoding', at: after(before) },
    });
  },
);

law([text, text])('a NUL byte is reported at its position', (before, behind) => {
  expect(decode(Buffer.from(`${before}\0${behind}\0`), at)).toMatchObject({
    kind: 'invalid',
    diagnostic: { code: 'format.encoding', at: after(before) },
  });
});

test('decoding a subarray ignores the bytes outside it', () => {
  const bytes = Buffer.from('\0abc\0');
  expect(decode(bytes.subarray(1, 4), at)).toEqual({ kind: 'text', text: 'abc' });
});
