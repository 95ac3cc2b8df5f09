import { expect, test } from 'vitest';
import { diagnose } from '../../../../src/topics/algorithms/algorithm/diagnose.js';
import { loadAlgorithm } from '../../../../src/topics/algorithms/isolation/load/load.js';
import { sharedFolder, writerIn } from '../../../folder.js';

const folder = sharedFolder();
let count = 0;

const fields = (decide: string): string =>
  `rounds: () => 2, init: () => ({}), send: () => 0, receive: (s) => s, ${decide}`;
const esm = (before: string, decide = 'decide: () => 0'): readonly [string, string] => [
  'mjs',
  `${before}\nexport default { ${fields(decide)} };`,
];
const cjs = (before: string, decide = 'decide: () => 0'): readonly [string, string] => [
  'cjs',
  `${before}\nmodule.exports = { ${fields(decide)} };`,
];

async function errorOf([extension, code]: readonly [string, string]): Promise<string | undefined> {
  const loaded = await loadAlgorithm(writerIn(folder)(`${++count}.${extension}`, code), folder);
  return loaded.kind === 'loaded' ? undefined : diagnose(loaded.fault).message;
}

const [EXPORTED, DECLARED] = ['export const early = true;', 'const early = true;'];

test.each([
  ['a field of the state', esm(EXPORTED, 'decide: (s) => s.early')],
  ['a destructured parameter', esm(EXPORTED, 'decide: ({ early }) => early')],
  ['a local variable', esm(EXPORTED, 'decide(s) { const early = s.done; return early; }')],
  ['a string', esm(EXPORTED, 'decide(s) { throw new Error("early"); }')],
  ['nothing, in a module', esm(DECLARED)],
  ['a comment, in CommonJS', cjs(DECLARED, 'decide() { /* early */ }')],
])('a misplaced early is an error if its name is also used by %s', async (_, file) => {
  expect(await errorOf(file)).toMatch(/early is not the setting "early"/i);
});

test.each([
  ['is read by a function', esm(EXPORTED, 'decide: () => (early ? 0 : 1)')],
  ['is read by a helper', cjs(`${DECLARED} const pick = () => early;`, 'decide: () => pick()')],
  ['is stored in the state', cjs(DECLARED, 'decide: (s) => s.early, init: () => ({ early })')],
  ['is read through this', esm('', 'isEarly: true, decide() { return this.isEarly; }')],
  ['is the setting', cjs(DECLARED, 'early, decide: () => 0')],
  ['is overruled', esm(DECLARED, 'early: false, decide: () => 0')],
])('an early that %s is no error', async (_, file) => {
  expect(await errorOf(file)).toBeUndefined();
});
