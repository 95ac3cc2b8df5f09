import { slotsByEvent } from '../../present/replication/story-slots.js';
import { SAFETY_WORDS, violationWords } from '../../present/replication/words.js';
import { recordStory, runOf } from '../../replication/story/run-of.js';
import type { Story, StoryOutcome } from '../../replication/story/story.js';
import { count, plural } from '../../words/count.js';
import { logFault, refused, type SubjectResult } from './result.js';
import type { AnnotatedRun, RunStep } from './subject.js';

/**
 * A story of replication as the subject of a page: each step, how far every server has come, and
 * what the servers know of each slot.
 */
export function replicationSubject(
  { story, found }: { readonly story: Story; readonly found: StoryOutcome },
  file: string,
): SubjectResult {
  const fault = logFault(found.events.length);
  if (fault !== undefined) return refused(fault);
  return {
    kind: 'subject',
    subject: {
      kind: 'run',
      file,
      title: story.title ?? 'State machine replication',
      verdict: verdictOf(found),
      run: runOf(story, found),
      steps: stepsOf(story, found),
      remarks: [LEGEND],
    },
  };
}

const LEGEND =
  'Lit is what has happened by now. Messages: 1a and 1b are phase 1 and its answer, 2a is a ' +
  'proposal of phase 2 with its slot and command, and @4 is ballot 4.';

function verdictOf({ violation, underway }: StoryOutcome): AnnotatedRun['verdict'] {
  if (violation !== undefined)
    return { tone: 'bad', words: `Violated: ${violationWords(violation)}.` };
  const rest =
    underway.length === 0
      ? 'No message is'
      : `${count(underway.length, 'message')} ${plural(underway.length, 'is', 'are')}`;
  return { tone: 'good', words: `Safe so far: ${SAFETY_WORDS}. ${rest} still underway.` };
}

function stepsOf(story: Story, found: StoryOutcome): readonly RunStep[] {
  const lengths = [story.start.map(() => 0), ...recordStory(story, found).lengths()];
  const { steps } = slotsByEvent(story, found);
  return steps.map((step, i) => ({ learned: [], ...step, kept: lengths[i]!, blamed: undefined }));
}
