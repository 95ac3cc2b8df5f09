import type { AnnotatedRun } from '../../../explorer/subject/subject.js';
import {
  runSubject,
  type SubjectResult,
  tooLargeForPage,
} from '../../../explorer/subject/subject.js';
import type { Prefix } from '../../../model/events/causal.js';
import { capitalize } from '../../../support/text/capitalize.js';
import { count, grouped, plural } from '../../../support/text/count.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import type { SlotStep } from '../report/figures/slot-history.js';
import { slotsByEvent, storyName } from '../report/story-slots.js';
import { brokenRuleText, SAFETY_WORDS, violationText } from '../report/text.js';
import { traceConclusion } from '../report/trace-answer.js';
import { traceSlots } from '../report/trace-slots.js';
import { recordStory } from '../story/record-story.js';
import type { Story, StoryOutcome } from '../story/story.js';
import type { RecordedTrace } from '../trace/recorded-trace.js';
import type { LogSubject } from './log-subject.js';

/**
 * Builds the data that a page embeds (its subject) to show a Paxos or Raft log, with one step per
 * event up to any violation.
 */
export function traceSubject(trace: RecordedTrace, file: string): SubjectResult {
  if (trace.steps.length > MAX_STEPS) return tooLong(trace.steps.length);
  const { run, names } = trace.run;
  const { title, words, steps } = traceSlots(trace, DEFAULT_NAMES);
  const lengths = [names.map(() => 0), ...trace.steps.map(({ kept }) => kept)];
  const log: Omit<LogSubject, 'kind'> = {
    file,
    title,
    verdict: verdictOf(trace.verdict),
    diagnostic: trace.verdict.kind === 'rejected' ? trace.verdict.diagnostic : undefined,
    run,
    steps: logSteps(steps, lengths),
    slotWords: words,
    names,
    remarks: [...(trace.raft ? [] : [GUESSED]), ...(trace.verdict.remarks ?? [])],
  };
  return runSubject(log);
}

const GUESSED =
  'The log does not record messages, so they are inferred from what each server promises, ' +
  'accepts and learns. Events up to this step are highlighted.';

function verdictOf(verdict: RecordedTrace['verdict']): AnnotatedRun['verdict'] {
  return verdict.kind === 'accepted'
    ? { tone: 'good', words: capitalize(traceConclusion(verdict)[0]!) }
    : { tone: 'bad', words: `Line ${verdict.diagnostic.at?.line}: ${verdict.diagnostic.message}` };
}

/**
 * Builds the page subject for a story, which is a scripted Multi-Paxos simulation. Each step shows
 * every server's progress and what the servers know about each slot.
 */
export function replicationSubject(
  { story, found }: { readonly story: Story; readonly found: StoryOutcome },
  file: string,
): SubjectResult {
  if (found.events.length > MAX_STEPS) return tooLong(found.events.length);
  const rule = brokenRuleText(story.cluster);
  const recorder = recordStory(story, found);
  return runSubject({
    file,
    title: storyName(story),
    verdict: storyVerdict(found),
    run: recorder.run(),
    steps: logSteps(slotsByEvent(story, found, DEFAULT_NAMES).steps, recorder.lengths()),
    remarks: rule ? [rule, LEGEND] : [LEGEND],
  });
}

const LEGEND = 'Events up to this step are highlighted.';

function storyVerdict({ violation, underway }: StoryOutcome): AnnotatedRun['verdict'] {
  if (violation !== undefined)
    return { tone: 'bad', words: `Violated: ${violationText(violation, DEFAULT_NAMES)}.` };
  const rest =
    underway.length === 0
      ? 'no message is'
      : `${count(underway.length, 'message')} ${plural(underway.length, 'is', 'are')}`;
  const words = `Safe so far: ${SAFETY_WORDS}. After the last step, ${rest} still in transit.`;
  return { tone: 'good', words };
}

/** `lengths` gives each server's event count after every step. */
function logSteps(steps: readonly SlotStep[], lengths: readonly Prefix[]): LogSubject['steps'] {
  return steps.map((it, i) => ({ learned: [], ...it, kept: lengths[i] ?? lengths.at(-1)! }));
}

/** A page with more steps opens too slowly. */
const MAX_STEPS = 5000;

function tooLong(steps: number): SubjectResult {
  const message = `a page cannot show ${grouped(steps)} steps: the limit is ${grouped(MAX_STEPS)}`;
  return tooLargeForPage(message, 'truncate the file after the part you want to see');
}
