import type { CheckedChain, RejectedChain } from '../../proof/check/checked-chain.js';
import { withWarnings } from '../../report/answer.js';
import { faultAnswer, provenAnswer } from '../../report/chain/check-answer.js';
import { sketchAnswer } from '../../report/chain/sketch.js';
import type { InputFile } from '../framework/input/input.js';
import type { CheckerAnswer } from './checker-answer.js';
import type { VerdictSettings } from './request.js';
import type { Requirement } from './requirement.js';
import { warningsFor } from './warnings.js';

/** Returns the answer for a chain in which no step is known to be false. */
export function verdictOn(
  file: InputFile,
  checked: Exclude<CheckedChain, RejectedChain>,
  requirement: Requirement,
  { why, hints, hasGoals = false }: VerdictSettings,
): CheckerAnswer {
  const { statements, first } = checked;

  switch (checked.status) {
    case 'proof':
    case 'unfinished': {
      const { shard, question } = requirement;
      const proven = { ...checked.verdict, shard, question, statements, hasGoals };
      const answer = provenAnswer(file.name, proven, first, why, hints);
      const decision = { kind: 'accepted', model: checked.model, statements, proven } as const;
      return withWarnings({ ...answer, decision }, warningsFor(file, proven, requirement));
    }
    case 'sketch': {
      const answer = sketchAnswer(file.name, checked.sketch, { statements, why, hints });
      return withWarnings(answer, warningsFor(file, checked.sketch, requirement));
    }
    case 'undecided':
      return faultAnswer({ kind: 'incomplete', file: file.name, diagnostic: checked.diagnostic });
  }
}
