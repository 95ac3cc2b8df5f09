/*
 * The order in which to search the edited messages, which a Byzantine process makes by changing a
 * correct (whole) message in one place (`../messages/edits.ts`). An execution has at most one, so
 * they can be searched in separate batches. Each pass takes the same share of every kind from a
 * shuffled list, which makes an unfinished search a fair sample.
 */

import { EDIT_KINDS, type EditKind } from '../messages/edits.js';
import type { EditBatch, EditCounts } from '../search/forgeries/edit-list.js';
import type { StageResult } from '../stages/stage.js';
import { isFinding, type StagePolicy } from './question.js';

/** Amounts of work, which is counted from the start of the search with whole messages. */
interface EditBudget {
  readonly start: number;
  readonly end: number;
  /** What the first pass should take. */
  readonly first: number;
}

/**
 * Returns a counterexample or a misbehaviour, or undefined once the edits or the budget have run
 * out.
 * @param countsLonger whether a list with extra items can refute the algorithm. Textbooks take the
 * length of a vector for granted
 */
export function* searchInBatches(
  { byKind, whole }: EditCounts,
  { start, end, first }: EditBudget,
  countsLonger: boolean,
  search: (batch: EditBatch) => StagePolicy,
): StagePolicy<StageResult | undefined> {
  const kinds = new Set(EDIT_KINDS);
  const total = EDIT_KINDS.reduce((sum, kind) => sum + byKind[kind], 0);
  let spent = start;
  // An edited message is expected to cost as much as a whole one.
  let share = Math.max(1 / total, (first * whole) / (start * total));
  for (let done = 0; done < 1 && total > 0; ) {
    const next = done + 1.5 * share < 1 ? done + share : 1;
    const stop = yield* searchPass(done, next);
    if (stop) return isFinding(stop) ? stop : undefined;
    done = next;
    // A batch that reaches the limit counts for nothing, so the last ones get smaller.
    const affordable = (done * (end - spent)) / (spent - start);
    share = Math.min(4 * done, Math.max(affordable / 1.5, done / 4));
  }
  return undefined;

  /** Returns the result that ends the search, if any. */
  function* searchPass(done: number, next: number): StagePolicy<StageResult | undefined> {
    for (const batch of [...kinds].flatMap((kind) => batchOf(kind, byKind[kind], done, next))) {
      const result = yield* search(batch);
      spent = result.work ?? spent;
      if (batch.kind === 'longer' && !countsLonger && isFinding(result)) kinds.delete('longer');
      else if (result.kind !== 'passed') return result;
    }
    return undefined;
  }
}

/** The edits of one kind between two shares of their list, unless there are none. */
function batchOf(kind: EditKind, count: number, done: number, next: number): readonly EditBatch[] {
  const [from, to] = [Math.ceil(done * count), Math.ceil(next * count)];
  return from < to ? [{ kind, from, to }] : [];
}
