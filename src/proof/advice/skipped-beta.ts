import { failuresName } from '../../model/failures/adversary.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import type { FixEdit } from '../../support/input/diagnostic.js';
import { editedLines } from '../../support/input/fix.js';
import { isForbiddenGap, linkWithoutWitness } from '../faults/faults.js';
import { type FaultyDraft, replacing } from '../fix/draft.js';
import type { DraftTerm } from '../fix/draft-terms.js';
import { OwnNotation } from '../fix/own-notation.js';
import type { FaultCause } from './cause.js';

/** Spells a name like one that the author has typed, but with another letter and lower index. */
type Respell = (letter: 'α' | 'β', lower?: string) => string;

/**
 * In the lecture's notation, the author has silenced p_i in α_{n-1}^i, and then skips β_{n-1}^i:
 * by going on to the next α, or by counting the β upwards.
 */
export function skippedBetaCause(draft: FaultyDraft): FaultCause | undefined {
  const silent = draft.terms[draft.failing - 1];
  const respell = silent && skipsBeta(draft) ? respellingOf(silent, draft) : undefined;
  if (respell === undefined) {
    return undefined;
  }

  const reason =
    `${respell('β', 'j')} is ${respell('α', 'j')} after the crashing process has changed its ` +
    'input to 1, and j counts the processes that miss its message';
  const remedy = `so go on with ${respell('β')}, and count down to ${respell('β', '0')}`;
  return {
    hint: `${reason}, ${remedy}`,
    reason,
    edits: countdown(draft, respell),
    isSecondChoice: true,
  };
}

/** Whether a link without a witness leads from α_{n-1}^i to an execution with p_i's new input. */
function skipsBeta({ fault, model, checked }: FaultyDraft): boolean {
  const isTextbook =
    failuresName(model) === 'crash' &&
    model.rounds === 1 &&
    checked.definitions?.namesWith('α').length === 0;
  const link = linkWithoutWitness(fault);
  const process = link?.before.crashes[0]?.process;
  if (!isTextbook || !link || process === undefined || isForbiddenGap(fault)) {
    return false;
  }

  const isSilent = textbookNameOf(link.before) === `α_${model.n - 1}^${process}`;
  return isSilent && link.after.inputs[process] === 1;
}

/** Undefined unless the term is a name such as α_{n-1}^i on one line. */
function respellingOf({ body, tokens }: DraftTerm, draft: FaultyDraft): Respell | undefined {
  const [letter] = tokens;
  const lower = tokens.find(({ kind }) => kind === 'lower');
  if (letter?.text !== 'α' || !lower || tokens.some(({ line }) => line !== body.line)) {
    return undefined;
  }

  const notation = new OwnNotation(draft);
  const rest = (draft.lines[body.line - 1] ?? '').length - body.to;
  return (newLetter, newLower = lower.text) => {
    const edits = [notation.edit(letter, newLetter), notation.edit(lower, newLower)];
    const line = editedLines(draft.lines, edits)[body.line - 1] ?? '';
    return line.slice(body.from, line.length - rest);
  };
}

/**
 * Writes β_{n-1}^i ~ … ~ β_0^i in place of the author's way to α^{i+1}, or else before the false
 * step. Without variables, the search inserts each missing execution instead.
 */
function countdown(draft: FaultyDraft, respell: Respell): readonly FixEdit[] | undefined {
  const { terms, failing, at } = draft;
  const step = terms[failing];
  if (!step?.sign || step.witness || !at.variables) {
    return undefined;
  }

  const sign = step.sign.typed.trim();
  const ellipsis = terms.find(({ tokens, sign }) => sign && tokens.length === 0)?.body.typed;
  const downTo = (lower: string): string =>
    [respell('β'), ellipsis ?? '...', respell('β', lower)].join(` ${sign} `);

  const later = terms.slice(failing).filter(({ body }) => body.line === step.body.line);
  const end = later.findIndex((term) => !isOnTheWay(term));
  const last = (end < 0 ? later : later.slice(0, end)).at(-1);
  if (last === undefined) {
    return [replacing({ ...step.body, to: step.body.from }, `${downTo('1')} ${sign} `)];
  }
  // β_0^i is α^{i+1}, so only an equation can follow it.
  const isLinked = later[end]?.sign?.text === '~';
  return [replacing({ ...step.body, to: last.body.to }, downTo(isLinked ? '1' : '0'))];
}

/** Whether a term is an ellipsis, or a name with a lower index. */
function isOnTheWay({ sign, tokens }: DraftTerm): boolean {
  const isStep = sign !== undefined && sign.text !== '=';
  return isStep && (tokens.length === 0 || tokens.some(({ kind }) => kind === 'lower'));
}
