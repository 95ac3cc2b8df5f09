import { expect, test } from 'vitest';
import { type Advice, editAcrossSizes } from '../../../src/proof/advice/choose-advice.js';

function edit(kind: 'fix' | 'completion', message: string): Advice {
  return {
    kind,
    error: { code: 'claim.end', at: undefined, message, fix: { edits: [], lines: [] } },
  };
}

test('in a range of sizes, the fix for the smallest error beats an earlier completion', () => {
  const completion = edit('completion', 'n=4');
  const fix = edit('fix', 'n=5');

  expect(editAcrossSizes([{ kind: 'none' }, completion, fix, edit('fix', 'n=6')])).toBe(fix);
  expect(editAcrossSizes([{ kind: 'none' }, completion])).toBe(completion);
});
