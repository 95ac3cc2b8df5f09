import { editedLines } from '../../../support/input/fix.js';
import { closest } from '../../../support/text/closest.js';
import { errorInLine } from '../../lemmas/format/parse.js';
import { isName, KEYWORDS, type Line } from '../../lemmas/format/tokens.js';
import type { FixCandidate } from '../draft.js';
import { LemmaDraft, RELATIONS, replacingRow } from './draft.js';

/** One form that a line of a proof with lemmas can have. */
interface StatementForm {
  /** Its capital letters are the keys of `GRAMMAR`. */
  readonly template: string;
  readonly purpose: string;
  /** The words that suggest this form most, also some that the language does not have. */
  readonly cues: string;
}

const FORMS: readonly StatementForm[] = [
  { template: 'L(A) from round R', purpose: 'uses a lemma', cues: 'L use apply call crash' },
  {
    template: 'undo L(A) from round R',
    purpose: 'reverses a lemma',
    cues: 'undo restore reverse revert revive unsilence',
  },
  {
    template: 'remove P→Q in round R',
    purpose: 'removes one message',
    cues: 'remove drop delete lose omit',
  },
  {
    template: 'restore P→Q in round R',
    purpose: 'restores one message',
    cues: 'restore undo add deliver',
  },
  { template: 'P proposes V', purpose: 'changes an input', cues: 'proposes input flip change set' },
  {
    template: 'for each other P, E first:',
    purpose: 'loops over the processes without a name',
    cues: 'for foreach forall',
  },
  { template: 'let P be the E other', purpose: 'names one process', cues: 'let pick choose' },
  { template: 'if X C Y:', purpose: 'compares two numbers', cues: 'if when elif' },
  { template: 'else:', purpose: 'starts the other case of an "if"', cues: 'else otherwise' },
  { template: 'do nothing', purpose: 'fills an empty block', cues: 'nothing pass skip' },
  { template: 'lemma L(A) from round K:', purpose: 'starts a lemma', cues: 'lemma' },
  { template: 'from: nobody fails', purpose: 'states the failures before a lemma', cues: 'from:' },
  { template: 'from: P is silent from round R', purpose: 'states a crash', cues: 'silent' },
  {
    template: 'to: P is silent from round R',
    purpose: 'states all failures after a lemma',
    cues: 'to:',
  },
  {
    template: 'to: P reaches Q in round R',
    purpose: 'states a crash that reaches some processes',
    cues: 'reaches',
  },
  { template: 'theorem:', purpose: 'starts the theorem', cues: 'theorem' },
];

/** What each part of a template is in the grammar of the manual. */
const GRAMMAR = {
  L: 'NAME',
  A: 'NAMES',
  P: 'NAME',
  Q: 'WHOM',
  R: 'SUM',
  K: 'NAME',
  V: '0|1',
  E: 'lowest|highest',
  X: 'SUM',
  C: 'RELATION',
  Y: 'SUM',
} as const;

type Part = keyof typeof GRAMMAR;

/** The words that a correction may drop, unless the proof uses them as names. */
const WORDING = [
  ...KEYWORDS,
  ...FORMS.flatMap(({ cues }) => cues.split(' ')),
  ...'at on then every process message correct crashes'.split(' '),
];

/** The maximum number of forms that are shown and tried. */
const MAX_FORMS = 2;

/** The forms that share the most words with a row. A cue counts most if it starts the row. */
function nearestForms({ lemmas }: LemmaDraft, { tokens }: Line): readonly StatementForm[] {
  const words = tokens.map((token, i) =>
    lemmas.includes(token.text) || (isName(token) && tokens[i + 1]?.text === '(')
      ? 'L'
      : token.text.toLowerCase(),
  );
  // No form helps a lemma whose name is a keyword, and the parser's own hint says so.
  if (words[0] === 'lemma' && tokens[1] && !isName(tokens[1])) return [];
  if (['from', 'to'].includes(words[0]!)) words[0] += ':';
  const scored = FORMS.map((form) => {
    const cues = form.cues.split(' ');
    const cue = words.findIndex(
      (word) =>
        cues.includes(word) || (word.length > 5 && !KEYWORDS.has(word) && closest(word, cues)),
    );
    const shared = form.template.match(/[a-z]+|→/g)!.filter((word) => words.includes(word)).length;
    return { form, score: cue < 0 ? 0 : shared + (cue === 0 ? 4 : 1) };
  }).sort((a, b) => b.score - a.score);
  const least = Math.max(1, scored[0]!.score - 2);
  return scored.slice(0, MAX_FORMS).flatMap(({ form, score }) => (score >= least ? form : []));
}

/** A name, a number or a sum in a row. */
interface Term {
  text: string;
  readonly kind: 'lemma' | 'process' | 'number';
}

/** The names, numbers and sums of a row, in their order. */
function termsOf(draft: LemmaDraft, { tokens }: Line): readonly Term[] {
  const words = tokens.map(({ text }) => text);
  const terms: Term[] = [];
  for (const [i, token] of tokens.entries()) {
    if (token.kind !== 'number' && !isName(token)) continue;
    const { text } = token;
    const before = words[i - 1] ?? '';
    const kind = kindOf(draft, words, i);
    if (/[+-]/.test(before) && terms.length > 0) terms.at(-1)!.text += before + text;
    else if (kind) terms.push({ text, kind });
  }
  return terms;
}

/** What a word of a row names, or undefined if it is only wording. */
function kindOf(draft: LemmaDraft, words: readonly string[], i: number): Term['kind'] | undefined {
  const word = words[i]!;
  const neighbours = `${words[i - 1]} ${words[i + 1]}`;
  if (draft.lemmas.includes(word) || words[i + 1] === '(') return 'lemma';
  const isNumber = /^(?:\d+|n|f|rounds|alive)$/.test(word) || draft.rounds.includes(word);
  if (isNumber || /^round |[+-]/.test(neighbours) || words.slice(0, i).includes(';'))
    return 'number';
  if (draft.processes.includes(word) || /[(){}→]/.test(neighbours)) return 'process';
  const isWording =
    WORDING.includes(word.toLowerCase()) || (word.length > 3 && closest(word, WORDING));
  return isWording ? undefined : 'process';
}

/** Whether a corrected line has every name, number and sum of a row, at least as often. */
function keepsTerms(draft: LemmaDraft, row: Line, corrected: Line | undefined): boolean {
  const written = termsOf(draft, row);
  const kept = corrected ? termsOf(draft, corrected) : [];
  const count = (terms: readonly Term[], text: string): number =>
    terms.filter((term) => term.text === text).length;
  return written.every(({ text }) => count(kept, text) >= count(written, text));
}

/** What can fill each part of a template: what the row has, or else a name from the proof. */
function choicesFor(draft: LemmaDraft, row: Line): Record<Part, readonly string[]> {
  const words = row.tokens.map(({ text }) => text);
  const terms = termsOf(draft, row);
  const ofKind = (kind: Term['kind']): string[] =>
    terms.filter((term) => term.kind === kind).map(({ text }) => text);
  const firstOf = (...lists: readonly (readonly string[])[]): readonly string[] =>
    lists.find((list) => list.length > 0)?.slice(0, 3) ?? [];
  const named = ofKind('process');
  const numbers = ofKind('number');
  // In "lemma silence(p, k):", the last parameter is meant to be the round.
  if (numbers.length === 0 && named.length > 1 && /^[kr]$/.test(named.at(-1)!))
    numbers.push(named.pop()!);
  const list = [named, numbers.slice(0, -1)].map((part) => part.join(', ')).join('; ');
  const rounds = draft.rounds.slice(0, 1).flatMap((round) => [round, `${round}+1`]);
  const relations = RELATIONS.filter((relation) => words.includes(relation));
  const others = draft.processes.filter((name) => name !== (named[0] ?? draft.processes[0]));
  return {
    L: firstOf(ofKind('lemma'), draft.lemmas),
    A: [list.replace(/; $/, '')],
    P: firstOf(named.slice(0, 1), draft.processes, ['p']),
    Q: words.includes('others') ? [] : firstOf(named.slice(1), others, ['q']),
    R: firstOf(numbers.slice(-1), [...(isInTheorem(draft, row) ? [] : rounds), '1']),
    K: firstOf(numbers.slice(-1), ['k']),
    V: firstOf(numbers.slice(-1), ['1']),
    E: [words.includes('highest') ? 'highest' : 'lowest'],
    X: terms.slice(0, 1).map(({ text }) => text),
    C: relations.length === 1 ? relations : [],
    Y: terms.slice(1, 2).map(({ text }) => text),
  };
}

function isInTheorem({ rows }: LemmaDraft, row: Line): boolean {
  return rows.some(({ number, tokens }) => number < row.number && tokens[0]!.text === 'theorem');
}

/** The readable ways to write a row in a form, without losing a name or a number. */
function statementsOf(form: StatementForm, draft: LemmaDraft, row: Line): readonly string[] {
  const choices = choicesFor(draft, row);
  let statements = [''];
  for (const part of form.template.split(/([A-Z])/))
    statements = statements.flatMap((start) =>
      (choices[part as Part] ?? [part]).map((text) => draft.spelled(start + text)),
    );
  return statements.filter((text) => {
    const [corrected] = new LemmaDraft([text]).rows;
    return corrected && !errorInLine(corrected) && keepsTerms(draft, row, corrected);
  });
}

/** Whether an unreadable row tries to loop over rounds, as in `for k from 1 to f`. */
export function isRoundLoop({ tokens }: Line): boolean {
  const words = tokens.map(({ text }) => text);
  const isLoop = /^(?:for|foreach|forall|while|repeat)$/.test(words[0]!) && words[1] !== '(';
  const hasRounds =
    words.slice(1, 4).includes('round') || words.includes('rounds') || words.includes('f');
  return isLoop && hasRounds && !words.includes('other') && !words.includes('others');
}

/** Shows a row in the nearest forms, or else their grammar. Undefined if no form is near. */
export function formsHint(draft: LemmaDraft, row: Line): string | undefined {
  const forms = nearestForms(draft, row);
  const [nearest] = forms;
  if (nearest === undefined) return undefined;
  const examples = forms.flatMap((form) =>
    statementsOf(form, draft, row)
      .slice(0, 1)
      .map((text) => `"${text}" ${form.purpose}`),
  );
  if (examples.length > 0) return examples.join(', and ');

  const grammar = draft.spelled(
    nearest.template.replace(/[A-Z]/g, (part) => GRAMMAR[part as Part]),
  );
  const reference = 'see docs/statements.md in the manual';
  return `a line of the form "${grammar}" ${nearest.purpose} (${reference})`;
}

/**
 * The fixes for a syntax error that keep the row's names and numbers: some of the given slips, and
 * the row with a colon, without a stray token, or in a form.
 */
export function syntaxFixes(
  draft: LemmaDraft,
  row: Line,
  column: number,
  slips: Iterable<FixCandidate>,
): readonly FixCandidate[] {
  if (isRoundLoop(row)) return [];
  const typed = draft.textOf(row);
  const start = column - row.tokens[0]!.column;
  const length = row.tokens.find((token) => token.column === column)?.length ?? 1;
  const shortened = (typed.slice(0, start) + typed.slice(start + length)).replace('  ', ' ').trim();
  const forms = nearestForms(draft, row).flatMap((form) => statementsOf(form, draft, row));
  const rewritten = [...new Set([`${typed}:`, shortened, ...forms])]
    .filter((text) => text !== '')
    .map((text) => ({ edits: [replacingRow(row, text)], question: `did you mean "${text}"?` }));
  return [...slips, ...rewritten].filter(({ edits }) => {
    const corrected = editedLines(draft.lines, edits)[row.number - 1]!;
    return keepsTerms(draft, row, new LemmaDraft([corrected]).rows[0]);
  });
}
