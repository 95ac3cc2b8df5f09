import { codeOf } from '../faults/faults.js';
import { type FaultyDraft, type FixCandidate, lineNamingPn } from './draft.js';
import type { ScoredDraft } from './scored-draft.js';
import type { ScoredTrial } from './search.js';

/** The number of terms in `A ~ B ~ C`. A draft this short says too little to confirm a guess. */
const MAX_FRAGMENT_TERMS = 3;

/**
 * Whether an edit shows that it is what the author meant. Any step can be made true by changing
 * an execution that nothing else mentions, as `α^0 ~ α_1^0` does for `α^0 ~ α_3^0`.
 * @param repairs the candidates that keep the author's executions
 */
export function isConvincing(
  { result, candidate, completes }: ScoredTrial<ScoredDraft>,
  draft: FaultyDraft,
  original: ScoredDraft,
  repairs: readonly FixCandidate[],
): boolean {
  // An edit that completes the proof for one size gives way to two edits that do so for all.
  if (completes || (result.falseSigns > 0 && bendsDefinition(candidate, draft))) {
    return false;
  }

  // If the numbering is the mistake, then repairing one step would lead away from the proof.
  if (lineNamingPn(draft)) return candidate.edits[0]!.line === draft.modelLine?.at('first').line;

  const wasReadable = original.unreadable.length === 0;
  if (wasReadable && original.falseSigns - result.falseSigns > 1) return true;
  if (!wasReadable && repairs.includes(candidate)) return true;

  const { looseEnds } = original;
  const addsLooseEnd = result.looseEnds.some((key) => !looseEnds.includes(key));
  if (!addsLooseEnd) return true;

  // A step with variables must hold in every instance, which is unlikely to happen by chance.
  const hasVariables = draft.at.variables !== undefined;
  const isFragment = result.signs.size <= MAX_FRAGMENT_TERMS;
  return hasVariables && !isFragment;
}

/**
 * Whether an edit changes a definition to fit a false link. While another link stays false, that is
 * no evidence against the definition, because the first link may be wrong as well.
 */
function bendsDefinition({ edits }: FixCandidate, { terms, at, fault }: FaultyDraft): boolean {
  const isDefinition = (line: number): boolean =>
    line !== at.line && terms.some(({ sign }) => sign?.line === line && sign.text === ':=');
  return codeOf(fault).startsWith('link.') && edits.some(({ line }) => isDefinition(line));
}
