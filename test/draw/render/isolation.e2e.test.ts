import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, expect, type TestContext, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { launchBrowser } from '../../browser.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { tool } from '../../tool.js';
import { thinned } from './thinned.js';

const folder = sharedFolder();

async function drawn(options: string): Promise<string> {
  const { stdout } = await sameview(`draw -n 3 -f 1 --strip 0..3 ${options}`);
  return stdout;
}

/** Compiles a document, and returns the instructions that draw its last page. */
function lastPage(context: TestContext, documentClass: string, preamble: string, body: string) {
  const source = String.raw`\pdfcompresslevel=0 \documentclass{${documentClass}}\usepackage{tikz}
    ${preamble} \pagestyle{empty} \begin{document} ${body} \end{document}`;
  writerIn(folder)('a.tex', source);
  const options = ['-interaction=nonstopmode', '-halt-on-error', '-no-shell-escape', 'a.tex'];
  execFileSync(tool('LaTeX', context), options, { cwd: folder });

  const pdf = readFileSync(join(folder, 'a.pdf'), 'latin1');
  const streams = pdf.match(/(?<=\nstream\n).*?(?=\nendstream)/gs) ?? [];
  const page = streams.findLast((stream) => /^BT$/m.test(stream));
  expect(page).toBeDefined();
  // Fonts are numbered in the order in which they are loaded, even if they are never used.
  const fonts = [...new Set(page?.match(/\/F\d+/g))];
  const drawing = page?.replace(/\/F\d+/g, (font) => `/F${fonts.indexOf(font)}`);
  return { drawing, fonts: pdf.match(/(?<=\/FontName \/\w+\+)\w+/g)?.sort() };
}

const TIKZ_STYLES = String.raw`\tikzset{
  every picture/.style={scale=2,dashed}, every scope/.style={rotate=5},
  every path/.style={draw,->,line cap=round}, every circle/.style={xscale=3},
  every node/.style={draw,circle}, every rectangle node/.style={fill=red},
  every text node part/.style={font=\Huge},
  shape=circle, minimum size=1cm, inner sep=1cm, rounded corners, ->, shorten >=2pt, shorten <=2pt,
  text width=2cm, text height=1cm, text depth=1cm, align=center, text opacity=0.3, text=red,
  font=\Huge, node font=\itshape, x=3cm, ultra thick, dotted, opacity=0.5}`;

const FONT_STYLES = String.raw`\itshape\bfseries\ttfamily\boldmath\everymath{\scriptstyle}`;

test('a TikZ figure takes no styles from its document', async (context) => {
  const figure = await drawn('--format tikz');
  expect(lastPage(context, 'article', TIKZ_STYLES, `{${FONT_STYLES} ${figure}}`)).toEqual(
    lastPage(context, 'article', '', figure),
  );
});

test('a TikZ figure leaves the styles of its document as they were', async (context) => {
  const neighbour = String.raw`\newpage\noindent\tikz{\draw (0,0) -- (1,1) node {a $b$};} c $d$`;
  const pageAfter = (first: string) =>
    lastPage(context, 'article', TIKZ_STYLES, `${FONT_STYLES} ${first} ${neighbour}`).drawing;
  expect(pageAfter(thinned(await drawn('--format tikz')))).toBe(pageAfter('x'));
});

/** The code 13 makes characters active, as `babel` does. Here, any use of them is an error. */
const catcodes = (characters: string, catcode: number) =>
  [...characters]
    .map((character) => `\\catcode${character.charCodeAt(0)} ${catcode}\\relax`)
    .join('');

test.for([
  ['article', '--format tikz', '<>-:!='],
  ['article', "--format tikz --width '0.3\\linewidth'", '<>-:!='],
  // Beamer itself deactivates < and >.
  ['beamer', '--format beamer', '-:!='],
] as const)('in %s, %s ignores active punctuation, and leaves it active', async (row, context) => {
  const [documentClass, options, characters] = row;
  const figure = await drawn(`${options} --title 'a-b: c!'`);
  const check = String.raw`\ifnum\catcode45 \string=13 \else\undefined\fi`;
  const host = `${catcodes(characters, 13)}\n${figure}${check}${catcodes(characters, 12)}`;
  expect(lastPage(context, documentClass, '', host)).toEqual(
    lastPage(context, documentClass, '', figure),
  );
});

test('a slide takes no font styles from its deck', async (context) => {
  const slides = await drawn("--format beamer --title ''");
  const styled = slides.replaceAll('\\centering', `\\centering${FONT_STYLES}`);
  expect(lastPage(context, 'beamer', TIKZ_STYLES, styled)).toEqual(
    lastPage(context, 'beamer', '', slides),
  );
});

let sharedPage: Promise<Page> | undefined;

afterAll(async () => (await sharedPage)?.context().browser()?.close());

/** Returns a function that photographs the first element of a page, in dark mode. */
async function camera(context: TestContext): Promise<(html: string) => Promise<string>> {
  sharedPage ??= launchBrowser(context).then((browser) =>
    browser.newPage({ colorScheme: 'dark', reducedMotion: 'reduce' }),
  );
  const page = await sharedPage;
  return async (html) => {
    await page.setContent(`<!doctype html><style>svg{display:block}</style><body>${html}`);
    const image = await page.locator('svg').first().screenshot();
    return image.toString('base64');
  };
}

const PAGE_CSS = `<style>
  body { font: italic bold small-caps 30px serif; letter-spacing: 2px; word-spacing: 9px;
    text-transform: uppercase; text-shadow: 2px 2px red; color: red }
  svg { fill: currentColor; stroke: currentColor; stroke-dasharray: 2; stroke-linecap: round }
  * { font-family: monospace }
  body svg text, tspan { fill: green; font-size: 20px; text-anchor: end }
  path, rect { stroke: blue; stroke-width: 4px }
  .message { display: none }
  .value { width: 6em }
  .head { transform: rotate(5deg) }
  .caption, .muted, .name { opacity: 0.3; text-decoration: underline }
</style>`;

test('an inline SVG takes no styles from its page', async (context) => {
  const photograph = await camera(context);
  for (const options of ['', '--theme auto', '--animate']) {
    const figure = await drawn(`--format svg ${options}`);
    const alone = await photograph(figure);
    expect((await photograph(figure + PAGE_CSS)) === alone, options).toBe(true);
  }
});

test('inline SVGs do not change each other, or the page’s own', async (context) => {
  const photograph = await camera(context);
  const variants = ['', '--theme auto', '--theme mono', '--theme auto --animate'];
  const figures = await Promise.all(variants.map((options) => drawn(`--format svg ${options}`)));
  const own = '<style>.mine{fill:red}</style><svg><circle class="mine" r="50" fill="#000"/></svg>';

  for (const [i, figure] of [...figures, own].entries()) {
    const alone = await photograph(figure);
    expect((await photograph(figure + figures.join(''))) === alone, variants[i]).toBe(true);
  }
});

test('the rules that keep a page’s styles out do not change a figure', async (context) => {
  const photograph = await camera(context);
  const figure = await drawn('--format svg');
  const bare = figure.replace(/<style>.*?<\/style>/s, '');
  expect((await photograph(figure)) === (await photograph(bare))).toBe(true);
});
