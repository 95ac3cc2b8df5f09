/* What the command `explore` needs for a run. The formats are loaded on demand. */

export { type LogFileOptions, logOptions, withLogOptions } from './commands/log-options.js';

export const loadRunSchema = () => import('./format/schema.js');
export const loadProcessNames = () => import('./format/process-name.js');
