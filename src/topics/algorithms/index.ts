/**
 * Test a consensus algorithm: find an execution in which it fails, or prove that there is none.
 *
 * @module sameview/refute
 */

export * from './isolation/index.js';
// These replace the functions of the same names, which trust their options.
export { refuteIsolated, replayIsolated, valenceIsolated } from './library/isolated.js';
export type {
  RefuteOptions as Request,
  ReplayRunOptions as ReplaySetting,
  ValenceOptions as ValenceRequest,
} from './library/options.js';
export { refute, replay, valence } from './library/refute.js';
