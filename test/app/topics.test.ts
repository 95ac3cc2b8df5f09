import { readdirSync, readFileSync } from 'node:fs';
import { expect, expectTypeOf, test } from 'vitest';
import { TOPICS } from '../../src/app/topics.js';
import { CODES, type Code } from '../../src/support/input/codes.js';
import type { recoveryCode } from '../../src/topics/rollback-recovery/codes.js';
import { ALL_CODES } from '../known-code.js';
import { slowTest } from '../law.js';

test('the compiler rejects a code that is unknown, or belongs to another topic', () => {
  type Accepted = Parameters<typeof recoveryCode>[0];
  expectTypeOf<'run.empty'>().toExtend<Accepted>();
  expectTypeOf<'run.emty'>().not.toExtend<Accepted>();
  expectTypeOf<'trace.order'>().not.toExtend<Accepted>();
  expectTypeOf<'link.frist'>().not.toExtend<Code>();
});

test('no two tables give a code different meanings', async () => {
  for (const table of [CODES, ...(await Promise.all(TOPICS.map((topic) => topic.codes())))]) {
    expect(ALL_CODES).toMatchObject(table);
  }
});

// The compiler lets any string be compared with a topic's code.
slowTest('the sources compare a code only with codes that exist', () => {
  const comparison = /(?:[cC]ode [!=]==|case) '(?!commander\.)([a-z]+\.[a-z-]+)'/g;
  const compared = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => [...readFileSync(`src/${file}`, 'utf8').matchAll(comparison)])
    .map(([, code = '']) => code);

  expect(compared).toContain('link.no-witness');
  expect(compared.filter((code) => !(code in ALL_CODES))).toEqual([]);
});
