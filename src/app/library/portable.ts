/* The exports of `sameview` that need no Node. In a browser, they are the whole module. */

export { type CheckSettings, check } from './check.js';
export type { CheckResult } from './check-result.js';
export { draw } from './draw.js';
export type { DrawSettings } from './draw-settings.js';
export { type GenerateSettings, generate } from './generate.js';
export { type SimilarResult, type SimilarSettings, similar } from './similar.js';
export { type VerifySettings, verify } from './verify.js';
export { view } from './view.js';

// Their shared types, and the parts from which they are built.

export { CommandError } from '../../commands/framework/command-error.js';
export { layOutPicture } from '../../draw/layout/lay-out-picture.js';
export {
  type Picture,
  single as runPicture,
  strip as chainPicture,
} from '../../draw/model/picture.js';
export { svg as toSvg } from '../../draw/render/svg.js';
export { text as toText } from '../../draw/render/text.js';
export { tikz as toTikz } from '../../draw/render/tikz.js';
export { Checker } from '../../kernel/chain/checker.js';
export type { Similarity } from '../../kernel/chain/similarity.js';
export type { Accepted, Rejected, Verdict } from '../../kernel/chain/verdict.js';
export type { Crash, Execution, Omission } from '../../kernel/model/execution.js';
export { type Model, modelFault } from '../../kernel/model/model.js';
export { heard } from '../../kernel/model/view.js';
export type { Run } from '../../model/events/run.js';
export { unfold } from '../../model/events/unfold.js';
export { formatExecution, parseExecution } from '../../model/notation/notation.js';
export type { View } from '../../model/view.js';
export { readChain } from '../../proof/check/library.js';
export { explainRejection } from '../../proof/faults/explain-rejection.js';
export { chainWriter } from '../../proof/write/write.js';
export { at as stepAt, type Chain, type Step, Walk } from '../../similarity/chain/chain.js';
export { length as countLinks } from '../../similarity/chain/derivation.js';
export { alpha } from '../../similarity/generate/alpha.js';
export { short as shortChain } from '../../similarity/generate/short/short.js';
export { textbook } from '../../similarity/generate/textbook.js';
export type { Diagnostic } from '../../support/input/diagnostic.js';
export type { ModelSettings } from './settings.js';
