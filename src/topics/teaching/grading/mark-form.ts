import type { Hints } from '../../../proof/faults/explain-fault.js';
import { addToGroup } from '../../../support/collections/groups.js';
import { once } from '../../../support/collections/lazy.js';
import { type Diagnostic, diagnosticOf, type Position } from '../../../support/input/diagnostic.js';
import type { Reading } from '../../../support/input/reading.js';
import { quote } from '../../../support/text/json.js';
import { normalizeLine } from '../../../support/text/lookalike.js';
import { teachingCode } from '../codes.js';
import {
  answerText,
  choiceWord,
  isCorrectAnswer,
  lineLabel,
  type Question,
  shiftChoice,
} from '../exercise.js';
import { worded } from '../prose.js';
import { FORM_LINE, isProse, MAX_TEXT_LENGTH } from '../submissions/sections.js';
import { LANGUAGES } from '../texts/languages.js';
import type { FormPart } from './assignment.js';
import { creditFor, type Marking, simpleMarking } from './grade.js';

/** The text after a label on the form. */
interface Entry {
  readonly at: Position;
  readonly written: string;
  readonly comment: string;
}

/**
 * Marks a short-answer form, which has a line such as `3a: p1` for each question, and a code that
 * identifies the worksheet and its numbering. A line that cannot be interpreted gives the form the
 * status `open`, which leaves it for manual review.
 */
export function markForm(text: string, part: NumberedForm, reading: Reading): Marking {
  const { number } = part;
  if (text.length > MAX_TEXT_LENGTH)
    return simpleMarking(
      'open',
      'format.too-long',
      `a form is limited to ${MAX_TEXT_LENGTH} characters`,
    );

  const entries = entriesIn(text, number, reading);
  if (entries.size === 0)
    return simpleMarking('open', 'answer.unclear', `expected a line such as "${number}a: …"`);

  const mayBeElsewhere = once(() => hasProse(text));
  return markLines(entries, part, mayBeElsewhere);
}

/** What the form's code line says, if it has one. */
export function codeIn(text: string, { number }: FormPart, reading: Reading): string | undefined {
  if (text.length > MAX_TEXT_LENGTH) return undefined;
  return entriesIn(text, number, reading).get(`${number}code`)?.[0]?.written;
}

type NumberedForm = FormPart & { readonly first: number };

/** Compares each line with its solution. A form with another worksheet's code is left open. */
function markLines(
  entries: ReadonlyMap<string, readonly Entry[]>,
  part: NumberedForm,
  mayBeElsewhere: () => boolean,
): Marking {
  const { number, questions, first } = part;
  const lines = questions.map((question, index): FormLine => {
    const label = lineLabel(number, index);
    const answer = readAnswer(question, entries.get(label) ?? [], first, mayBeElsewhere);
    return { question, label, ...answer };
  });
  const wrong = lines.filter(({ question, named }) => !named || !isCorrectAnswer(question, named));
  const tally = { unit: 'lines', right: lines.length - wrong.length, of: lines.length } as const;

  const code = part.codes[first];
  const otherCode = entries.get(`${number}code`)?.find(({ written }) => written !== code)?.written;
  if (otherCode !== undefined) {
    const message = `the form has the code ${quote(otherCode)}, but this worksheet has ${code}`;
    return {
      ...simpleMarking('open', 'submission.other-sheet', message),
      tally,
      opening: otherCode,
    };
  }

  const isFilledIn = lines.some(({ named }) => named?.length);
  return {
    status: statusOf(wrong),
    faults: (hints) => wrong.map((line) => faultOf(line, part, hints)),
    mistakes: wrong.map((line) => mistakeOf(line, part)),
    tally,
    ...creditFor(tally),
    content: isFilledIn ? lines.map(({ named }) => named).join(';') : undefined,
  };
}

function statusOf(wrongLines: readonly FormLine[]): Marking['status'] {
  if (wrongLines.length === 0) return 'right';
  const hasUnclearLine = wrongLines.some(({ named }) => named === undefined);
  return hasUnclearLine ? 'open' : 'wrong';
}

/** Names the type of a line's mistake, by which the report groups the class's answers. */
function mistakeOf({ label, question }: FormLine, { texts }: FormPart): string {
  const [solution = ''] = question.answers;
  return solution in texts.words ? `missed the answer "${solution}"` : `line ${label} is wrong`;
}

/** Returns the lines for one exercise, by their labels. */
function entriesIn(text: string, number: number, reading: Reading): Map<string, Entry[]> {
  const entries = new Map<string, Entry[]>();
  for (const [i, line] of text.split('\n').entries()) {
    if (line === '') continue;
    const [beforeComment = '', comment = ''] = line.split('#', 2);
    const notes: string[] = [];
    const normalised = reading.isStrict
      ? beforeComment
      : normalizeLine(beforeComment, (_, note) => notes.push(note));

    const [, exercise, letter = '', rest = ''] = FORM_LINE.exec(normalised) ?? [];
    if (Number(exercise) !== number) continue;

    const at = { line: i + 1, column: normalised.length - rest.trimStart().length + 1 };
    for (const note of notes) reading.note(at, note);
    const label = `${number}${letter.toLowerCase()}`;
    addToGroup(entries, label, { at, written: rest.trim().replace(/^\?\s*/, ''), comment });
  }
  return entries;
}

function hasProse(text: string): boolean {
  const lines = normalizeLine(text, () => undefined).split('\n');
  return lines.some((it) => isProse(it.trim()));
}

/** What a student has answered to one question. */
interface LineAnswer {
  readonly entry: Entry | undefined;
  /** The choices that the student names. Empty for a blank line, and undefined if it is unclear. */
  readonly named: readonly string[] | undefined;
}

/** A question of the form, with the student's answer. */
interface FormLine extends LineAnswer {
  readonly question: Question;
  readonly label: string;
}

/**
 * Reads the answer to one question. A blank line counts as unclear rather than unanswered if the
 * answer may be in its comment, or on a line without a label.
 */
function readAnswer(
  question: Question,
  entries: readonly Entry[],
  first: number,
  mayBeElsewhere: () => boolean,
): LineAnswer {
  const filled = entries.filter((entry) => entry.written !== '');
  const [firstFilled] = filled;
  if (firstFilled === undefined) {
    const printed = worded(question.text, { first });
    const hasRemark = entries.some(({ comment }) => !isPrintedQuestion(comment.trim(), printed));
    return { entry: entries[0], named: mayBeElsewhere() || hasRemark ? undefined : [] };
  }

  // If a label is repeated, its lines must agree.
  const [named, ...repeats] = filled.map((entry) => choicesIn(entry.written, question, first));
  const isConsistent = repeats.every((repeat) => repeat?.join() === named?.join());
  const written = filled.map((entry) => entry.written).join(' / ');
  return { entry: { ...firstFilled, written }, named: isConsistent ? named : undefined };
}

/** True if a comment is the form's own question, in its current or an earlier wording. */
function isPrintedQuestion(comment: string, text: string): boolean {
  const earlier = text
    .replace(/^Who (does \S+ hear) from/, 'Whom $1')
    .replace('restarts from', 'goes on from');
  return text.includes(comment) || earlier.includes(comment);
}

/**
 * Explains a line that is wrong, blank or unclear. With `all` hints it gives the solution, and with
 * `few` at most the question's own hint.
 */
function faultOf(
  { question, label, entry, named }: FormLine,
  { texts, first }: NumberedForm,
  hints: Hints,
): Diagnostic {
  const { wrong, blank, unclear, solution, elsewhere } = texts.feedback;
  const answer = solution(
    answerText(question, texts, (choice) => choiceWord(choice, texts, first)),
  );
  const reason = question.reason ? `. ${worded(question.reason, { first })}` : '';
  const questionHint = hints === 'few' && named?.length ? question.hint : undefined;
  const hint = hints === 'all' ? answer + reason : questionHint;

  const message = entry?.written
    ? (named ? wrong : unclear)(label, quote(entry.written))
    : (named ? blank : elsewhere)(label);
  return diagnosticOf(
    teachingCode(named ? 'answer.wrong' : 'answer.unclear'),
    entry?.at,
    message,
    hint,
  );
}

const ALL_LANGUAGES = Object.values(LANGUAGES);
const FILLER_WORDS = new Set(['', ...ALL_LANGUAGES.flatMap((it) => [it.and, it.or])]);
const WORDS = ALL_LANGUAGES.flatMap((it) => Object.entries(it.words)).flatMap(([choice, words]) =>
  words.map((word) => ({ choice, word: word.toLowerCase() })),
);

/** Maximum length of a short answer. */
const MAX_ANSWER_LENGTH = 200;

/**
 * The choices that an answer names, sorted: `p1, p2`, `P2 und p1` and `{p1; p2}` are the same.
 * Undefined if a word is not understood. `first` is the number of the first process.
 */
export function choicesIn(
  written: string,
  { choices, both }: Question,
  first = 0,
): readonly string[] | undefined {
  if (written.length > MAX_ANSWER_LENGTH) return undefined;
  const words = written
    .normalize()
    .toLowerCase()
    .replace(/\b([pm])[ _](?=\d)/g, '$1')
    .replace(/\bno[ _]op\b/g, 'no-op')
    .replace(/\b(\d|bi)[ _-]*valent\b/g, (_, it) => (it === 'bi' ? 'bivalent' : `${it}-valent`))
    .split(/[\s,;&+/(){}[\]]|\.(?!\d)/)
    .filter((it) => !FILLER_WORDS.has(it));

  const named = words.map((word) => choiceOf(shiftChoice(word, -first), choices));
  if (named.length === 0 || !named.every((it) => it !== undefined)) return undefined;

  // Naming both `0-valent` and `1-valent`, for example, means `bivalent`.
  const isBoth = both !== undefined && choices.every((it) => it === both || named.includes(it));
  return isBoth ? [both] : [...new Set(named)].sort();
}

/** Returns the choice that a word names. A non-existent process such as `p7` is a wrong one. */
function choiceOf(word: string, choices: readonly string[]): string | undefined {
  const shape = (it: string) => it.replace(/\d+/g, '0');
  if (choices.some((it) => shape(it) === shape(word))) return word;
  return WORDS.find((it) => it.word === word && choices.includes(it.choice))?.choice;
}
