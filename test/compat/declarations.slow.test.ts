import { readFileSync } from 'node:fs';
import { expect, expectTypeOf, test } from 'vitest';
import type { view } from '../../src/index.js';
import type { view as viewOfRun } from '../../src/model/events/view.js';
import { breakingChanges } from '../../tools/api/compare.js';
import { merged } from '../../tools/api/merge.js';
import { formatRecord, parseRecord } from '../../tools/api/record.js';
import { surfaceOf } from '../../tools/api/surface.js';
import { ROOT } from '../folder.js';

/** Where two releases conflict. CHANGELOG.md must have an upgrade step for each entry. */
const CONFLICTS = [
  // A method until 1.3.0, and a string in 1.4.0.
  'failureModelOf().chain is no longer =crashes',
  'failureModelOf().chain is no longer =losses',
  'failureModelOf().chain is no longer =one-per-round',
  'failureModelOf().chain may now be callable',
];

/** The record merges a function's overloads, so the compiler checks the older one below. */
const NEW_OVERLOADS = ['view() may now be object'];

test('the type declarations have no breaking changes since any release', async () => {
  const released = parseRecord(readFileSync(`${ROOT}test/compat/declarations.txt`, 'utf8'));
  const current = surfaceOf(ROOT);
  expect(breakingChanges(released, current)).toEqual([...CONFLICTS, ...NEW_OVERLOADS]);
  expectTypeOf<typeof view>().toExtend<typeof viewOfRun>();
  // Running with -u records additions, but cannot hide a breaking change.
  await expect(formatRecord(merged(released, current))).toMatchFileSnapshot('declarations.txt');
});
