import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { layOutPicture } from '../../src/draw/layout/lay-out-picture.js';
import { overview } from '../../src/draw/layout/overview.js';
import type { DrawnOutline } from '../../src/draw/model/outline.js';
import type { Picture } from '../../src/draw/model/picture.js';
import { render } from '../../src/draw/output/render.js';
import { tikz } from '../../src/draw/render/tikz.js';
import { OUTLINES, PICTURES } from './examples.js';

// `npx vitest run test/draw/golden.test.ts -u` writes the files again. Then open those that have
// changed and look at them. To keep a picture in another format, first add an empty file.

const SUBJECTS: Readonly<Record<string, Picture | DrawnOutline>> = { ...PICTURES, ...OUTLINES };

const BY_ENDING: Readonly<Record<string, (it: Picture | DrawnOutline) => string>> = {
  txt: (it) => render(it, { format: 'text' }),
  'ascii.txt': (it) => render(it, { format: 'ascii' }),
  svg: (it) => render(it, { format: 'svg' }),
  mmd: (it) => render(it, { format: 'mermaid' }),
  tex: (it) => tikz(it.kind === 'outline' ? overview(it) : layOutPicture(it)),
};

test.each(readdirSync('test/draw/golden'))('the picture %s has not changed', async (file) => {
  const [name, ...ending] = file.split('.');
  const drawn = BY_ENDING[ending.join('.')]!(SUBJECTS[name!]!);
  await expect(drawn).toMatchFileSnapshot(`golden/${file}`);
});
