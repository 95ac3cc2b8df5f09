import { countedFrom } from '../../words/process-names.js';
import type { Question } from '../question.js';
import { LANGUAGES } from '../texts/languages.js';

const ALL = Object.values(LANGUAGES);
const BETWEEN = new Set(['', ...ALL.flatMap((it) => [it.and, it.or])]);
const WORDS = ALL.flatMap((it) => Object.entries(it.words)).flatMap(([choice, words]) =>
  words.map((word) => ({ choice, word: word.toLowerCase() })),
);

/** No answer to one question has more characters. */
const LONGEST = 200;

/**
 * The choices that an answer names, sorted: `p1, p2`, `P2 und p1` and `{p1; p2}` are the same.
 * Undefined if a word is not understood. `first` is the number of the first process.
 */
export function choicesIn(
  written: string,
  { choices }: Question,
  first = 0,
): readonly string[] | undefined {
  if (written.length > LONGEST) return undefined;
  const words = written
    .normalize()
    .toLowerCase()
    .replace(/\b([pm])[ _](?=\d)/g, '$1')
    .replace(/\bno[ _]op\b/g, 'no-op')
    .split(/[\s,;&+/(){}[\]]|\.(?!\d)/)
    .filter((it) => !BETWEEN.has(it));
  const named = words.map((it) => choiceOf(countedFrom(-first, it), choices));
  return named.length > 0 && named.every((it) => it !== undefined)
    ? [...new Set(named)].sort()
    : undefined;
}

/** `p7` is understood where there is no such process: it is wrong. */
function choiceOf(word: string, choices: readonly string[]): string | undefined {
  const shape = (it: string) => it.replace(/\d+/g, '0');
  if (choices.some((it) => shape(it) === shape(word))) return word;
  return WORDS.find((it) => it.word === word && choices.includes(it.choice))?.choice;
}
