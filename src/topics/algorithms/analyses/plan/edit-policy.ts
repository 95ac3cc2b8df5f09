/*
 * How to search the edited messages, which a Byzantine process makes by changing a correct (whole)
 * message in one place (`algorithm/messages/edits.ts`). An execution has at most one, so each kind
 * of edit is searched on its own.
 *
 * A proof needs every edit in every context. If that is out of reach, a sample that is spread over
 * all edits is more likely to find a bug than one that is spent on a few.
 */

import { EDIT_KINDS } from '../../algorithm/messages/edits.js';
import type { EditBatch, EditCounts } from '../../engine/search/forgeries/edit-list.js';
import type { StageResult } from '../stages/stage.js';
import { isFinding, type StagePolicy } from './question.js';

/** The estimate counts a step twice if two contexts share it, so it may be a little too high. */
const SLACK = 1.5;

/** Amounts of work for all kinds together: to try every context, and to try a sample of them. */
interface EditBudget {
  readonly full: number;
  readonly sample: number;
}

/**
 * Returns a counterexample or a misbehaviour, or undefined if there is none.
 * @param countsLonger whether a list with extra items can refute the algorithm. Textbooks take the
 * length of a vector for granted
 */
export function* searchEdits(
  { byKind, isAll, leastWork }: EditCounts,
  budget: EditBudget,
  countsLonger: boolean,
  search: (batch: EditBatch) => StagePolicy,
): StagePolicy<StageResult | undefined> {
  const kinds = EDIT_KINDS.filter((kind) => byKind[kind] > 0);
  let fits = isAll && leastWork <= SLACK * budget.full;
  for (const kind of kinds) {
    const full: StageResult | undefined = fits ? yield* search({ kind }) : undefined;
    fits &&= full!.kind === 'passed' || isFinding(full!);
    const result = fits ? full! : yield* search({ kind, sampleWork: budget.sample / kinds.length });
    if (isFinding(result) && (kind !== 'longer' || countsLonger)) return result;
  }
  return undefined;
}
