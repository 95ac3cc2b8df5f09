import { expect, test } from 'vitest';
import { sharedFolder } from '../folder.js';
import { sampled } from '../law.js';
import { caseOf } from './cases.js';
import { faultOf } from './fault.js';

/** `npm run fuzz` tries a million. Each fault that it finds becomes an example test. */
const CASES = 2000;

const empty = sharedFolder();

test('no mutated input causes a stack trace, a hang or unescaped control characters', async () => {
  const faults: string[] = [];
  for (const i of sampled([...Array(CASES).keys()])) {
    const fault = await faultOf(caseOf(i), empty);
    if (fault !== undefined) faults.push(`${i}: ${caseOf(i).argv.join(' ')}: ${fault}`);
  }
  expect(faults).toEqual([]);
});
