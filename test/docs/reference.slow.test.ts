import { existsSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { COMMANDS } from '../../src/app/program/command-list.js';
import { referencePages } from '../../tools/build/reference.js';
import { ROOT } from '../folder.js';
import { ALL_CODES } from '../known-code.js';

const pages = await referencePages();

test('the site’s reference covers every command', () => {
  const page = pages['generated/commands.md']!;
  const hasHelp = ({ name }: { readonly name: string }) =>
    page.includes(`\n## \`sameview ${name}\`\n`) && page.includes(`Usage: sameview ${name} `);
  expect(COMMANDS.filter((command) => !hasHelp(command))).toEqual([]);
});

test('the site’s reference covers every diagnostic code', () => {
  const index = pages['generated/diagnostics.md']!;
  expect(Object.keys(ALL_CODES).filter((code) => !index.includes(`\`${code}\``))).toEqual([]);
});

test('the site’s reference links only to pages that exist', () => {
  const links = Object.entries(pages).flatMap(([page, text]) =>
    Array.from(text.matchAll(/\]\((\.[^)#]+)/g), ([, link]) => posix.join(page, '..', link!)),
  );
  const exists = (link: string) =>
    link in pages || existsSync(ROOT + posix.join('docs/reference', link));
  expect(links.length).toBeGreaterThan(100);
  expect(links.filter((link) => !exists(link))).toEqual([]);
});
