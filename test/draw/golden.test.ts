import { expect, test } from 'vitest';
import { layOutPicture } from '../../src/draw/lay-out-picture.js';
import { mermaid, mermaidOutline } from '../../src/draw/mermaid.js';
import { overview } from '../../src/draw/overview.js';
import { svg } from '../../src/draw/svg.js';
import { text, textOutline } from '../../src/draw/text.js';
import { tikz } from '../../src/draw/tikz.js';
import { OUTLINES, PICTURES } from './examples.js';

// `npx vitest run test/draw/golden.test.ts -u` writes the files again. Then open those that have
// changed and look at them.

test.each(Object.entries(PICTURES))(
  'the picture "%s" has not changed in any format',
  async (name, picture) => {
    await expect(text(picture)).toMatchFileSnapshot(`golden/${name}.txt`);
    await expect(text(picture, { ascii: true })).toMatchFileSnapshot(`golden/${name}.ascii.txt`);
    await expect(svg(layOutPicture(picture))).toMatchFileSnapshot(`golden/${name}.svg`);
    await expect(tikz(layOutPicture(picture))).toMatchFileSnapshot(`golden/${name}.tex`);
    await expect(mermaid(picture)).toMatchFileSnapshot(`golden/${name}.mmd`);
  },
);

test.each(Object.entries(OUTLINES))(
  'the outline "%s" has not changed in any format',
  async (name, outline) => {
    await expect(textOutline(outline)).toMatchFileSnapshot(`golden/${name}.txt`);
    await expect(textOutline(outline, { ascii: true })).toMatchFileSnapshot(
      `golden/${name}.ascii.txt`,
    );
    await expect(svg(overview(outline))).toMatchFileSnapshot(`golden/${name}.svg`);
    await expect(tikz(overview(outline))).toMatchFileSnapshot(`golden/${name}.tex`);
    await expect(mermaidOutline(outline)).toMatchFileSnapshot(`golden/${name}.mmd`);
  },
);
