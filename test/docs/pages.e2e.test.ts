import { readdirSync, readFileSync } from 'node:fs';
import { dirname, sep } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';
import { ROOT } from '../folder.js';

const MANUAL = readdirSync(`${ROOT}docs`, { recursive: true, encoding: 'utf8' })
  .map((file) => `docs/${file.replaceAll(sep, '/')}`)
  .filter((file) => file.endsWith('.md') && !file.startsWith('docs/api/'));
const PAGES = ['README.md', 'CHANGELOG.md', ...MANUAL];
const textOf = (page: string): string => readFileSync(ROOT + page, 'utf8');

describe.each(PAGES)('the page %s', (page) => {
  const text = textOf(page);

  test('closes every code block before opening the next one', () => {
    const fences = text.split('\n').filter((line) => line.startsWith('```'));
    expect(
      fences.filter((fence, i) => (i % 2 === 0 ? !/^```[a-z]/.test(fence) : fence !== '```')),
    ).toEqual([]);
  });

  test('has at most 100 characters in a line, outside of tables and links', () => {
    const isLong = (line: string) => [...line].length > 100 && !/^\||\]\(/.test(line);
    expect(text.split('\n').filter(isLong)).toEqual([]);
  });
});

const wordsIn = (page: string): number => textOf(page).match(/\S+/g)!.length;

const linksIn = (text: string): string[] => text.match(/(?<=\]\()[^)#]+/g) ?? [];

test('the manual has at most 31 pages and 32,000 words, in docs/ and docs/more/', () => {
  expect(MANUAL.length).toBeLessThanOrEqual(31);
  expect(MANUAL.reduce((sum, page) => sum + wordsIn(page), 0)).toBeLessThanOrEqual(32_000);
  expect(new Set(MANUAL.map(dirname))).toEqual(new Set(['docs', 'docs/more']));
});

test('the index fits one screen, and has at most 12 pages for the three main uses', () => {
  const index = textOf('docs/README.md');
  const mainUses = index.split(/^## /m).slice(1, 4).join('');
  expect(index.split('\n').length).toBeLessThanOrEqual(35);
  expect(linksIn(mainUses).length).toBeLessThanOrEqual(12);
});

test('the index links to every page', () => {
  const linked = linksIn(textOf('docs/README.md')).map((link) => `docs/${link}`);
  expect(MANUAL.filter((page) => !linked.includes(page))).toEqual(['docs/README.md']);
});

test('the changelog has at most 400 words for each version, apart from its upgrade steps', () => {
  const upgradeList = /^### Upgrade steps\n\n(?:[- ] .*\n)+/gm;
  const news = textOf('CHANGELOG.md').replace(upgradeList, '');
  const versions = news.split(/^## /m);
  const isTooLong = (text: string) => text.split(/\s+/).length > 400;
  expect(versions.filter(isTooLong)).toEqual([]);
});

test('the changelog has no line of more than 100 characters, and no table', () => {
  const lines = textOf('CHANGELOG.md').split('\n');
  expect(lines.filter((line) => [...line].length > 100 || line.startsWith('|'))).toEqual([]);
});

describe('the README', () => {
  const readme = textOf('README.md');

  test('repeats the time for the largest chain as the manual has measured it', () => {
    const [, repeated] = /n=8 and f=6 [^.]*\[(.*)\]\(docs\/limits\.md/.exec(readme)!;
    const rows = textOf('docs/limits.md').match(/^\| (?:Chain |`-n 8 -f 6`).*/gm)!;
    const [headings, figures] = rows.map((row) => row.split('|').map((cell) => cell.trim()));
    expect(repeated).toBe(figures![headings!.indexOf('`check`')]);
  });

  test('has at most 1,850 words', () => {
    expect(wordsIn('README.md')).toBeLessThanOrEqual(1850);
  });

  test.each(readme.match(/(?<=\| `sameview )[^`]+/g)!)(
    'suggests the working command sameview %s',
    async (line) => {
      expect(await sameview(line.replaceAll('"', "'"))).toMatchObject({ exit: 0, stderr: '' });
    },
  );

  test('has only commands that also work in cmd.exe', () => {
    const commands = readme.match(/^(\$ |sameview (?!generates)|npm ).*/gm) ?? [];
    const needsPosix = (line: string) => /[|^'\\;]/.test(line.replace(/"[^"]*"/g, ''));
    expect(commands.length).toBeGreaterThan(10);
    expect(commands.filter(needsPosix)).toEqual([]);
  });
});

test('no page names a release by its commit', () => {
  const hash = /`(?=\d*[a-f])(?=[a-f]*\d)[\da-f]{7,8}`/;
  expect(PAGES.filter((page) => hash.test(textOf(page)))).toEqual([]);
});

test('every @lemma tag in the kernel is listed in trust.md with its file', () => {
  const kernel = readdirSync(`${ROOT}src/kernel`, { recursive: true, encoding: 'utf8' });
  const tagged = kernel
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) =>
      [...readFileSync(`${ROOT}src/kernel/${file}`, 'utf8').matchAll(/@lemma (L\d)/g)].map(
        (tag) => ({
          file,
          lemma: tag[1]!,
        }),
      ),
    );
  const rows = textOf('docs/trust.md')
    .split(/\n(?! )/)
    .filter((item) => /^- \*\*L\d\*\*/.test(item));
  const missing = tagged.filter(
    ({ file, lemma }) =>
      !rows.some((row) => row.startsWith(`- **${lemma}**`) && row.includes(`src/kernel/${file}`)),
  );
  expect(tagged.length).toBeGreaterThan(4);
  expect(missing).toEqual([]);
});
