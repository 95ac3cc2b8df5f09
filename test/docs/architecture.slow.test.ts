import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ROOT } from '../folder.js';
import { entriesOf } from '../layers.js';

const tree = readFileSync(`${ROOT}src/README.md`, 'utf8');

test('src/README.md gives the source of every entry point', () => {
  const { exports } = JSON.parse(readFileSync(`${ROOT}package.json`, 'utf8'));
  const sources = Object.entries<{ default?: string }>(exports).flatMap(([path, it]) =>
    it.default ? [[`sameview${path.slice(1)}`, it.default.replace(/^.\/dist\/|\.js$/g, '')]] : [],
  );
  const rows = [...tree.matchAll(/^\| `(sameview\S*)` +\| `(\S+)\.ts`/gm)];
  expect(rows.map(([, ...cells]) => cells)).toEqual(sources);
});

test('the core files in src/README.md are the checker and files that it imports', () => {
  const checker = readFileSync(`${ROOT}src/kernel/chain/checker.ts`, 'utf8');
  const names = Array.from(tree.matchAll(/^\d\. \[`kernel\/\w+\/(\S+)\.ts`/gm), (it) => it[1]);
  expect(names.filter((it) => !checker.includes(`/${it}.js'`))).toEqual(['checker']);
});

test('src/README.md lists the folders in the order that the imports follow', () => {
  const expected = entriesOf('').flatMap((entry) => [
    entry,
    ...(['topics', 'app'].includes(entry) ? entriesOf(`${entry}/`) : []),
  ]);
  expect(tree.match(/(?<=^ *)[a-z.-]+(?=\/? {2,}\S)/gm)).toEqual(expected);
});

test('every path in CONTRIBUTING.md and in the recipes that it links to exists', () => {
  const contributing = readFileSync(`${ROOT}CONTRIBUTING.md`, 'utf8');
  const recipes = Array.from(contributing.matchAll(/\]\((\S+\/README\.md)\)/g), ([, path]) =>
    readFileSync(ROOT + path, 'utf8'),
  );
  expect(recipes.length).toBeGreaterThan(3);
  const guide = [contributing, ...recipes].join('\n');
  const paths = [...guide.matchAll(/`((?:src|test|docs|scenarios|tools)\/[^`\s]*)`/g)].map(
    (it) => it[1]!,
  );
  expect(paths.length).toBeGreaterThan(30);
  expect(paths.filter((path) => !path.includes('NAME') && !existsSync(ROOT + path))).toEqual([]);
});
