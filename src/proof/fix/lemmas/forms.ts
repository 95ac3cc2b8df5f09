import { closest } from '../../../support/text/closest.js';
import type { Line } from '../../lemmas/format/tokens.js';
import type { FixCandidate } from '../draft.js';
import { isName, type LemmaDraft, replacingRow, sumsIn } from './draft.js';

/** One form that a line of a proof with lemmas can have. */
interface StatementForm {
  /** L stands for a lemma, P and Q for processes, and R for a round. */
  readonly template: string;
  readonly purpose: string;
  /** The words that suggest this form most, also some that the language does not have. */
  readonly cues: string;
}

const FORMS: readonly StatementForm[] = [
  { template: 'L(P) from round R', purpose: 'uses a lemma', cues: 'L use apply call crash' },
  {
    template: 'undo L(P) from round R',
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
  { template: 'P proposes 1', purpose: 'changes an input', cues: 'proposes input flip change set' },
  {
    template: 'for each other P, lowest first:',
    purpose: 'loops over the processes without a name',
    cues: 'for foreach forall',
  },
  { template: 'let P be the lowest other', purpose: 'names one process', cues: 'let pick choose' },
  { template: 'if R = rounds:', purpose: 'compares two numbers', cues: 'if when elif' },
  { template: 'else:', purpose: 'starts the other case of an "if"', cues: 'else otherwise' },
  { template: 'do nothing', purpose: 'fills an empty block', cues: 'nothing pass skip' },
  { template: 'lemma L(P) from round R:', purpose: 'starts a lemma', cues: 'lemma' },
  { template: 'from: nobody fails', purpose: 'states the failures before a lemma', cues: 'from:' },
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

/** The maximum number of forms that are shown and tried. */
const MAX_FORMS = 2;

/** The forms that share the most words with a row. A cue counts most if it starts the row. */
function nearestForms({ lemmas }: LemmaDraft, { tokens }: Line): readonly StatementForm[] {
  const words = tokens.map(({ text }) => (lemmas.includes(text) ? 'L' : text.toLowerCase()));
  // No form helps a lemma whose name is a keyword, and the parser's own hint says so.
  if (words[0] === 'lemma' && tokens[1] && !isName(tokens[1])) return [];
  if (['from', 'to'].includes(words[0]!)) words[0] += ':';
  const scored = FORMS.map((form) => {
    const cues = form.cues.split(' ');
    const cue = words.findIndex(
      (word) => cues.includes(word) || (word.length > 5 && closest(word, cues)),
    );
    const shared = form.template.match(/[a-z]+|→/g)!.filter((word) => words.includes(word)).length;
    return { form, score: cue < 0 ? 0 : shared + (cue === 0 ? 4 : 1) };
  }).sort((a, b) => b.score - a.score);
  const least = Math.max(1, scored[0]!.score - 2);
  return scored.slice(0, MAX_FORMS).flatMap(({ form, score }) => (score >= least ? form : []));
}

/** The ways to write a form with the row's own names, or else with those of the whole proof. */
function statementsOf(
  { template }: StatementForm,
  draft: LemmaDraft,
  row: Line,
): readonly string[] {
  const names = row.tokens.filter(isName).map(({ text }) => text);
  const firstOf = (...lists: readonly (readonly string[])[]): readonly string[] =>
    lists.find((list) => list.length > 0)!.slice(0, 3);
  const named = names.filter(
    (name) =>
      draft.processes.includes(name) ||
      (name.length === 1 && ![...draft.rounds, 's', 'n'].includes(name)),
  );
  const rounds = [...draft.rounds.slice(0, 1).flatMap((round) => [round, `${round}+1`]), '1'];
  const choices: Readonly<Record<string, readonly string[]>> = {
    L: firstOf(
      names.filter((name) => draft.lemmas.includes(name)),
      draft.lemmas,
      ['NAME'],
    ),
    P: firstOf(named, draft.processes, ['p']),
    Q: firstOf(
      named.length > 1
        ? named.toReversed()
        : draft.processes.filter((name) => name !== (named[0] ?? draft.processes[0])),
      ['q'],
    ),
    R: firstOf(
      sumsIn(row)
        .filter(({ text }) => !draft.processes.includes(text))
        .slice(0, 1)
        .map(({ text }) => text),
      template.startsWith('lemma') ? ['k'] : rounds,
    ),
    lowest: [row.tokens.some(({ text }) => text === 'highest') ? 'highest' : 'lowest'],
  };
  let statements = [''];
  for (const part of draft.spelled(template).split(/([LPQR]|lowest)/))
    statements = statements.flatMap((start) =>
      (choices[part] ?? [part]).map((text) => start + text),
    );
  return statements;
}

/** Shows the forms that are nearest to a row, each with an example. Undefined if none is near. */
export function formsHint(draft: LemmaDraft, row: Line): string | undefined {
  const examples = nearestForms(draft, row).map(
    (form) => `"${statementsOf(form, draft, row)[0]}" ${form.purpose}`,
  );
  return examples.join(', and ') || undefined;
}

/** Rewrites a row that has a syntax error: with a colon, without a stray token, or in a form. */
export function* rewrittenRows(
  draft: LemmaDraft,
  row: Line,
  column: number,
): Generator<FixCandidate> {
  const typed = draft.textOf(row);
  const start = column - row.tokens[0]!.column;
  const length = row.tokens.find((token) => token.column === column)?.length ?? 1;
  const shortened = (typed.slice(0, start) + typed.slice(start + length)).replace('  ', ' ').trim();
  const forms = nearestForms(draft, row).flatMap((form) => statementsOf(form, draft, row));
  for (const text of new Set([`${typed}:`, shortened, ...forms]))
    if (text !== '')
      yield { edits: [replacingRow(row, text)], question: `did you mean "${text}"?` };
}
