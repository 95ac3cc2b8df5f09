const ALGORITHM = `
export default {
  name: 'minimum',
  rounds: (n, f) => f + extra,
  init: (p, n, f, input) => input,
  send: (least) => least,
  receive: (least, round, inbox) => Math.min(least, ...inbox.map((it) => it.message)),
  decide: (least) => least,
};`;

const importing = (code: string, others: Record<string, string> = {}) => ({
  'mine.ts': code + ALGORITHM,
  ...others,
});

/** Modules that must load in the same way on every platform, and what `refute` then prints. */
export const MODULE_CASES: readonly [string, Record<string, string>, RegExp][] = [
  ['nothing', importing('const extra: number = 1;'), /^proven/],
  [
    'node:assert',
    importing("import assert from 'node:assert'; const extra = 0; assert.equal(extra, 0);"),
    /^refuted/,
  ],
  [
    'a failing assertion',
    importing("import { ok } from 'node:assert/strict'; const extra = 1; ok(false, 'no way');"),
    /algorithm\.unloadable.*no way/,
  ],
  [
    'JSON',
    importing("import data from './data.json'; const { extra } = data;", {
      'data.json': '{ "extra": 1 }',
    }),
    /^proven/,
  ],
  [
    'modules that import each other',
    importing("import { extra } from './helper.js'; export const zero = 0;", {
      'helper.ts': "import './mine.js'; export const extra = 0;",
    }),
    /^refuted/,
  ],
  [
    'sameview',
    importing("import { bundled } from 'sameview/refute'; const extra = +bundled.has('eig');"),
    /^proven/,
  ],
  ['a missing file', importing("import { extra } from './gone.js';"), /Cannot find module/],
];
