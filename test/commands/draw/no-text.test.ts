import { expect, test } from 'vitest';
import { draw } from '../../../src/index.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

const DETOUR = '-n 4 -f 2 --strip 3..8';

async function drawn(options: string): Promise<string> {
  const { stdout } = await sameview(`draw ${options}`);
  expect(stdout).not.toBe('');
  return stdout;
}

function textsIn(svg: string): readonly string[] {
  const elements = svg.match(/<text.*?<\/text>/g) ?? [];
  return elements.map((element) => element.replace(/<[^>]*>/g, ''));
}

test.each(['text', 'svg', 'beamer'])(
  'in %s, --no-text is short for three options',
  async (format) => {
    expect(await drawn(`${DETOUR} --format ${format} --no-text`)).toBe(
      await drawn(`${DETOUR} --format ${format} --no-caption --no-legend --no-decisions`),
    );
  },
);

test('the library removes the same text, and both keep the user’s caption', async () => {
  const chain = '000 ~ 000 p0@1-p2';
  expect(await draw(chain, { f: 1, text: false })).toBe(await drawn(`-f 1 '${chain}' --no-text`));
  expect(await draw(chain, { f: 1, text: true })).toBe(await drawn(`-f 1 '${chain}'`));

  const captioned = await drawn(`-f 1 '${chain}' --caption Beweis --no-text`);
  expect(captioned.match(/[a-z]{3,}/gi)).toEqual(['Beweis']);
  expect(await draw(chain, { f: 1, text: false, caption: 'Beweis' })).toBe(captioned);
});

test.each([DETOUR, `${DETOUR} --blank-witnesses`, `${DETOUR} --animate`, '-n 4 -f 2'])(
  'without words, the axis of %s is labelled r',
  async (options) => {
    const texts = textsIn(await drawn(`${options} --no-text --format svg`));
    expect(texts).toContain('r');
    expect(texts.join(' ')).not.toMatch(/[a-z]{3}/i);
  },
);

test('without words, text and Mermaid call a round r too', async () => {
  expect(await drawn(`${DETOUR} --no-text`)).toMatch(/^r +1 +2$/m);
  expect(await drawn('-n 4 -f 2 --at 3 --no-text')).toMatch(/ r=1 +r=2$/m);
  expect(await drawn(`${DETOUR} --no-text --format mermaid`)).toMatch(/: r=2$/m);
});

test('a note says if a figure keeps its words', async () => {
  const { stderr } = await sameview('draw -n 4 -f 2 --outline --no-text');
  expect(stderr).toContain('no effect on an outline');
});

slowTest('a slide is titled with its ends, and has no title of ours without words', async () => {
  const titleOf = async (options: string) =>
    /\\frametitle\{(.*)\}/.exec(await drawn(`${options} --format beamer`))?.[1];

  expect(await titleOf(DETOUR)).toBe('From $\\gamma_{3}$ to $\\alpha_{1}^{0}$');
  expect(await titleOf(`${DETOUR} --no-text`)).toBe('');
  expect(await titleOf('-n 4 -f 2 --no-text')).toBe('');
  expect(await titleOf(`${DETOUR} --no-text --title Umweg`)).toBe('Umweg');
});
