import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from './folder.js';

/** What no repository holds. */
const ELSEWHERE = /(^|\/)(node_modules|dist|coverage|\.git)$|^formal\/build$/;

/** Paths of all files and folders of the project. */
const paths = pathsIn('');

function pathsIn(folder: string): readonly string[] {
  return readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter(({ name }) => !ELSEWHERE.test(folder + name))
    .flatMap((it) => {
      const path = folder + it.name;
      return it.isDirectory() ? [path, ...pathsIn(`${path}/`)] : [path];
    });
}

/** Windows keeps these names for devices, whatever the ending, and allows neither these signs. */
const FORBIDDEN = /^(con|prn|aux|nul|com\d|lpt\d)(\.|$)|[<>:"\\|?*]|[. ]$/i;

test('every file name and path is valid on Windows', () => {
  const names = paths.map((path) => path.replace(/.*\//, ''));
  expect(paths).toContain('src/kernel/index.ts');
  expect(names.filter((name) => FORBIDDEN.test(name))).toEqual([]);
  expect(paths.filter((path) => path.length > 150)).toEqual([]);
});

test('no two file paths differ only in case', () => {
  const seen = new Set<string>();
  const twice = paths.filter((path) => seen.size === seen.add(path.toLowerCase()).size);
  expect(twice).toEqual([]);
});

test('.gitattributes forces LF line endings on checkout', () => {
  expect(readFileSync(join(ROOT, '.gitattributes'), 'utf8')).toMatch(/^\* text=auto eol=lf$/m);
});
