import { checkChain } from '../../../src/proof/check/check-chain.js';
import type { ChainRequirements } from '../../../src/proof/requirements/requirements.js';
import { openInput } from '../../../src/support/input/input.js';
import { Reading } from '../../../src/support/input/reading.js';
import { markChain } from '../../../src/topics/teaching/grading/mark-chain.js';

/** A text without a model line has n=4 and f=1. */
const withModel = (text: string) => (/^n=/m.test(text) ? text : `n=4 f=1\n${text}`);

/** The status of a chain file, and the guesses that matter in it. */
export async function guessesIn(text: string) {
  const reading = new Reading();
  const { status } = await checkChain(await openInput(withModel(text), reading), {
    gaps: 'decide',
  });
  return { status, guesses: reading.guesses };
}

/** The grade of an answer, which by default must prove the bound. */
export async function gradeOf(
  answer: string,
  requirements: ChainRequirements = { claim: 'bound' },
) {
  const text = withModel(answer);
  const reading = new Reading();
  const attempt = { text, bytes: Buffer.from(text), isAnswer: true };
  const { status, faults } = await markChain(attempt as never, { requirements } as never, reading);
  return { status, codes: faults('few').map((it) => it.code), guesses: reading.guesses };
}
