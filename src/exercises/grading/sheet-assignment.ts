import { formCode } from '../answer-form.js';
import { isDivisible } from '../exercise.js';
import type { Worksheet } from '../worksheet.js';
import type { Assignment, Part } from './assignment.js';

/** What answers a worksheet, and its variants. */
export function sheetAssignment(...sheets: readonly Worksheet[]): Assignment {
  const { seed, texts, title = texts.head.sheet(seed) } = sheets[0]!;
  const variants = sheets.map(partsOf);
  return { title, parts: variants[0]!, variants, hints: 'few', texts };
}

function partsOf({ exercises, points, isPartial, texts, first }: Worksheet): readonly Part[] {
  return exercises.map((exercise, i) => {
    const { chain, questions, given } = exercise;
    const part = {
      name: `answer${i + 1}`,
      points: points[i]!,
      isPartial: isPartial && isDivisible(exercise),
    };
    return chain
      ? { ...part, demands: chain.demands }
      : { ...part, number: i + 1, code: formCode(given, first), first, questions, texts };
  });
}
