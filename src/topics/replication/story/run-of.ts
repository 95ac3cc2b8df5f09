import type { Run } from '../../../model/events/run.js';
import { RunRecorder } from '../protocol/run-recorder.js';
import type { Story, StoryOutcome } from './story.js';

/** Converts a played story to a run of events and messages. */
export function runOf(story: Story, found: Pick<StoryOutcome, 'events'>): Run {
  return recordStory(story, found).run();
}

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
