import { type FaultyDraft, type FixCandidate, lineNamingPn } from './draft.js';
import { compareScores, type DraftSurvey } from './survey.js';

/** An edit that makes progress, but does not complete the proof. */
export interface Advance {
  readonly candidate: FixCandidate;
  readonly survey: DraftSurvey;
}

/** The number of the best edits after which a second edit is searched for. */
const MAX_FINALISTS = 3;

/** The number of terms in `A ~ B ~ C`. A draft this short says too little to confirm a guess. */
const MAX_FRAGMENT_TERMS = 3;

/** Ranks some advances, and returns the best ones that pass the gate and state different links. */
export async function finalistsOf(
  advances: readonly Advance[],
  admits: (candidate: FixCandidate) => Promise<boolean>,
): Promise<readonly Advance[]> {
  const ranked = advances
    .map((advance) => ({ advance, score: advance.survey.score }))
    .sort((a, b) => compareScores(a.score, b.score));

  const finalists = new Map<string, Advance>();
  for (const { advance } of ranked) {
    if (finalists.size === MAX_FINALISTS) break;
    const { meaning } = advance.survey;
    if (!finalists.has(meaning) && (await admits(advance.candidate)))
      finalists.set(meaning, advance);
  }
  return [...finalists.values()];
}

/**
 * Whether an edit shows that it is what the author meant. Any step can be made true by changing
 * an execution that nothing else mentions, as `α^0 ~ α_1^0` does for `α^0 ~ α_3^0`.
 * @param repairs the candidates that keep the author's executions
 */
export function isConvincing(
  { survey, candidate }: Advance,
  original: DraftSurvey,
  { draft, repairs }: { readonly draft: FaultyDraft; readonly repairs: readonly FixCandidate[] },
): boolean {
  // If the numbering is the mistake, then repairing one step would lead away from the proof.
  if (lineNamingPn(draft)) return candidate.edits[0]!.line === draft.modelLine?.at('first').line;

  const wasReadable = original.unreadable.length === 0;
  if (wasReadable && original.falseSigns - survey.falseSigns > 1) return true;
  if (!wasReadable && repairs.includes(candidate)) return true;

  const { looseEnds } = original;
  const addsLooseEnd = survey.looseEnds.some((key) => !looseEnds.includes(key));
  if (!addsLooseEnd) return true;

  // A step with variables must hold in every instance, which is unlikely to happen by chance.
  const hasVariables = draft.at.variables !== undefined;
  const isFragment = survey.signs.size <= MAX_FRAGMENT_TERMS;
  return hasVariables && !isFragment;
}
