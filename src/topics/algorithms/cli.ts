/* What the shell's host needs for `--watch` and `--inspect`. Every start loads this file. */

export type { FileAccess } from './algorithm/limits.js';
export type { DeveloperTools } from './commands/developer-tools.js';

export const loadWatchedFiles = () => import('./cli/watched-files.js');
export const loadInspector = () => import('./cli/inspect.js');
