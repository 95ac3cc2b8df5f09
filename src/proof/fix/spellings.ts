import { editedLines } from '../../support/input/fix.js';
import { closest } from '../../support/text/closest.js';
import {
  type FaultyDraft,
  type FixCandidate,
  inserting,
  replacing,
  settingField,
} from './draft.js';
import type { DraftSpan, DraftTerm } from './draft-terms.js';
import { draftTerms } from './draft-terms.js';
import type { OwnNotation } from './own-notation.js';
import { nameLetters, swappedIndices } from './slips.js';

/** The ~ that a line lacks, or the names that an unknown letter may have been meant as. */
export function otherSpellings(notation: OwnNotation): readonly FixCandidate[] {
  const { fault, terms, failing } = notation.draft;
  if (fault.kind !== 'unreadable' || fault.diagnostic.code !== 'format.syntax') return [];
  if (fault.startsPiece) return missingSigns(notation.draft);
  const word = unreadWord(terms[failing]!);
  if (word && /^(let|define)$/i.test(word.typed)) {
    const question = `did you mean a definition, which needs no "${word.typed}"?`;
    return [{ edits: [replacing({ ...word, to: word.to + 1 }, '')], question }];
  }
  // A letter without indices, such as the n of a second model line, is hardly a name.
  if (word?.typed.length !== 1 || word.to >= terms[failing]!.body.to) return [];
  return nameLetters({ terms }).map((letter) => {
    const edit = notation.edit({ ...word, kind: 'letter', text: word.typed }, letter);
    return { edits: [edit], question: `did you mean ${edit.text} instead of ${word.typed}?` };
  });
}

/** Adds a ~ to every later line that is only an execution, or else just to the failing line. */
function missingSigns({ at, terms, failing }: FaultyDraft): readonly FixCandidate[] {
  const edit = inserting(at.line, at.column - 1, '~ ');
  const single = { edits: [edit], question: 'did you mean to start this line with ~?' };

  // An execution that a sign follows may start a piece.
  const isAlone = ({ sign, tokens }: DraftTerm, index: number): boolean =>
    index > failing && !sign && !terms[index + 1]?.sign && tokens[0]?.kind === 'input';
  const later = terms.filter(isAlone).map(({ body }) => inserting(body.line, body.from, '~ '));
  const all = { edits: [edit, ...later], question: 'did you mean to start these lines with ~?' };
  return later.length > 0 ? [all, single] : [single];
}

const WORDS: readonly string[] = ['alpha', 'beta', 'sim', 'approx'];

/** Corrects a misspelled word such as `alpha` wherever it occurs, if the parser then reads it. */
export function misspelledWord(draft: FaultyDraft): FixCandidate | undefined {
  const { terms, failing, fault, lines, source } = draft;
  const { typed = '' } = unreadWord(terms[failing]!) ?? {};
  const meant = closest(typed.toLowerCase(), WORDS);
  if (fault.kind !== 'unreadable' || meant === undefined || meant === typed) return undefined;
  const words = terms.flatMap((term) => unreadWord(term) ?? []);
  const edits = words.filter((word) => word.typed === typed).map((word) => replacing(word, meant));
  const edited = draftTerms(editedLines(lines, edits), source).terms;
  if (edited.some((term) => unreadWord(term)?.typed === meant)) return undefined;
  return { edits, question: `did you mean ${meant} instead of ${typed}?` };
}

/** The word at which the parser has stopped in a term. */
function unreadWord({ body, tokens }: DraftTerm): DraftSpan | undefined {
  const start = tokens.at(-1)?.to ?? body.from;
  const match = /(?<=^[\s})\\]*)[a-z]+/i.exec(body.typed.slice(start - body.from));
  if (!match) return undefined;
  const from = start + match.index;
  return { line: body.line, from, to: from + match[0].length, typed: match[0] };
}

/** The mistakes that an author makes throughout a file: swapped indices, and the numbering. */
export function otherConventions(notation: OwnNotation): readonly FixCandidate[] {
  const edits = notation.draft.terms.flatMap((term) => swappedIndices(notation, term));
  const swapping = { edits, question: 'did you swap the lower and upper indices throughout?' };
  return [...(edits.length > 2 ? [swapping] : []), ...otherNumbering(notation.draft)];
}

function otherNumbering({ lines, modelLine, checked }: FaultyDraft): readonly FixCandidate[] {
  const stated = modelLine?.number('first');
  // Whoever writes the default, first=0, has thought about the numbering.
  if (modelLine === undefined || stated === 0) return [];
  const other = 1 - checked.first;
  const edit = settingField(lines, modelLine, 'first', other);
  const question = `did you number the processes from p${other}, and mean first=${other}?`;
  return [{ edits: [edit], question, mustComplete: other === 0 }];
}
