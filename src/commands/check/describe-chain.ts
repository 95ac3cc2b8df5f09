import type { CheckedChain, RejectedChain } from '../../proof/check/checked-chain.js';
import { nounOf } from '../../proof/verdict/goal.js';
import type { FinalVerdict } from '../../proof/verdict/judge.js';
import { describeFault, describeProven } from '../../report/chain/check-answer.js';
import type { ProvenChain } from '../../report/chain/conclusion.js';
import { describeSketch } from '../../report/chain/sketch.js';
import { withSentenceInHint } from '../../support/input/diagnostic.js';
import type { InputFile } from '../framework/input/input.js';
import type { CheckerDescription } from './checker-answer.js';
import type { CheckGoal } from './goal.js';
import type { CheckerSettings } from './request.js';

/** Describes a chain in which no step is known to be false. */
export function describeChain(
  file: InputFile,
  checked: Exclude<CheckedChain, RejectedChain>,
  verdict: FinalVerdict,
  goal: CheckGoal,
  { why, hints, hasGoals = false, inductionPointer }: CheckerSettings,
): CheckerDescription {
  const { statements, first } = checked;

  switch (checked.status) {
    case 'proof':
    case 'unfinished': {
      const { shard, question } = goal;
      const required = metRequirement(goal, verdict);
      const proven = { ...checked.kernelVerdict, shard, question, statements, hasGoals, required };
      const description = describeProven(file.name, proven, first, why, hints);
      const decision = { kind: 'accepted', model: checked.model, statements, proven } as const;
      return { ...description, decision };
    }
    case 'sketch': {
      const wording = { statements, why, hints, noun: nounOf(goal), inductionPointer };
      return describeSketch(file.name, checked.sketch, verdict, wording);
    }
    case 'undecided': {
      const diagnostic = withSentenceInHint(checked.diagnostic, inductionPointer);
      return describeFault({ kind: 'incomplete', file: file.name, diagnostic });
    }
  }
}

/** Names what the user has required of a valid chain, unless it has to prove the bound as well. */
function metRequirement(
  { from, to, minLinks, shard }: CheckGoal,
  { shortfalls }: FinalVerdict,
): ProvenChain['required'] {
  if (shard || shortfalls.some(({ kind }) => kind === 'ends')) {
    return undefined;
  }
  if (from !== undefined) {
    return to === undefined ? 'start' : 'ends';
  }
  if (to !== undefined) {
    return 'end';
  }
  return minLinks === undefined ? undefined : 'length';
}
