import type { Hints } from '../../../proof/faults/explain-fault.js';
import { addToGroup } from '../../../support/collections/groups.js';
import { once } from '../../../support/collections/lazy.js';
import { type Diagnostic, diagnosticOf, type Position } from '../../../support/input/diagnostic.js';
import type { Reading } from '../../../support/input/reading.js';
import { quote } from '../../../support/text/json.js';
import { normalizeLine } from '../../../support/text/lookalike.js';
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
 * Grades a short-answer form, which has a line such as `3a: p1` for each question, and a code that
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

function markLines(
  entries: ReadonlyMap<string, readonly Entry[]>,
  part: NumberedForm,
  mayBeElsewhere: () => boolean,
): Marking {
  const { number, questions } = part;
  const code = part.codes[part.first];
  const wrongCode = entries.get(`${number}code`)?.find((it) => it.written !== code);
  const lines = questions.map((question, i) => {
    const label = lineLabel(number, i);
    return {
      question,
      label,
      ...lineOf(question, entries.get(label) ?? [], part.first, mayBeElsewhere),
    };
  });
  const wrong = lines.filter(({ question, named }) => !named || !isCorrectAnswer(question, named));
  const tally = { unit: 'lines', right: lines.length - wrong.length, of: lines.length } as const;
  if (wrongCode) {
    const written = quote(wrongCode.written);
    const message = `the form has the code ${written}, but this worksheet has ${code}`;
    const opening = wrongCode.written;
    return { ...simpleMarking('open', 'submission.other-sheet', message), tally, opening };
  }
  return {
    status: wrong.some((it) => !it.named) ? 'open' : wrong.length > 0 ? 'wrong' : 'right',
    faults: (hints) => wrong.map((it) => faultOf(it, part, hints)),
    mistakes: wrong.map(({ label, question }) => {
      const [right = ''] = question.answers;
      return right in part.texts.words ? `missed the answer "${right}"` : `line ${label} is wrong`;
    }),
    tally,
    ...creditFor(tally),
    content: lines.some((it) => it.named?.length)
      ? lines.map((it) => it.named).join(';')
      : undefined,
  };
}

/** The lines for one exercise, by their labels. */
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

interface Line {
  readonly entry: Entry | undefined;
  /** The choices that the student names; undefined if they are not understood. */
  readonly named: readonly string[] | undefined;
}

/**
 * Reads the answer to one question. A blank line counts as unclear rather than unanswered if the
 * answer may be in its comment, or on a line without a label.
 */
function lineOf(
  question: Question,
  entries: readonly Entry[],
  first: number,
  mayBeElsewhere: () => boolean,
): Line {
  const filled = entries.filter((it) => it.written !== '');
  if (filled.length === 0) {
    const printed = worded(question.text, { first });
    const hasRemark = entries.some((it) => !isPrintedQuestion(it.comment.trim(), printed));
    return { entry: entries[0], named: mayBeElsewhere() || hasRemark ? undefined : [] };
  }
  const [named, ...others] = filled.map((it) => choicesIn(it.written, question, first));
  const isSame = others.every((it) => it?.join() === named?.join());
  const written = filled.map((it) => it.written).join(' / ');
  return { entry: { ...filled[0]!, written }, named: isSame ? named : undefined };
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
  { question, label, entry, named }: Line & { readonly question: Question; readonly label: string },
  { texts, first }: NumberedForm,
  hints: Hints,
): Diagnostic {
  const { wrong, blank, unclear, solution, elsewhere } = texts.feedback;
  const answer = solution(answerText(question, texts, (it) => choiceWord(it, texts, first)));
  const reason = question.reason ? `. ${worded(question.reason, { first })}` : '';
  const questionHint = hints === 'few' && named?.length ? question.hint : undefined;
  const hint = hints === 'all' ? answer + reason : questionHint;
  const message = entry?.written
    ? (named ? wrong : unclear)(label, quote(entry.written))
    : (named ? blank : elsewhere)(label);
  return diagnosticOf(named ? 'answer.wrong' : 'answer.unclear', entry?.at, message, hint);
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
  const named = words.map((it) => choiceOf(shiftChoice(it, -first), choices));
  if (named.length === 0 || !named.every((it) => it !== undefined)) return undefined;
  // Naming both `0-valent` and `1-valent`, for example, means `bivalent`.
  const isBoth = both !== undefined && choices.every((it) => it === both || named.includes(it));
  return isBoth ? [both] : [...new Set(named)].sort();
}

/** A non-existent process such as `p7` is understood, and so counts as wrong. */
function choiceOf(word: string, choices: readonly string[]): string | undefined {
  const shape = (it: string) => it.replace(/\d+/g, '0');
  if (choices.some((it) => shape(it) === shape(word))) return word;
  return WORDS.find((it) => it.word === word && choices.includes(it.choice))?.choice;
}
