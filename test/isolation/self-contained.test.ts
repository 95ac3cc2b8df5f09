import { expect, test } from 'vitest';
import { selfContainedAsCommonJs } from '../../src/isolation/node/self-contained.js';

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
])('%j keeps its exports and its lines', (source, expected) => {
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
])('%j is left to the transpiler', (source) => {
  expect(selfContainedAsCommonJs(source)).toBeUndefined();
});
