/* What the command `explore` needs for a run. The readers are loaded on demand. */

export { type LogFileOptions, logOptions, withLogOptions } from './commands/log-options.js';

export const loadRunSubject = () => import('./commands/page-subject.js');
export const loadRunSchema = () => import('./format/schema.js');
export const loadProcessNames = () => import('./format/process-name.js');
