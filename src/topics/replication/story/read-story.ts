import type { TextSource } from '../../../support/input/input.js';
import { MAX_LINE_BYTES } from '../../../support/input/lines.js';
import { read, WholeReader } from '../../../support/input/reader.js';
import type { StoryResult } from './parse-story.js';

/** Reads a story. The schema validator is slow to load, so it is imported on demand. */
export function readStory(chunks: TextSource): Promise<StoryResult> {
  return read<StoryResult>(chunks, async () => {
    const { parseStory } = await import('./parse-story.js');
    return new WholeReader(MAX_LINE_BYTES, parseStory);
  });
}
