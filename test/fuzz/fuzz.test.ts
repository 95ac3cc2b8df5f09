import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { seeds } from '../law.js';
import { caseOf } from './cases.js';
import { faultOf } from './fault.js';

/** `npm run fuzz` tries a million. A fault that it found stands here by its number. */
const CASES = 2000;

let empty = '';
beforeAll(() => {
  empty = mkdtempSync(join(tmpdir(), 'sameview-test-'));
});
afterAll(() => rmSync(empty, { recursive: true }));

test('no mutated input brings the program to a stack trace, to a halt or to raw text', async () => {
  const faults: string[] = [];
  for (const i of seeds(CASES)) {
    const fault = await faultOf(caseOf(i), empty);
    if (fault !== undefined) faults.push(`${i}: ${caseOf(i).argv.join(' ')}: ${fault}`);
  }
  expect(faults).toEqual([]);
});
