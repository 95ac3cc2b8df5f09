import stringWidth from 'fast-string-width';
import { expect, test } from 'vitest';
import { lines, measure } from '../../../src/draw/model/label.js';
import { textParagraph } from '../../../src/draw/render/text.js';

test.each([
  '每个进程（除了p0）都收到相同的消息，所以它们的决定也相同。请说明理由。',
  'どのプロセスも同じメッセージを受け取るので、「決定」は変わりません。',
  'ทุกกระบวนการได้รับข้อความเดียวกันจึงตัดสินใจเหมือนกัน',
])('%s wraps in figures and in text, but not at its punctuation', (caption) => {
  for (let columns = 16; columns < 36; columns++) {
    const inFigure = lines(caption, 7 * columns, 10);
    const inText = textParagraph(caption, columns);
    expect(inFigure.filter((it) => measure(it, 10) > 7 * columns)).toEqual([]);
    expect(inText.filter((it) => stringWidth(it) > columns)).toEqual([]);
    for (const wrapped of [inFigure, inText]) {
      expect(wrapped.join('')).toBe(caption);
      expect(wrapped.join('\n')).not.toMatch(/^[，。、）」]|[（「]$/m);
    }
  }
});
