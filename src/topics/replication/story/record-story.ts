import { RunRecorder } from '../protocol/run-recorder.js';
import type { Story, StoryOutcome } from './story.js';

/** Records a story, with one step for its initial state and one per story event. */
export function recordStory(story: Story, { events }: Pick<StoryOutcome, 'events'>): RunRecorder {
  const recorder = new RunRecorder(story.start.length, story.cluster.broken);
  for (const { id, isUp } of story.start) if (!isUp) recorder.startDown(id);
  recorder.endStep();

  for (const event of events) {
    if (event.kind === 'loss') recorder.lose(event.message);
    else recorder.record(event.action, event.transition);
    recorder.endStep();
  }
  return recorder;
}
