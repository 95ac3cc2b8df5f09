import type { FixedError } from '../../proof/advice/error-fix.js';
import { describeNextStep } from '../../proof/next/describe.js';
import type { NextStep } from '../../proof/next/next-step.js';
import { visible } from '../../support/text/escape.js';
import type { CheckAnswer } from '../answer.js';
import { renderFix } from '../excerpt.js';
import type { Style } from '../style.js';

/** Adds what remains of a chain to its answer: below the verdict, and as `next` in the JSON. */
export function withNextStep<A extends CheckAnswer>(answer: A, next: NextStep): A {
  const { written: _written, hasOwnEnd: _hasOwnEnd, ...data } = next;
  return {
    ...answer,
    text: (screen) => `${answer.text?.(screen) ?? ''}\n${renderNextStep(next, screen.style)}\n`,
    data: { ...answer.data, next: data },
  };
}

/** Adds an edit for a valid chain, which has no error that could carry it, below the verdict. */
export function withCompletion<A extends CheckAnswer>(answer: A, { hint, fix }: FixedError): A {
  const render = (style: Style): string =>
    `  ${style.hint('hint:')} ${visible(hint ?? '')}\n\n${renderFix(fix, style)}`;
  return {
    ...answer,
    text: (screen) => `${answer.text?.(screen) ?? ''}\n${render(screen.style)}\n`,
  };
}

function renderNextStep(next: NextStep, style: Style): string {
  const goals = `  ${style.hint('hint:')} ${describeNextStep(next).join('\n  ')}`;
  return next.fix ? `${goals}\n\n  This line can come next:\n${renderFix(next.fix, style)}` : goals;
}

/** Adds a sentence below the verdict. */
export function withRemark<A extends CheckAnswer>(answer: A, remark: string): A {
  return { ...answer, text: (screen) => `${answer.text?.(screen) ?? ''}${remark}\n` };
}
