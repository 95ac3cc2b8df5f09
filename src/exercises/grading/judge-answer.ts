import type { Position } from '../../input/diagnostic.js';
import { openInput } from '../../input/input.js';
import type { Reading } from '../../input/reading.js';
import { type Model, modelFault, type Path } from '../../kernel/model/model.js';
import { ChainJudge, type ChainJudgement } from '../../lower-bound/chain/check/chain-judge.js';
import { type ChainDemands, claimOf } from '../../lower-bound/chain/check/demands.js';
import { needsStandardValidity } from '../../report/chain/conclusion.js';

/**
 * Checks a student's chain under the part's problem, and in either direction. `standard-validity`
 * means that the part names no problem, and that the chain is right under only one reading of it.
 */
export async function judgeAnswer(
  bytes: Uint8Array,
  demands: ChainDemands,
  { reading, all }: { readonly reading: Reading; readonly all: boolean },
): Promise<ChainJudgement | { readonly kind: 'standard-validity' }> {
  const judged = await new PartJudge(demands, all).read(await openInput([bytes], reading));
  if (judged.kind === 'accepted' || demands.claim !== 'bound') return judged;
  const anyEnds = new PartJudge({ ...demands, claim: 'similar' }, false);
  const result = await anyEnds.read(await openInput([bytes], reading));
  if (result.kind !== 'accepted') return judged;
  const { verdict } = result;
  // Similarity is symmetric, so the reversed chain is valid too.
  if (claimOf(verdict.model, verdict.end, verdict.start) === 'bound') return result;
  return !demands.problem && needsStandardValidity(verdict)
    ? { kind: 'standard-validity' }
    : judged;
}

/** The part chooses the problem, whichever one the chain's header names. */
class PartJudge extends ChainJudge {
  override model({ problem: _, ...size }: Model, at: (path: Path) => Position): void {
    const problem = this.demands.model?.problem;
    const model = { ...size, ...(problem && { problem }) };
    // A model that the problem does not fit is not the part's model, and is rejected as such.
    super.model(modelFault(model) ? size : model, at);
  }
}
