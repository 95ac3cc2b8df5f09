import type { SheetTexts } from './texts/en.js';

/**
 * A question with a short answer. Choices are names such as `p1` and `m3`, or keys of the `words`
 * of a language.
 */
export interface Question {
  readonly text: string;
  readonly choices: readonly string[];
  readonly answers: readonly string[];
  /** True if all of `answers` must be named, in any order; otherwise one is enough. */
  readonly needsAll?: boolean;
}

/** A question for all choices with some property, of which there may be none. */
export function listQuestion(
  text: string,
  choices: readonly string[],
  answers: readonly string[],
): Question {
  return {
    text,
    choices: [...choices, 'none'],
    answers: answers.length > 0 ? answers : ['none'],
    needsAll: true,
  };
}

export function isRight({ answers, needsAll }: Question, named: readonly string[]): boolean {
  const isEnough = needsAll ? answers.every((it) => named.includes(it)) : named.length > 0;
  return isEnough && named.every((it) => answers.includes(it));
}

/** A choice as it is written in a language. */
export function choiceWord(choice: string, texts: SheetTexts): string {
  const words: Readonly<Record<string, readonly string[]>> = texts.words;
  return words[choice]?.[0] ?? choice;
}

/** The right answer, or all of them, for a person. */
export function answerWords({ answers, needsAll }: Question, texts: SheetTexts): string {
  return answers.map((it) => choiceWord(it, texts)).join(needsAll ? ', ' : ` ${texts.or} `);
}

/** The questions with their answers, as sentences. */
export function answersOf(questions: readonly Question[], texts: SheetTexts): string {
  return questions.map((it) => `${it.text} ${answerWords(it, texts)}.`).join(' ');
}

/** `p0`, `p1` … */
export function processChoices(n: number): readonly string[] {
  return Array.from({ length: n }, (_, p) => `p${p}`);
}
