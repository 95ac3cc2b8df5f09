/* What the root entry point exports from this topic. `index.ts` would load much more. */

export { playStory } from './story/play-story.js';
export { readStory } from './story/read-story.js';
export type { Story } from './story/story.js';
export { checkTrace } from './trace/check.js';
