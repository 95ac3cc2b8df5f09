/* What the root entry point exports from this topic. `index.ts` would load much more. */

export type { Algorithm } from './algorithm/algorithm.js';
export type { Refutation } from './analyses/plan/refutation.js';
export { refute } from './library/refute.js';
