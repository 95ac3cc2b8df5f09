/**
 * The exports that most programs need. The rest is in the entry points `sameview/kernel`, `/chain`,
 * `/refute`, `/recovery`, `/replication`, `/draw` and `/commands`.
 *
 * Processes and executions count from 0, and rounds from 1. Bad input is reported as a value (a
 * `Diagnostic` or a verdict); an exception means a bug in the caller or in sameview. See
 * docs/reference/library.md for an example of every export.
 *
 * @module sameview
 */

// Deprecated names from the first release.
export * from './app/library/compat/functions.js';
export { checkTrace, readStory, refute, similarity } from './app/library/compat/functions.js';
export * from './app/library/compat/names.js';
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
