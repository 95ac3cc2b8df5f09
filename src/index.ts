/**
 * Five functions do what the main commands do: `view`, `similar`, `generate`, `check` and `draw`.
 * The other exports are the parts that most programs need besides. The rest is in the entry points
 * `sameview/kernel`, `/chain`, `/refute`, `/recovery`, `/replication`, `/draw` and `/commands`.
 *
 * Processes and executions count from 0, and rounds from 1. See docs/reference/library.md for an
 * example of every export.
 *
 * @module sameview
 */

export { type CheckResult, type CheckSettings, check } from './app/library/check.js';
export { type DrawSettings, draw } from './app/library/draw.js';
export { type GenerateSettings, generate } from './app/library/generate.js';
export { type SimilarResult, type SimilarSettings, similar } from './app/library/similar.js';
export { view } from './app/library/view.js';

// Their shared types, and the parts from which they are built.

export type { ModelSettings } from './app/library/settings.js';
export { CommandError } from './commands/framework/command-error.js';
export { layOutPicture } from './draw/layout/lay-out-picture.js';
export {
  link as linkPicture,
  type Picture,
  single as runPicture,
  strip as chainPicture,
} from './draw/model/picture.js';
export { svg as toSvg } from './draw/render/svg.js';
export { text as toText } from './draw/render/text.js';
export { tikz as toTikz } from './draw/render/tikz.js';
export { Checker } from './kernel/chain/checker.js';
export type { Similarity } from './kernel/chain/similarity.js';
export type { Accepted, Rejected, Verdict } from './kernel/chain/verdict.js';
export type { Crash, Execution, Omission } from './kernel/model/execution.js';
export { type Model, modelFault } from './kernel/model/model.js';
export { heard } from './kernel/model/view.js';
export type { Run } from './model/events/run.js';
export { unfold } from './model/events/unfold.js';
export { formatExecution, parseExecution } from './model/notation/notation.js';
export type { View } from './model/view.js';
export { readChain } from './proof/check/library.js';
export { explainRejection } from './proof/faults/explain-rejection.js';
export { chainWriter } from './proof/write/write.js';
export { at as stepAt, type Chain, type Step, Walk } from './similarity/chain/chain.js';
export { length as countLinks } from './similarity/chain/derivation.js';
export { alpha } from './similarity/generate/alpha.js';
export { short as shortChain } from './similarity/generate/short/short.js';
export { textbook } from './similarity/generate/textbook.js';
export type { Diagnostic } from './support/input/diagnostic.js';
export type { Algorithm } from './topics/algorithms/algorithm/algorithm.js';
export type { Refutation } from './topics/algorithms/analyses/plan/refutation.js';
export { playStory } from './topics/replication/story/play-story.js';
export type { Story } from './topics/replication/story/story.js';
export { readRun } from './topics/rollback-recovery/format/read.js';
export { type Recovery, recover } from './topics/rollback-recovery/recovery.js';

// Deprecated names from the first release.

export * from './app/library/compat/functions.js';
export { checkTrace, readStory, refute, similarity } from './app/library/compat/functions.js';
export * from './app/library/compat/names.js';
