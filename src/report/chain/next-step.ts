import { describeNextStep } from '../../proof/next/describe.js';
import type { NextStep } from '../../proof/next/next-step.js';
import type { CheckAnswer } from '../answer.js';
import { renderFix } from '../excerpt.js';
import type { Style } from '../style.js';

/** Adds what remains of a chain to its answer: below the verdict, and as `next` in the JSON. */
export function withNextStep<A extends CheckAnswer>(answer: A, next: NextStep): A {
  return {
    ...answer,
    text: (screen) => `${answer.text?.(screen) ?? ''}\n${renderNextStep(next, screen.style)}\n`,
    data: { ...answer.data, next },
  };
}

function renderNextStep(next: NextStep, style: Style): string {
  const goals = `  ${style.hint('hint:')} ${describeNextStep(next).join('\n  ')}`;
  return next.fix ? `${goals}\n\n  This line can come next:\n${renderFix(next.fix, style)}` : goals;
}
