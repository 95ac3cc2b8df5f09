import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ROOT } from '../../folder.js';

test('KindName includes every table of kinds that a topic draws with', () => {
  const listing = readFileSync(`${ROOT}test/draw/output/figure-kinds.ts`, 'utf8');
  const listed = listing.match(/(?<=keyof typeof )\w+/g) ?? [];

  const calls = readdirSync(`${ROOT}src/topics`, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => readFileSync(`${ROOT}src/topics/${file}`, 'utf8'))
    .flatMap((text) => text.match(/\bwithKind\([^;]*/g) ?? []);

  expect(calls.length).toBeGreaterThan(0);
  expect(calls.filter((call) => !listed.some((table) => call.includes(table)))).toEqual([]);
});
