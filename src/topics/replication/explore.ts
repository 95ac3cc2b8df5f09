/* What the command `explore` needs for a story or a log. The schema is loaded on demand. */

export { HEADER } from './commands/trace-options.js';

export const loadStorySchema = () => import('./story/story-schema.js');
