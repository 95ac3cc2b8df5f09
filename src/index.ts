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
export * from './compat/functions.js';
export { checkTrace, readStory, refute, similarity } from './compat/functions.js';
export * from './compat/names.js';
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
export { readRun } from './events/format/read.js';
export type { Run } from './events/run.js';
export { unfold } from './events/unfold.js';
export type { Diagnostic } from './input/diagnostic.js';
export { Checker } from './kernel/chain/checker.js';
export type { Similarity } from './kernel/chain/similarity.js';
export type { Accepted, Rejected, Verdict } from './kernel/chain/verdict.js';
export type { Crash, Execution, Omission } from './kernel/model/execution.js';
export { type Model, modelFault } from './kernel/model/model.js';
export { heard } from './kernel/model/view.js';
export { at as stepAt, type Chain, type Step, Walk } from './lower-bound/chain/chain.js';
export { length as countLinks } from './lower-bound/chain/derivation.js';
export { readChain } from './lower-bound/check/library.js';
export { explainRejection } from './lower-bound/faults/explain-rejection.js';
export { alpha } from './lower-bound/generate/alpha.js';
export { short as shortChain } from './lower-bound/generate/short/short.js';
export { textbook } from './lower-bound/generate/textbook.js';
export { chainWriter } from './lower-bound/write/write.js';
export { formatExecution, parseExecution } from './model/notation/notation.js';
export type { Algorithm } from './refute/algorithm/algorithm.js';
export type { Refutation } from './refute/plan/refutation.js';
export { playStory } from './replication/story/play-story.js';
export type { Story } from './replication/story/story.js';
export { type Recovery, recover } from './rollback-recovery/recovery.js';
