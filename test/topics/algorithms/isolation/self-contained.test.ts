import { expect, test } from 'vitest';
import {
  selfContainedAsCommonJs,
  selfContainedFile,
} from '../../../../src/topics/algorithms/isolation/node/self-contained.js';
import { sharedFolder, writerIn } from '../../../folder.js';

test.each([
  ['export default { a: 1 }', { default: { a: 1 } }],
  [
    'const a = 1\nexport default (a + 1)\nexport\nconst b = 3, c = 4 // end',
    { default: 2, b: 3, c: 4 },
  ],
  [
    'export function f() {}\nexport class C {}',
    { f: expect.any(Function), C: expect.any(Function) },
  ],
  ['exports.a = "export default"', { a: 'export default' }],
])('converting %j to CommonJS keeps its exports and line numbers', (source, expected) => {
  const code = selfContainedAsCommonJs(source)!;
  const module = { exports: {} };
  new Function('module', 'exports', code)(module, module.exports);
  expect(module.exports).toMatchObject(expected);
  expect(code.split('\n')).toHaveLength(source.split('\n').length + 1);
});

test.each([
  "import a from 'a'",
  "export * from 'a'",
  "export { a } from 'a'",
  'export  default 1',
  'export default function f() {}',
  'export const { a } = {}',
  'const a: number = 1',
])('the quick conversion to CommonJS leaves %j to the transpiler', (source) => {
  expect(selfContainedAsCommonJs(source)).toBeUndefined();
});

const write = writerIn(sharedFolder());

test('TypeScript that imports only types keeps its line numbers', () => {
  const source =
    "import type { A } from 'a';\ninterface B {\n  b: A;\n}\nexport const c: B = 1 as B;";
  expect(selfContainedFile(write('typed.ts', source))!.split('\n')[4]).toMatch(/const c\s*= 1/);
});

test.each([
  "import { a } from 'a'; export const b = a;",
  'namespace A { export const b = 1; }',
  'enum A { B }',
  'class A { @logged b() {} }',
  'export const a: = 1',
])('the TypeScript %j is left to the transpiler', (source) => {
  expect(selfContainedFile(write('beyond.ts', source))).toBeUndefined();
});
