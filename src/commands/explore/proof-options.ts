import type { GeneratedChain } from '../../explorer/subject/subject.js';
import type { Strategy } from '../../similarity/generate/strategy.js';
import type { ModelOptions } from '../model/model-of.js';
import type { QuestionOptions } from '../model/question.js';
import type { FigureNameOptions } from '../options/figure-names.js';

/** The options of a page that shows a proof. */
export interface ProofPageOptions
  extends Partial<ModelOptions>,
    QuestionOptions,
    FigureNameOptions {
  readonly strategy?: Strategy | 'shortest' | undefined;
  readonly terminal?: true | undefined;
  readonly opensOn?: GeneratedChain['opensOn'];
}
