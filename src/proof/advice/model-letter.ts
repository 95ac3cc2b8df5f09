import { modelValues } from '../../model/notation/index-expression.js';
import type { FixEdit } from '../../support/input/diagnostic.js';
import { type FaultyDraft, termTokens } from '../fix/draft.js';
import {
  hasLetter,
  type MistakenLetter,
  type ModelLetter,
  mistakenLetter,
  usesOf,
} from '../fix/model-letters.js';
import { OwnNotation } from '../fix/own-notation.js';
import { causeWith, type FaultCause } from './cause.js';

const MEANINGS: Readonly<Record<ModelLetter, string>> = {
  n: 'the number of processes',
  f: 'the maximum number of faulty processes',
  r: 'the number of rounds',
};

/** The letters that a new variable may have, starting with the most usual ones. */
const VARIABLES = [...'jkimlstuvxyz'];

/** A line that takes n, f or r for a variable says far less than its author thinks. */
export function modelLetterCause(draft: FaultyDraft): FaultCause | undefined {
  const mistaken = mistakenLetter(draft, draft.model);
  if (mistaken === undefined) return undefined;

  const { letter, name, isDefinition } = mistaken;
  const { line, typed } = name.body;
  const verb = isDefinition ? 'defines' : 'is about';
  const reason =
    `${letter} is ${MEANINGS[letter]}, so line ${line} ${verb} ${typed} only for ` +
    `${letter}=${modelValues(draft.model)[letter]}`;
  const cause = causeWith(reason, 'for a variable, use another letter');
  // A definition may use n in both senses, as in `X_n := 0^n p_0@1:p_1..p_n`.
  const edits = letter === 'n' ? undefined : renaming(draft, mistaken);
  return { ...cause, edits, isAlwaysNamed: true };
}

/** The edits that replace a letter with one that the draft does not use yet. */
function renaming(draft: FaultyDraft, mistaken: MistakenLetter): readonly FixEdit[] | undefined {
  const tokens = draft.terms.flatMap(termTokens);
  const variable = VARIABLES.find((letter) => !tokens.some((token) => hasLetter(token, letter)));
  if (variable === undefined) return undefined;

  const notation = new OwnNotation(draft);
  return usesOf(mistaken, draft).map((token) =>
    notation.edit(token, token.text.replaceAll(mistaken.letter, variable)),
  );
}
