import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { importModule } from '../../../../src/topics/algorithms/isolation/node/import-module.js';
import { sharedFolder, writerIn } from '../../../folder.js';

type Files = Readonly<Record<string, string | object>>;

const root = sharedFolder();

/** The default export of the first file. */
async function exported(files: Files): Promise<unknown> {
  const folder = mkdtempSync(join(root, 'project-'));
  const [main = ''] = Object.entries(files).map(([path, text]) => writerIn(folder)(path, text));
  const { exports } = await importModule(main, folder, { translations: new Map() });
  return exports['default'];
}

const ONE = 'export default 1;';
const FROM_ALIAS = "export { default } from '@/b';";
const ALIASES = { compilerOptions: { paths: { '@/*': ['./lib/*'] } } };

test.each<[string, Files]>([
  ['a blank tsconfig.json', { 'a.ts': ONE, 'tsconfig.json': '// nothing\n' }],
  ['JavaScript next to a missing base', { 'a.mjs': ONE, 'tsconfig.json': { extends: 'gone' } }],
  ['an alias in jsconfig.json', { 'a.mjs': FROM_ALIAS, 'lib/b.js': ONE, 'jsconfig.json': ALIASES }],
  [
    'an alias in require',
    {
      'a.cjs': "module.exports = require('@/b').default;",
      'lib/b.ts': ONE,
      'tsconfig.json': ALIASES,
    },
  ],
  [
    'an alias in one of the references',
    {
      'a.ts': FROM_ALIAS,
      'lib/b.ts': ONE,
      'tsconfig.json': { files: [], references: [{ path: './other' }, { path: './app.json' }] },
      'other/tsconfig.json': { references: [{ path: '..' }] },
      'app.json': ALIASES,
    },
  ],
  [
    'a type from a declaration file',
    { 'a.ts': `export { T } from './b'; ${ONE}`, 'b.d.ts': 'export type T = 1;' },
  ],
  [
    'a built-in module in the imports of package.json',
    {
      'a.mjs': "import { sep } from '#path'; export default sep.length;",
      'package.json': { imports: { '#path': 'path' } },
    },
  ],
  [
    'a package whose "module" condition Node would ignore',
    {
      'a.mjs': "export { default } from 'dual';",
      'node_modules/dual/package.json': { exports: { module: './two.mjs', default: './one.mjs' } },
      'node_modules/dual/one.mjs': ONE,
      'node_modules/dual/two.mjs': 'export default 2;',
    },
  ],
  [
    'a folder with the stem of an .mjs file',
    { 'a.ts': "export { default } from './b';", 'b/index.ts': ONE, 'b.mjs': 'export default 2;' },
  ],
])('a project loads with %s', async (_, files) => {
  expect(await exported(files)).toBe(1);
});

test.each<[string, Files, RegExp]>([
  ['base', { 'tsconfig.json': '{\n"extends": "gone" }' }, /tsconfig\.json:2 extends 'gone'/],
  [
    'reference',
    { 'tsconfig.json': { references: [{ path: './gone' }] } },
    /json:\d+ has '\.\/gone' in "refer/,
  ],
  ['brace', { 'tsconfig.json': '{ "compilerOptions": {' }, /tsconfig\.json:1:\d+/],
])('a missing %s in tsconfig.json is an error', async (_, files, reason) => {
  await expect(exported({ 'a.ts': ONE, ...files })).rejects.toThrow(reason);
});

test('a syntax error on the first line of TypeScript has its own column', async () => {
  await expect(exported({ 'a.ts': 'export default );' })).rejects.toThrow(/a\.ts:1:16/);
});

test('with "strict", a function in a block does not replace one outside it', async () => {
  const files = {
    'a.ts':
      'function g() { return 1; } export default (() => { { function g() {} } return g(); })();',
    'tsconfig.json': { compilerOptions: { strict: true } },
  };
  expect(await exported(files)).toBe(1);
});

test('a value cannot be imported from a declaration file', async () => {
  const files = {
    'a.ts': "import { x } from './b'; export default x;",
    'b.d.ts': 'export declare const x: 1;',
  };
  await expect(exported(files)).rejects.toThrow(/No matching export in ".*b\.d\.ts"/);
});

test('a closure that keeps its name is created without a call', async () => {
  const code =
    'export default () => { const f = () => 1; function g() {} class C { h = () => 1 } };';
  const translated = String(await exported({ 'a.mjs': code }));
  expect(translated).toContain('function g()');
  expect(translated).not.toContain('__name');
});
