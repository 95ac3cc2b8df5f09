import fc from 'fast-check';
import { expect, test } from 'vitest';
import { textbook } from '../../../../src/similarity/generate/textbook.js';
import { EXERCISE_NAMES } from '../../../../src/topics/teaching/exercise-types.js';
import { html } from '../../../../src/topics/teaching/print/html.js';
import { sameview } from '../../../app/cli/sameview.js';
import { draws, law } from '../../../law.js';
import { worksheet } from '../one-size.js';

const BLACK = '#000000';

/** The size of a dot at 150 dpi, in pixels at 96 dpi. */
const SCANNED_DOT = 96 / 150;

/** Returns the elements of a document's figures that a black-and-white scan would break up. */
function fragileElements(document: string): readonly string[] {
  const figures = [...document.matchAll(/<svg .*?width="(\S+)".*?viewBox="0 0 (\S+).*?<\/svg>/gs)];
  expect(figures).not.toHaveLength(0);

  return figures.flatMap(([figure, width, viewWidth]) => {
    const scale = Number(width) / Number(viewWidth);
    return (figure.match(/<\w+ class="sv-[^>]*>/g) ?? []).filter((element) => {
      const attribute = (name: string) => new RegExp(` ${name}="(.*?)"`).exec(element)?.[1];
      if (element.startsWith('<text')) {
        return attribute('fill') !== BLACK;
      }
      const isThin = scale * Number(attribute('stroke-width')) < SCANNED_DOT;
      return attribute('stroke') !== undefined && (attribute('stroke') !== BLACK || isThin);
    });
  });
}

law([fc.nat(), fc.constantFrom(1, 2), fc.boolean()], { numRuns: draws(8) })(
  'the figures of a paper sheet and its key have only black text and lines that a scan keeps',
  (seed, f, isSolved) => {
    const chain = textbook({ n: 4, f, rounds: f });
    const sheet = worksheet(chain.model, seed, { names: EXERCISE_NAMES, edition: 4 });
    expect(fragileElements(html(sheet, { isSolved, paper: 'a4', answers: 'paper' }))).toEqual([]);
  },
);

const QUESTION = 'draw -n 4 -f 1 --strip 0..7 --blank-executions 2,5 --blank-witnesses';

test.each([QUESTION, `${QUESTION} --solution`])('%s survives a scan', async (line) => {
  const svg = await sameview(`${line} --format svg --width 345pt`);
  expect(fragileElements(svg.stdout)).toEqual([]);

  const tikz = await sameview(`${line} --format tikz`);
  const colours = new Set(tikz.stdout.match(/(?<=\{HTML\}\{)\w+/g));
  const shading = line.endsWith('--solution') ? ['E2E2E2'] : [];
  expect(colours).toEqual(new Set(['000000', 'FFFFFF', ...shading]));
});

test('a figure without blanks keeps its greys', async () => {
  const { stdout } = await sameview('draw -n 4 -f 1 --strip 0..7 --format svg');
  expect(fragileElements(stdout)).not.toHaveLength(0);
});
