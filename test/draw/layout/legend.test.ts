import { expect, test } from 'vitest';
import { layOut } from '../../../src/draw/layout/layout.js';
import { legendOf } from '../../../src/draw/layout/legend.js';
import { METRICS } from '../../../src/draw/layout/metrics.js';
import { elements } from '../../../src/draw/render/svg.js';
import { linkPicture } from '../../../src/report/pictures/chain-picture.js';
import { renderPicture } from '../../../src/report/pictures/render.js';
import { type Pair, pairs, smallVariant } from '../../arbitraries.js';
import { law } from '../../law.js';
import { firstDifferences } from '../../oracle/similar.js';
import { PICTURES } from '../examples.js';

function diagramsOf({ model, a, b }: Pair) {
  const relation = { kind: 'different', witness: undefined } as const;
  const { cells } = linkPicture({ model, executions: [a, b], names: ['a', 'b'], relation });
  return cells.map((it) => it.diagram);
}

const DRAWN_AS = {
  message: / head"/,
  lost: /"sv lost/,
  crash: /"sv crash/,
  differs: / changed/,
  'same view': /"sv sign lit"/,
  notices: /<path class="sv sign changed"/,
};

law([pairs(smallVariant)])('a legend has the signs that are drawn, and no others', (pair) => {
  const diagrams = diagramsOf(pair);
  const panels = diagrams.flatMap((it) => layOut(it, METRICS.full, 300));
  const drawn = elements(panels.flatMap((it) => it.items));
  const explained = legendOf(diagrams).filter(({ items }) => items.length > 0);
  expect(explained.map((it) => it.words)).toEqual(
    Object.entries(DRAWN_AS).flatMap(([words, sign]) => (sign.test(drawn) ? [words] : [])),
  );
});

law([pairs(smallVariant)])(
  '= and ≠ say whether the nested views of a process are equal',
  (pair) => {
    const differences = firstDifferences(pair.model, pair.a, pair.b);
    const crashed = [...pair.a.crashes, ...pair.b.crashes].map((it) => it.process);
    for (const { process, sign } of diagramsOf(pair).flatMap((it) => it.rows)) {
      if (crashed.includes(process)) expect(sign).toBeUndefined();
      if (sign) expect(sign).toBe(differences[process] === undefined ? '=' : '≠');
    }
  },
);

test.each(['text', 'svg', 'tikz', 'beamer'] as const)(
  'in %s the legend can be left out, and rounds renamed',
  (format) => {
    expect(renderPicture(PICTURES.link, { format })).toContain('seen by');
    const bare = renderPicture(PICTURES.link, {
      format,
      legend: false,
      naming: { round: 'Runde' },
    });
    expect(bare).not.toContain('seen by');
    expect(bare).toContain('Runde 1');
  },
);
