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
  const goals = describeNextStep(next).join('\n');
  if (next.fix === undefined) {
    return goals;
  }
  return `${goals}\n\n  ${style.hint('hint:')} this line can come next\n\n${renderFix(next.fix, style)}`;
}
