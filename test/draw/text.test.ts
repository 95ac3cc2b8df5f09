import fc from 'fast-check';
import { expect, test } from 'vitest';
import { graphemes } from '../../src/draw/canvas.js';
import { single } from '../../src/draw/picture.js';
import { text } from '../../src/draw/text.js';
import { PICTURES, run } from './examples.js';

test(
  'an execution with up to 12 processes and 6 rounds fits into 80 columns, with all of its ' +
    'messages',
  () => {
    for (let n = 3; n <= 12; n++) {
      for (let rounds = 1; rounds <= 6; rounds++) {
        const execution = run(`${'0'.repeat(n)} p0@1-p${n - 1}`, rounds);
        const drawn = text(single({ run: execution, name: 'α_1^0' }));
        expect(
          Math.max(...drawn.split('\n').map((line) => line.length)),
          `n=${n}, rounds=${rounds}`,
        ).toBeLessThanOrEqual(80);
        const [picture = ''] = drawn.split('\n\n×');
        const counted = ['▼', '▲', '×', '◦'].map((sign) => picture.split(sign).length - 1);
        expect(
          counted.reduce((sum, it) => sum + it),
          `n=${n}, rounds=${rounds}`,
        ).toBe(execution.messages.length);
      }
    }
  },
);

test('in ASCII every line is as wide as with box drawing characters', () => {
  const widths = (ascii: boolean) =>
    text(PICTURES.strip, { ascii })
      .split('\n\n')[1]
      ?.split('\n')
      .slice(1)
      .map((line) => line.length);
  expect(widths(true)).toEqual(widths(false));
});

test('two executions stand beside each other if there is room, else below each other', () => {
  const lines = (width: number) => text(PICTURES.link, { width }).split('\n').length;
  expect(lines(60)).toBeGreaterThan(lines(80));
});

const SEGMENTER = new Intl.Segmenter();
const naive = (text: string) => Array.from(SEGMENTER.segment(text), ({ segment }) => segment);

test('a text has the same characters as by the rules of Unicode', () => {
  fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (text) => {
      expect(graphemes(text)).toEqual(naive(text));
    }),
  );
});

test('no character up to U+3000 is joined or split against these rules', () => {
  const wrong = Array.from({ length: 0x3000 }, (_, code) => String.fromCharCode(code)).filter(
    (char) => {
      const text = `a${char}${char}→`;
      return graphemes(text).join('|') !== naive(text).join('|');
    },
  );
  expect(wrong).toEqual([]);
});
