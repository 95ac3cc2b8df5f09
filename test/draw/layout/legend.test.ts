import fc from 'fast-check';
import { expect, test } from 'vitest';
import { METRICS } from '../../../src/draw/layout/diagram/metrics.js';
import { layOutDiagram } from '../../../src/draw/layout/diagram/standalone-diagram.js';
import type { SimpleItem } from '../../../src/draw/layout/figure.js';
import { legendOf } from '../../../src/draw/layout/legend.js';
import { overview } from '../../../src/draw/layout/overview.js';
import { flattened } from '../../../src/draw/layout/plane.js';
import { namedCell } from '../../../src/draw/model/picture.js';
import { render } from '../../../src/draw/output/render.js';
import { ASCII, UNICODE } from '../../../src/draw/render/glyphs.js';
import { elements } from '../../../src/draw/render/svg.js';
import { TextDiagram } from '../../../src/draw/render/text-diagram.js';
import { textLegend } from '../../../src/draw/render/text-legend.js';
import { pairs, smallVariant } from '../../arbitraries.js';
import { draws, law } from '../../law.js';
import { firstDifferences } from '../../oracle/similar.js';
import { anyDiagram, pageDiagrams } from '../any-diagram.js';
import { OUTLINES, PICTURES } from '../examples.js';

const DRAWN_AS = {
  input: /<rect class="sv-(value|one|two|blank)/,
  message: / sv-head"/,
  lost: /"sv-lost/,
  crash: /"sv-crash/,
  changed: / sv-changed/,
  'reveals the change': /ballot2 sv-head/,
  'other message': /message sv-muted sv-head/,
  'same view': /"sv-sign sv-lit"/,
  notices: /<path class="sv-sign sv-changed"/,
};

law([pairs(smallVariant)], { numRuns: draws(100) })(
  'a legend lists exactly the symbols that are drawn',
  (pair) => {
    const diagrams = pageDiagrams(pair);
    const panels = diagrams.flatMap((it) => layOutDiagram(it, METRICS.full, 300));
    const drawn = elements(panels.flatMap((it) => it.items));
    const explained = legendOf(diagrams).filter(({ items }) => items.length > 0);
    expect(explained.map((it) => it.words)).toEqual(
      Object.entries(DRAWN_AS).flatMap(([words, sign]) => (sign.test(drawn) ? [words] : [])),
    );
  },
);

/** Lines, round boundaries and values above 1 are labelled in place. `paper` is behind labels. */
const SELF_EXPLANATORY = ['process', 'boundary', 'paper', 'two', 'tint1', 'blank'];

law([anyDiagram], { numRuns: draws(100) })(
  'every symbol in a diagram is in its legend',
  (diagram) => {
    const symbols = (items: readonly SimpleItem[]) =>
      items
        .filter((it) => it.kind !== 'text' && !SELF_EXPLANATORY.includes(it.role))
        .map((it) => `${it.kind} ${it.role}`);
    const drawn = flattened(
      layOutDiagram(diagram, METRICS.full, Number.POSITIVE_INFINITY)[0]!.items,
    );
    const keys = flattened(legendOf([diagram]).flatMap((it) => it.items));
    expect(symbols(keys)).toEqual(expect.arrayContaining([...new Set(symbols(drawn))]));
  },
);

law([anyDiagram, fc.constantFrom(UNICODE, ASCII)], { numRuns: draws(100) })(
  'every symbol in a text diagram is in its legend',
  (diagram, glyphs) => {
    const wordless = {
      ...diagram,
      labels: false,
      arrows: diagram.arrows.map((it) => ({ ...it, label: undefined })),
      marks: diagram.marks.map((it) => ({ ...it, text: undefined })),
      rows: diagram.rows.map((it) => ({ ...it, value: it.value && '0' })),
    };
    const lines = new TextDiagram(wordless, glyphs, 200)
      .panels()
      .flatMap((it) => it.canvas.lines());
    const drawn = new Set(lines.join('').replace(/[\u2500-\u257f 0…]/g, ''));
    drawn.delete(glyphs.dashed);
    const keys = textLegend([wordless], glyphs).map((it) => it.replace(/(?<=\S) [a-zB].*/, ''));
    expect([...keys.join('')]).toEqual(expect.arrayContaining([...drawn]));
  },
);

test.each([UNICODE, ASCII])('no two text symbols differ only in case or size', (glyphs) => {
  const signs = Object.values(glyphs).filter((it) => typeof it === 'string');
  const shapes = signs.map((it) => it.toLowerCase().replace(/[×╳]/, 'x'));
  expect(new Set(shapes).size).toBe(signs.length);
});

test('the legend of a proof’s overview figure lists every kind of bar that is drawn', () => {
  const boxes = flattened(overview(OUTLINES['outline-of-hundreds']!).items).filter(
    (it) => it.kind === 'box',
  );
  const roles = (isKey: boolean) =>
    new Set(boxes.filter((it) => it.height < 20 === isKey).map((it) => it.role));
  expect(roles(true)).toEqual(roles(false));
});

law([pairs(smallVariant)], { numRuns: draws(100) })(
  'the signs = and ≠ show whether a process has the same view in both executions',
  (pair) => {
    const differences = firstDifferences(pair.model, pair.a, pair.b);
    const crashed = [...pair.a.crashes, ...pair.b.crashes].map((it) => it.process);
    for (const { process, sign } of pageDiagrams(pair).flatMap((it) => it.rows)) {
      if (crashed.includes(process)) expect(sign).toBeUndefined();
      if (sign) expect(sign).toBe(differences[process] === undefined ? '=' : '≠');
    }
  },
);

test.each(['text', 'svg', 'tikz', 'beamer'] as const)(
  'in %s the legend can be left out, and rounds renamed',
  (format) => {
    expect(render(PICTURES.link, { format })).toContain('seen by');
    const cells = PICTURES.link.cells.map((it) => namedCell(it, { round: 'Runde' }));
    const bare = render({ ...PICTURES.link, cells }, { format, legend: false });
    expect(bare).not.toContain('seen by');
    expect(bare).toContain('Runde 1');
  },
);
