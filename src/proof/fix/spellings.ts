import { closest } from '../../support/text/closest.js';
import {
  bodyLines,
  codeIn,
  type FaultyDraft,
  type FixCandidate,
  modelLineOf,
  replacing,
} from './draft.js';
import { BOTH_INDICES, nameLetters, swapped } from './slips.js';

/** The names that an unreadable word may have been meant as, or the ~ that a line lacks. */
export function otherSpellings({ fault, at, lines }: FaultyDraft): readonly FixCandidate[] {
  if (fault.kind !== 'unreadable') return [];
  const { line, column } = at;
  if (fault.startsPiece)
    return [
      {
        edits: [{ line, column, length: 0, text: '~ ' }],
        question: 'did you mean to start this line with ~?',
      },
    ];
  const words = [...codeIn(lines[line - 1]).matchAll(/\p{L}+/gu)];
  const word = words.find((it) => it.index <= column && column <= it.index + it[0].length + 1);
  if (word === undefined || fault.diagnostic.code !== 'format.syntax') return [];
  const [typed] = word;
  // A letter that occurs elsewhere is a name, whose indices are then the mistake.
  const letters = nameLetters(lines.with(line - 1, lines[line - 1]!.replace(typed, '')));
  const names =
    typed.length > 1 ? [closest(typed.toLowerCase(), ['alpha', 'beta']) ?? []].flat() : letters;
  return (names.includes(typed) ? [] : names).map((name) => ({
    edits: [replacing(line, word, name)],
    question: `did you mean ${name} instead of ${typed}?`,
  }));
}

/** The mistakes that an author makes throughout a file: swapped indices, and the numbering. */
export function otherConventions({ lines, checked }: FaultyDraft): readonly FixCandidate[] {
  const edits = bodyLines(lines).flatMap((line) =>
    [...codeIn(lines[line - 1]).matchAll(BOTH_INDICES)].map((it) =>
      replacing(line, it, swapped(it)),
    ),
  );
  const swapping = { edits, question: 'did you swap the lower and upper indices throughout?' };
  const line = modelLineOf(lines);
  const first = / ?\bfirst\s*=\s*\d|$/.exec(codeIn(lines[line - 1]))!;
  const other = 1 - checked.first;
  const renumbering = {
    edits: [replacing(line, first, ` first=${other}`)],
    question: `did you number the processes from p${other}, and mean first=${other}?`,
  };
  // Whoever writes the default, first=0, has thought about the numbering.
  const mayRenumber = line > 0 && !first[0].endsWith('0');
  return [...(edits.length > 1 ? [swapping] : []), ...(mayRenumber ? [renumbering] : [])];
}
