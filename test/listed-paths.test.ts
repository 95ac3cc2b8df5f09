import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ROOT } from './folder.js';

const PATHS = ['src', 'test'].flatMap((folder) =>
  readdirSync(ROOT + folder, { recursive: true, encoding: 'utf8' }).map(
    (path) => `${folder}/${path.replaceAll('\\', '/')}`,
  ),
);

// Vitest, npm and Knip ignore a path that matches nothing, so a move could silently empty a list.
test.each([
  '.ci/node-tests.txt',
  '.knip.json',
  'package.json',
  'tools/bench/pairs.ts',
  'tools/mutation/main.ts',
  'tools/python/lint.sh',
  'vitest.config.ts',
])('every path in %s selects at least one file', (file) => {
  const text = readFileSync(ROOT + file, 'utf8');
  const prefixes = text.match(/(?<![\w/])(src|test)\/[\w./-]+/g) ?? [];
  expect(prefixes.length).toBeGreaterThan(0);
  expect(prefixes.filter((it) => !PATHS.some((path) => path.startsWith(it)))).toEqual([]);
});
