/**
 * Test a consensus algorithm: find an execution in which it fails, or prove that there is none.
 *
 * @module sameview/refute
 */

export * from '../../../topics/algorithms/isolation/index.js';
// These replace the topic's functions of the same names, which trust their options.
export { refuteIsolated, replayIsolated, valenceIsolated } from './isolated.js';
export type {
  RefuteOptions as Request,
  ReplayRunOptions as ReplaySetting,
  ValenceOptions as ValenceRequest,
} from './options.js';
export { refute, replay, valence } from './refute.js';
