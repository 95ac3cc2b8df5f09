import type { SimplicesAccepted } from '../../kernel/set-agreement/verdict.js';
import { count } from '../../support/text/count.js';
import { describeValid } from '../chain/check-answer.js';
import { modelPhrase } from '../chain/conclusion.js';
import type { ProofDescription } from '../chain/description.js';

/** What accepted simplices prove. */
export function describeSimplices(file: string, verdict: SimplicesAccepted): ProofDescription {
  const { claim, model, simplices, views } = verdict;
  const k = model.agreement;
  const task = k === 1 ? 'consensus' : `${k}-set agreement`;
  const sentences = [
    `a valid proof with ${count(simplices, 'simplex', 'simplices')} and ${count(views, 'view')}.`,
    `No algorithm solves ${task} ${modelPhrase(model)}.`,
  ];
  const conclusion = sentences.join(' ');
  return describeValid(file, sentences, { claim, model, simplices, views, conclusion });
}
