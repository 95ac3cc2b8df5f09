import { countedFrom } from '../words/process-names.js';
import type { Exercise } from './exercise.js';
import { choiceWord } from './question.js';
import { checkDigits } from './salted-seed.js';
import type { SheetStyle } from './sheet-text.js';
import type { SheetTexts } from './texts/en.js';

/** What students fill in for exercise `number`: its chain, or a line for each question. */
export function answerForm(
  { chain, questions, given }: Exercise,
  number: number,
  texts: SheetTexts,
  { isSolved, naming }: SheetStyle,
): string {
  if (chain) return isSolved ? chain.solution : chain.form;
  const lines = questions.map(({ text, answers, needsAll }, i) => {
    const right = (needsAll ? answers : answers.slice(0, 1)).map((it) => choiceWord(it, texts));
    const line = `${lineLabel(number, i)}: ${isSolved ? right.join(', ') : '?'}`;
    return `${line.padEnd(20)} # ${text.replace(/:$/, '')}\n`;
  });
  const first = naming?.processes ? 0 : (naming?.first ?? 0);
  return `${number} code: ${formCode(given, first)}\n${countedFrom(first, lines.join(''))}`;
}

/** Tells a form from those of other sheets, also of those that number their processes otherwise. */
export function formCode(given: string, first: number): string {
  return checkDigits(first === 0 ? given : `${given} from ${first}`, 4);
}

/** `3a` for the first question of exercise 3. No exercise has more than 18. */
export function lineLabel(exercise: number, question: number): string {
  return `${exercise}${String.fromCharCode(97 + question)}`;
}
