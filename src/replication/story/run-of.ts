import type { Run } from '../../events/run.js';
import { RunRecorder } from '../protocol/run-recorder.js';
import type { Story, StoryOutcome } from './story.js';

/** What happened in a story, as events and messages. */
export function runOf(story: Story, found: Pick<StoryOutcome, 'events'>): Run {
  return recordStory(story, found).run();
}

/** Each event of the story is a step. */
export function recordStory(story: Story, { events }: Pick<StoryOutcome, 'events'>): RunRecorder {
  const recorder = new RunRecorder(story.start.length);
  for (const event of events) {
    if (event.kind === 'loss') recorder.lose(event.message);
    else recorder.record(event.action, event.transition);
    recorder.endStep();
  }
  return recorder;
}
