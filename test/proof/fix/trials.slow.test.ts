import { assert, expect, test } from 'vitest';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import { FixBudget } from '../../../src/proof/fix/budget.js';
import { draftOf } from '../../../src/proof/fix/draft.js';
import { FixTrials } from '../../../src/proof/fix/trials.js';

/** How often a draft can be checked before the budget is spent. */
async function affordableTrials(body: string): Promise<number> {
  const checked = await checkChain(`n=3 f=1\n${body}`, { gaps: 'decide' });
  assert(checked.status === 'rejected');
  const trials = new FixTrials(draftOf(checked, checked.faulty.faults[0])!, new FixBudget());
  let count = 0;
  await trials.budget.within(0.01, async () => {
    for (; ; count++) await trials.completesProof({ edits: [], question: '' });
  });
  return count;
}

const DRAFTS = {
  'a false link': '000 ~ 111',
  'a false statement': 'α^i ~ α^{i+1}',
  'an undefined name': 'α^i ~ X_i',
};

const SIGNS = ['~', '≈', '=', '∼', '\\sim', 'tilde'];

const PADDINGS = {
  'a long comment': ` # ${'remark '.repeat(1400)}`,
  'many lines': '\n~ 111'.repeat(300),
  ...Object.fromEntries(
    SIGNS.map((sign) => [`many steps with ${sign} on one line`, ` ${sign} 111`.repeat(300)]),
  ),
};

for (const [fault, draft] of Object.entries(DRAFTS))
  test.each(Object.entries(PADDINGS))(
    `a draft with ${fault} gets fewer trials if it also has %s`,
    async (_, padding) => {
      const short = await affordableTrials(draft);
      expect(await affordableTrials(draft + padding)).toBeLessThan(short / 2);
    },
  );
