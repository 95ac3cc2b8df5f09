import { LANGUAGES } from '../texts/languages.js';

const ANSWER = `(?:${Object.values(LANGUAGES)
  .flatMap((it) => it.exercise)
  .join('|')})`;

/** Finds the names of the parts of an assignment in what students write. */
export class PartNames {
  /** The longest name first: `long-chain` is not for `chain`. */
  readonly #patterns;

  constructor(names: readonly string[]) {
    this.#patterns = names
      .toSorted((a, b) => b.length - a.length)
      .map((name) => ({
        name,
        exact: new RegExp(`(?<=^|[-_. ])${name}$`, 'i'),
        loose: new RegExp(`(?<![\\p{L}\\d])${spellings(name)}(?![\\p{L}\\d])`, 'iu'),
        heading: new RegExp(`^[#*=>\\s-]*${spellings(name)}(?:[:)]|\\.(?!\\d)|[*=\\s-]*$)`, 'iu'),
      }));
  }

  /** The part that the name of a file is for, and what stands before it, such as a student. */
  inFile(file: string): { readonly part: string | undefined; readonly before: string } {
    const stem = file.replace(/(?<=.)(?:\.chain)?\.[^.]*$/i, '');
    for (const kind of ['exact', 'loose'] as const)
      for (const pattern of this.#patterns) {
        const at = stem.search(pattern[kind]);
        if (at >= 0) return { part: pattern.name, before: trimmed(stem.slice(0, at)) };
      }
    return { part: undefined, before: trimmed(stem.replace(ALL_ANSWERS, '')) };
  }

  /** The part of which a line is the heading, as `Exercise 2:` is of `answer2`. */
  inHeading(line: string): string | undefined {
    return this.#patterns.find((it) => it.heading.test(line))?.name;
  }
}

/** The name of a text with all answers, or of Moodle's online text. */
export const ALL_ANSWERS = new RegExp(
  `(?<!\\p{L})(?:${ANSWER}(?:s|n|en)|onlinetext)(?!\\p{L}).*`,
  'iu',
);

/** `answer1` may be written `Answer 1`, `answer_01` or `Aufgabe1`. */
function spellings(name: string): string {
  const pieces = name.match(/[a-z]+|\d+/gi) ?? [];
  const spelled = pieces.map((it) => (it === 'answer' ? ANSWER : it.replace(/^(?=\d)/, '0?')));
  return spelled.join('[-_. ]{0,3}');
}

function trimmed(text: string): string {
  return text.replace(/[-_. ]{1,9}$/, '');
}
