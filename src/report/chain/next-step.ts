import type { FixedError } from '../../proof/advice/error-fix.js';
import { describeNextStep } from '../../proof/next/describe.js';
import type { NextStep } from '../../proof/next/next-step.js';
import { visible } from '../../support/text/escape.js';
import { renderFix } from '../excerpt.js';
import type { Style } from '../style.js';
import type { ProofDescription } from './description.js';

/** Adds what remains of a chain: below the verdict, and as `next` in the JSON. */
export function withNextStep<A extends ProofDescription>(description: A, next: NextStep): A {
  const { written: _written, hasOwnEnd: _hasOwnEnd, ...data } = next;
  return {
    ...description,
    text: (screen) => `${description.text(screen)}\n${renderNextStep(next, screen.style)}\n`,
    data: { ...description.data, next: data },
  };
}

/** Adds an edit for a valid chain, which has no error that could carry it, below the verdict. */
export function withCompletion<A extends ProofDescription>(
  description: A,
  { hint, fix }: FixedError,
): A {
  const render = (style: Style): string =>
    `  ${style.hint('hint:')} ${visible(hint ?? '')}\n\n${renderFix(fix, style)}`;
  return {
    ...description,
    text: (screen) => `${description.text(screen)}\n${render(screen.style)}\n`,
  };
}

function renderNextStep(next: NextStep, style: Style): string {
  const goals = `  ${style.hint('hint:')} ${describeNextStep(next).join('\n  ')}`;
  return next.fix ? `${goals}\n\n  This line can come next:\n${renderFix(next.fix, style)}` : goals;
}

/** Adds a sentence below the verdict. */
export function withRemark<A extends ProofDescription>(description: A, remark: string): A {
  return { ...description, text: (screen) => `${description.text(screen)}${remark}\n` };
}
