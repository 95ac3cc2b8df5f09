import { expect, test } from 'vitest';
import { single } from '../../../src/draw/model/picture.js';
import { graphemes } from '../../../src/draw/render/canvas.js';
import { text } from '../../../src/draw/render/text.js';
import { unicodeText } from '../../any-text.js';
import { law, slowTest } from '../../law.js';
import { PICTURES, run, SIZES } from '../examples.js';

test.each(SIZES)(
  '%d processes in %d rounds fit into 80 columns, with all messages',
  (n, rounds) => {
    const execution = run(`${'0'.repeat(n)} p0@1-p${n - 1}`, rounds);
    const drawn = text(single({ run: execution, name: 'α_1^0' }), { legend: false });
    expect(drawn).not.toMatch(/^.{81}/m);
    expect(drawn.match(/[▼▲ø◦]/g)).toHaveLength(execution.messages.length);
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

const SEGMENTER = new Intl.Segmenter();
const naive = (text: string) => Array.from(SEGMENTER.segment(text), ({ segment }) => segment);

law([unicodeText()])('graphemes splits text as Intl.Segmenter does', (any) => {
  expect(graphemes(any)).toEqual(naive(any));
});

slowTest('graphemes agrees with Intl.Segmenter on every character up to U+3000', () => {
  const wrong = Array.from({ length: 0x3000 }, (_, code) => String.fromCharCode(code)).filter(
    (char) => {
      const text = `a${char}${char}→`;
      return graphemes(text).join('|') !== naive(text).join('|');
    },
  );
  expect(wrong).toEqual([]);
});
