import { writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { languageOf } from '../../../../src/topics/algorithms/engine/runtime/language.js';
import { importedNames } from '../../../../src/topics/algorithms/engine/runtime/module-state/imported-names.js';
import { loadAlgorithm } from '../../../../src/topics/algorithms/isolation/load/load.js';
import { importModule } from '../../../../src/topics/algorithms/isolation/node/import-module.js';
import { emptyFolder, writerIn } from '../../../folder.js';

const folder = emptyFolder();
const save = writerIn(folder);

const FUNCTIONS = `rounds: () => 1, init: (p, n, f, v) => v, send: (s) => s, receive: (s) => s,
  decide: (s) => s`;

async function exported(file: string, isForDebugger = false) {
  const { exports } = await importModule(file, folder, { translations: new Map(), isForDebugger });
  return exports['default'];
}

test.each([
  ['an ES module', 'b.mjs', 'export default 1;', 1],
  ['CommonJS', 'b.cjs', 'exports.default = 1;', { default: 1 }],
  ['compiled CommonJS', 'b.cjs', 'exports.__esModule = 1;', { __esModule: 1 }],
])('an ES module imports the default of %s as in Node', async (_, name, code, value) => {
  save(name, code);
  expect(await exported(save('a.mjs', `import b from './${name}'; export default b;`))).toEqual(
    value,
  );
});

describe('a name that a module does not export', () => {
  test.each([
    ['a.mjs', "import { y } from './b.mjs';"],
    ['a.mjs', "export { y } from './b.mjs';"],
    ['a.mjs', "import y from './b.mjs';"],
    ['a.ts', "import { y } from './b.mjs'; export default y;"],
  ])('is an error with a position in %s: %s', async (name, code) => {
    save('b.mjs', 'export const x = 1;');
    await expect(exported(save(name, `\n${code}`))).rejects.toThrow(/No matching export .*:2:\d+$/);
  });

  test('may be a type in TypeScript', async () => {
    save('b.ts', "export type Y = number; export * from './c.cjs';");
    save('c.cjs', 'exports.x = 1;');
    const code = "import { x, Y } from './b.js'; export { Y }; export default x as Y;";
    expect(await exported(save('a.ts', code))).toBe(1);
  });
});

test('top-level await is an error with its position and a remedy', async () => {
  expect(await loadAlgorithm(save('a.mjs', '\nexport default await 1;'), folder)).toMatchObject({
    fault: { reason: expect.stringMatching(/^top-level await .*a\.mjs:2:16$/), hint: /import/ },
  });
});

test('a source file may be UTF-16, but not in a legacy encoding', async () => {
  writeFileSync(`${folder}/a.mjs`, "\ufeffexport default 'é';", 'utf16le');
  expect(await exported('./a.mjs')).toBe('é');
  writeFileSync(`${folder}/a.mjs`, "export default 'é';", 'latin1');
  await expect(exported('./a.mjs')).rejects.toThrow('not valid UTF-8');
});

test('for a debugger, the code has the same values, and the lines of its source', async () => {
  const source = [
    'interface Unused {',
    '  a: number;',
    '}',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: this is the text of a program
    'const text = `a\n${/`/.source}b`; // comment',
    '',
    'export default () => {',
    '  return (',
    '    [text, x, new Error().stack]',
    '  );',
    '};',
    "import { x } from './b.mjs';",
  ];
  save('b.mjs', 'export const x = 1;');
  const run = (await exported(save('a.ts', source.join('\n')), true)) as () => unknown;
  expect(run()).toEqual(['a\n`b', 1, expect.stringMatching(/a\.ts:[89]:/)]);
});

describe('code without an effect', () => {
  const load = (code: string) => loadAlgorithm(save('a.mjs', code), folder);

  test.each([
    `export const EARLY_SILENCE = true; export default { ${FUNCTIONS} };`,
    `const recieve = (s, r, i) => s; export default { ${FUNCTIONS}, recieve };`,
  ])('is an error: %s', async (code) => {
    expect(await load(code)).toMatchObject({ fault: { code: 'algorithm.ignored' } });
  });

  test.each([
    `export const EARLY_SILENCE = true; function helper() { return EARLY_SILENCE; }
      export default { ${FUNCTIONS} };`,
    `export const EARLY_SILENCE = true; export default { ${FUNCTIONS}, early: false };`,
    `const helper = ({ earlyExit }) => earlyExit;
      export default { ${FUNCTIONS}, earlyExit: true };`,
  ])('is not found in %s', async (code) => {
    expect(await load(code)).toMatchObject({ kind: 'loaded' });
  });
});

test.each([
  [`export const base = { ${FUNCTIONS} }; export default { ...base, decide: () => 0 };`, undefined],
  [`const base = { ${FUNCTIONS} }; export default { ...base, decide: () => 0 };`, undefined],
  [`export const algorithm = { ${FUNCTIONS} };`, undefined],
  [`export const mine = { ${FUNCTIONS} }; export default { ${FUNCTIONS} };`, ['mine']],
  [`const mine = { ${FUNCTIONS} }; export default { ${FUNCTIONS} };`, ['mine']],
  [
    `const base = { ${FUNCTIONS} }; export default base;
      export const mine = { ...base, decide: () => 0 };`,
    ['mine'],
  ],
  [
    `export class Mine { rounds() {} init() {} send() {} receive() {} decide() {} }
      export default { ${FUNCTIONS} };`,
    ['Mine'],
  ],
])('the algorithms that may have been meant instead: %#', async (code, rivals) => {
  const { algorithm } = Object(await loadAlgorithm(save('a.mjs', code), folder));
  expect(languageOf(algorithm).tested?.rivals).toEqual(rivals);
});

test.each([
  ['() => import_b.bound', [{ name: 'bound', value: 1 }]],
  ['() => (0, import_b.helper)()', [{ name: 'helper', value: Math.min }]],
  ['() => import_b.helper()', undefined],
  ['() => import_b.field', undefined],
  ['() => use(import_b)', undefined],
  ['() => import_b[key]', undefined],
])('the imports that %s can reach', (source, imports) => {
  const namespace = {
    get bound() {
      return 1;
    },
    helper: Math.min,
    field: 2,
  };
  expect(importedNames('import_b', namespace, source)).toEqual(imports);
});
