/* What the command `explore` needs for an algorithm. The page is loaded on demand. */

export type { AlgorithmPageOptions } from './commands/explore/options.js';
export { algorithmCompletions } from './commands/name-clash.js';
export {
  ALGORITHM_PROBLEM_OPTIONS,
  coinSpec,
  DECISION_NAMES,
  LANGUAGE_OPTIONS,
  LIMIT_OPTIONS,
} from './commands/option-table.js';
export { referenceOf } from './commands/options.js';
export { commandOf } from './isolation/load/modules.js';

export const loadAlgorithmPage = () => import('./commands/explore/algorithm-page.js');
