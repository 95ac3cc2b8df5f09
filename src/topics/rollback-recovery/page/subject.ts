import { MAX_MESSAGES as MAX_DRAWN_MESSAGES } from '../../../draw/model/diagram.js';
import {
  type RunStep,
  runSubject,
  type SubjectResult,
  tooLargeForPage,
} from '../../../explorer/subject/subject.js';
import type { NamedRun } from '../../../model/events/named-run.js';
import { capitalize } from '../../../support/text/capitalize.js';
import { grouped, groupedCount } from '../../../support/text/count.js';
import { uselessCheckpoints } from '../garbage.js';
import { type Recovery, recover } from '../recovery.js';
import { inTransitSentences } from '../report/findings.js';
import { labelRemarks, messageText } from '../report/message-names.js';
import { labelledRun, MAX_NAME_LENGTH, nameRemarks } from '../report/picture.js';
import { RECOVERED_TEXT, RUN_TEXT, recoveryStages } from '../report/stages.js';
import { checkpointList, EXTENT_WORDS, verdictText } from '../report/text.js';

/**
 * Builds the data that a page embeds (its subject) to show a recovery from checkpoints. The steps
 * show the run, the crash, each rollback, and then the recovery line.
 */
export function recoverySubject(subject: NamedRun, file: string): SubjectResult {
  const recovery = recover(subject.run);
  const { extent, steps } = recovery;
  const { length: messages } = subject.run.messages;
  if (steps.length > MAX_STEPS || messages > MAX_MESSAGES) return tooLarge(steps.length, messages);
  const sentences = [
    capitalize(verdictText(subject, recovery)),
    ...inTransitSentences(subject, recovery),
  ];
  const verdict = { tone: TONES[extent], words: sentences.join(' ') };
  const isNamed = subject.first || subject.names.every(({ length }) => length <= MAX_NAME_LENGTH);
  const names = isNamed ? subject.names : undefined;
  return runSubject({
    file,
    title: `Recovery: ${EXTENT_WORDS[extent]}`,
    verdict,
    run: labelledRun(subject, recovery.pattern),
    names,
    steps: stepsOf(subject, recovery),
    remarks: [
      ...nameRemarks(subject, names),
      ...labelRemarks(subject, recovery.pattern),
      ...messageRemarks(subject),
      ...uselessRemarks(subject, recovery),
    ],
  });
}

/** Above these limits, each step on the page takes seconds. */
const [MAX_STEPS, MAX_MESSAGES] = [1000, 5000];

function tooLarge(steps: number, messages: number): SubjectResult {
  return tooLargeForPage(
    `cannot show ${groupedCount(messages, 'message')} and ${groupedCount(steps, 'rollback')}: ` +
      `the limits are ${grouped(MAX_MESSAGES)} and ${grouped(MAX_STEPS)}`,
    'use "sameview recover", whose text and JSON output have no size limit',
  );
}

/** Adds a remark if the diagrams omit messages. */
function messageRemarks({ run }: NamedRun): readonly string[] {
  return run.messages.length <= MAX_DRAWN_MESSAGES
    ? []
    : [
        `The run has ${groupedCount(run.messages.length, 'message')}. Each step shows only its ` +
          'own message and the lost messages.',
      ];
}

const TONES = { none: 'good', contained: 'good', propagated: 'neutral', domino: 'bad' } as const;

/** Each rollback caused by an orphan message is preceded by a step that highlights the orphan. */
function stepsOf(subject: NamedRun, recovery: Recovery): readonly RunStep[] {
  const stages = recoveryStages(subject, recovery);
  const run: RunStep = { words: RUN_TEXT, kept: stages[0]!.kept, phase: 'running' };
  if (recovery.steps.length === 0) return [run];
  const steps = stages.flatMap(({ kept, orphan, description }, i): readonly RunStep[] => {
    const rollbackStep = { words: description, kept, blamed: orphan };
    if (orphan === undefined) return [rollbackStep];
    return [
      { words: orphanText(subject, recovery, orphan), kept: stages[i - 1]!.kept, blamed: orphan },
      rollbackStep,
    ];
  });

  const { lost, replayed } = recovery.inTransit;
  const recovered: RunStep = {
    words: RECOVERED_TEXT,
    kept: stages.at(-1)!.kept,
    phase: 'recovered',
    inTransit: { lost, replayed },
  };
  return [run, ...steps, recovered];
}

function orphanText(subject: NamedRun, { pattern }: Recovery, orphan: number): string {
  const { run, names } = subject;
  const { from, to } = run.messages[orphan]!;
  const reason = `${names[to]} has received it, but ${names[from]} has rolled back the send`;
  const message = messageText(subject, pattern, orphan);
  return `${subject.loggedAs ? capitalize(message) : message} is an orphan: ${reason}`;
}

function uselessRemarks(subject: NamedRun, { pattern }: Recovery): readonly string[] {
  const useless = uselessCheckpoints(pattern);
  if (useless.length === 0) return [];
  const listed = checkpointList(subject, useless);
  return [`Useless checkpoints, which no consistent cut contains: ${listed}.`];
}
