/* What the command `explore` needs for a story or a log. The readers are loaded on demand. */

export { headerIn, headerOption } from './commands/trace-options.js';

export const loadSubjects = () => import('./commands/page-subject.js');
export const loadStorySchema = () => import('./story/story-schema.js');
