import type { Model } from '../../kernel/model/model.js';
import { IndexSum, modelValues } from '../../model/notation/index-expression.js';
import { termTokens } from './draft.js';
import type { DraftTerm, DraftTerms, DraftToken } from './draft-terms.js';

/** The letters whose values come from the model, so that they cannot be variables. */
export type ModelLetter = 'n' | 'f' | 'r';

/** A letter of the model that a draft's author evidently takes for a variable. */
export interface MistakenLetter {
  readonly letter: ModelLetter;
  /** The name that has the letter as an index. */
  readonly name: DraftTerm;
  readonly isDefinition: boolean;
  /** The lines on which the letter is meant as a variable. */
  readonly lines: ReadonlySet<number>;
}

type Terms = Pick<DraftTerms, 'terms'>;

/** Finds the first name that is indexed by n, f or r as if that were a variable. */
export function mistakenLetter({ terms }: Terms, model: Model): MistakenLetter | undefined {
  const index = terms.flatMap(letterIndices).find((candidate) => {
    const { body } = candidate;
    return body ? isParameter(candidate, body, terms, model) : isCounter(candidate, terms);
  });
  if (index === undefined) return undefined;

  const { letter, name, body } = index;
  // Outside its definition, an n most likely does mean the number of processes.
  const lines = letter === 'n' ? [name.body.line] : linesIndexedBy(letter, terms);
  return { letter, name, isDefinition: body !== undefined, lines: new Set(lines) };
}

/** The indices in which a letter is meant as a variable, in the order of the text. */
export function usesOf({ letter, lines }: MistakenLetter, { terms }: Terms): readonly DraftToken[] {
  return terms
    .flatMap(termTokens)
    .filter((token) => lines.has(token.line) && hasLetter(token, letter));
}

export function hasLetter({ kind, text }: DraftToken, letter: string): boolean {
  return kind !== 'letter' && text.includes(letter);
}

/** An index that is only a letter of the model, and its place among the indices of its name. */
interface LetterIndex {
  readonly letter: ModelLetter;
  readonly name: DraftTerm;
  readonly place: number;
  /** What the name is defined as, if this is its definition. */
  readonly body: DraftTerm | undefined;
}

function letterIndices(name: DraftTerm, i: number, terms: readonly DraftTerm[]): LetterIndex[] {
  const body = terms[i + 1]?.sign?.text === ':=' ? terms[i + 1] : undefined;
  return indicesIn(name).flatMap(({ text }, place) =>
    isModelLetter(text) ? { letter: text, name, place, body } : [],
  );
}

/** Whether a definition's index is meant to take several values. `X_n := 1^n` may not be. */
function isParameter(
  { letter, name, place }: LetterIndex,
  body: DraftTerm,
  terms: readonly DraftTerm[],
  model: Model,
): boolean {
  const countsProcesses = ({ kind, text }: DraftToken): boolean =>
    (kind === 'process' || kind === 'length') && text.startsWith('r');
  if (letter === 'r' && body.tokens.some(countsProcesses)) return true;

  const isRelative = (term: DraftTerm): boolean =>
    term !== name && familyOf(term) === familyOf(name);
  const hasOtherDefinition = terms.some(
    (term, i) => isRelative(term) && terms[i + 1]?.sign?.text === ':=',
  );
  const values = modelValues(model);
  // The value of a variable is NaN, which differs from every number.
  const hasOtherValue = (term: DraftTerm): boolean =>
    new IndexSum(indicesIn(term)[place]?.text ?? letter).valueIn(values) !== values[letter];
  return !hasOtherDefinition && terms.filter(isRelative).some(hasOtherValue);
}

/** Whether a statement counts through α or β with a letter, as in `α_r^i ~ α_{r+1}^i`. */
function isCounter({ letter, name, place }: LetterIndex, terms: readonly DraftTerm[]): boolean {
  if (letter === 'n' || !/^[αβ]/.test(familyOf(name))) return false;
  return terms.some((term) => {
    const index = indicesIn(term)[place];
    const isRelative = term.body.line === name.body.line && familyOf(term) === familyOf(name);
    return isRelative && index !== undefined && index.text !== letter && hasLetter(index, letter);
  });
}

/** The lines on which a letter is in the index of a name, or in a clause. */
function linesIndexedBy(letter: ModelLetter, terms: readonly DraftTerm[]): readonly number[] {
  return terms
    .flatMap((term) => [...indicesIn(term), ...term.tokens.filter(({ kind }) => kind === 'bound')])
    .filter((token) => hasLetter(token, letter))
    .map(({ line }) => line);
}

function indicesIn({ tokens }: DraftTerm): readonly DraftToken[] {
  return ['lower', 'upper'].flatMap((kind) => tokens.filter((token) => token.kind === kind));
}

/** A text that is equal for names with the same letter and the same numbers of indices. */
function familyOf(term: DraftTerm): string {
  const letter = term.tokens.find(({ kind }) => kind === 'letter');
  return [letter?.text, ...indicesIn(term).map(({ kind }) => kind)].join();
}

function isModelLetter(text: string): text is ModelLetter {
  return text === 'n' || text === 'f' || text === 'r';
}
