import { expect, test } from 'vitest';
import { PLAIN } from '../../src/report/style.js';
import { byGroup } from '../../src/scenario/report/listing.js';
import { BUNDLED_PLAN, BUNDLED_SCENARIOS } from './bundled.js';

test('a replay of all bundled scenarios has a line for each group, and each failure', () => {
  const replayed = BUNDLED_SCENARIOS.map((planned) => {
    const differences =
      planned.name === 'cut-off' ? [{ kind: 'other', message: 'timed out' } as const] : [];
    return { planned, differences, seconds: 0, warnings: [] };
  });
  const progressText = byGroup(BUNDLED_PLAN, { style: PLAIN, shell: 'posix' });
  const text = replayed.map((it, i) => progressText(it, replayed.slice(0, i))).join('');
  expect(text).toMatch(
    /^ok +slides .*\nFAIL +cut-off .*\n +timed out\nFAIL +mistakes .*1 of .*\n(ok .*\n){12}$/,
  );
});
