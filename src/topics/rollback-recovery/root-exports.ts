/* What the root entry point exports from this topic. `index.ts` would load much more. */

export { readRun } from './format/read.js';
export { type Recovery, recover } from './recovery.js';
