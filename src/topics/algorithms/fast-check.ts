/**
 * Executions as an arbitrary of fast-check, which must be installed.
 *
 * @module sameview/fast-check
 */

export { executions } from './library/executions.js';
