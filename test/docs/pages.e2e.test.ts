import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { COMMANDS } from '../../src/app/program/command-list.js';
import { CODES } from '../../src/support/input/codes.js';
import { ROOT } from '../folder.js';
import { tool } from '../tool.js';
import { refresh } from './refresh.js';

const PAGES = [
  'README.md',
  ...readdirSync(`${ROOT}docs`, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md') && !file.includes('generated'))
    .map((file) => `docs/${file}`),
];
const textOf = (page: string): string => readFileSync(ROOT + page, 'utf8');

describe.each(PAGES)('the page %s', (page) => {
  const text = textOf(page);

  test('shows what its commands print today (npm run docs rewrites it)', async (context) => {
    if (/^\$ .*\.py\b/m.test(text)) tool('Python', context);
    if (/^\$ pytest /m.test(text)) tool('pytest', context);
    const fresh = await refresh(text);
    if (!process.env['UPDATE_DOCS']) expect(text).toBe(fresh);
    // Other tests update some pages at the same time, so leave unchanged ones alone.
    else if (fresh !== text) writeFileSync(ROOT + page, fresh);
  });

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

  test('links only to files that exist', () => {
    const links = [...text.matchAll(/\]\(([^)#:]+)\)/g)].map((match) =>
      join(ROOT, dirname(page), match[1]!),
    );
    expect(links.filter((link) => !existsSync(link))).toEqual([]);
  });
});

const wordsIn = (page: string): number => textOf(page).match(/\S+/g)!.length;

test('the README has at most 1,050 words, in lines of at most 100 characters', () => {
  expect(wordsIn('README.md')).toBeLessThanOrEqual(1050);
  expect(textOf('README.md').match(/^.{101,}$/gmu)).toBeNull();
});

test('no page names a release by its commit', () => {
  const hash = /`(?=\d*[a-f])(?=[a-f]*\d)[\da-f]{7,8}`/;
  expect([...PAGES, 'CHANGELOG.md'].filter((page) => hash.test(textOf(page)))).toEqual([]);
});

test('the generated reference covers every command and every diagnostic code', () => {
  const page = textOf('docs/reference/generated/commands.md');
  const hasHelp = ({ name }: { readonly name: string }) =>
    page.includes(`\n## \`sameview ${name}\`\n`) && page.includes(`Usage: sameview ${name} `);
  expect(COMMANDS.filter((command) => !hasHelp(command))).toEqual([]);
  const index = textOf('docs/reference/generated/diagnostics.md');
  expect(Object.keys(CODES).filter((code) => !index.includes(`\`${code}\``))).toEqual([]);
});

test('every page is linked from the list of all pages, or from the index of codes', () => {
  const lists = ['docs/README.md', 'docs/reference/generated/diagnostics.md'];
  const pages = PAGES.filter((page) => !page.endsWith('README.md'));
  const linked = lists.flatMap((list) =>
    Array.from(textOf(list).matchAll(/\]\(([^)#]+)/g), ([, link]) => join(dirname(list), link!)),
  );
  expect(pages.filter((page) => !linked.includes(page))).toEqual([]);
});

test('every @lemma tag in the kernel is listed in trusted-code.md with its file', () => {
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
  const rows = textOf('docs/reference/trusted-code.md')
    .split(/\n(?! )/)
    .filter((item) => /^- \*\*L\d\*\*/.test(item));
  const missing = tagged.filter(
    ({ file, lemma }) =>
      !rows.some((row) => row.startsWith(`- **${lemma}**`) && row.includes(`src/kernel/${file}`)),
  );
  expect(tagged.length).toBeGreaterThan(4);
  expect(missing).toEqual([]);
});
