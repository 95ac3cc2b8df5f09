import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FORMATS, type Format } from '../../src/support/input/format.js';
import { REFUTATION, RUN_RESULT, VALENCE } from '../../src/topics/algorithms/json-headers.js';

test('the manual lists every format with its latest version', () => {
  const page = readFileSync(new URL('../../docs/formats.md', import.meta.url), 'utf8');
  const listed = [...page.matchAll(/`([a-z-]+)`(?=.*\| (\d) +\|$)/gm)];
  const formats = Object.entries(FORMATS as Readonly<Record<string, Format>>).flatMap(
    ([name, { latest }]) => (latest === undefined ? [] : [[`sameview/${name}`, latest]]),
  );
  const results = [REFUTATION, RUN_RESULT, VALENCE].map(({ format, version }) => [format, version]);
  expect(
    Object.fromEntries(listed.map(([, name, latest]) => [`sameview/${name}`, Number(latest)])),
  ).toEqual(Object.fromEntries([...formats, ...results]));
});
