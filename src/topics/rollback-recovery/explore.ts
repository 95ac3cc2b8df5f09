/* What the command `explore` needs for a run. The formats are loaded on demand. */

export { LOG_OPTIONS, type LogFileOptions, logOptions } from './commands/log-options.js';

export const loadRunSchema = () => import('./format/schema.js');
export const loadProcessNames = () => import('./format/process-name.js');
