import type { ProcessComparison, Side } from '../../kernel/chain/process-comparison.js';
import type { LearnedFacts, ViewRow } from '../../similarity/link/view-rows.js';
import type { Names } from '../../support/text/names.js';
import { inputList, missText, processList } from './process-view.js';

/* The words in a table of two views. `first` is the number of the first process. */

export const SIDES: readonly Side[] = ['first', 'second'];

export function sendersPhrase({ heard, dead }: ViewRow, side: Side, first: number): string {
  if (dead === side || dead === 'both') return 'crashed';
  const senders = heard.filter((it) => it.side === 'both' || it.side === side);
  return `hears ${processList(
    senders.map((it) => it.process),
    { first },
  )}`;
}

export function learnedPhrases({ inputs, learns }: LearnedFacts, names: Names): readonly string[] {
  const values = inputList(inputs, names);
  return [...(values ? [`learns ${values}`] : []), ...learns.map((it) => missText(it, names))];
}

export function viewVerdict({ difference, faulty }: ProcessComparison): string {
  if (difference === undefined)
    return faulty ? 'faulty, but the same while it runs in both' : 'same view in both';
  const { round } = difference;
  return round === 0 ? 'differs from the start' : `differs after round ${round}`;
}
