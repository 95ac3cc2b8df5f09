import type { Picture } from '../../draw/model/picture.js';
import { type RollbackStage, rollback } from '../../draw/model/rollback.js';
import { type NamedRun, nameOf } from '../../events/named-run.js';
import type { Run } from '../../events/run.js';
import { keptBy } from '../../rollback-recovery/cut.js';
import type { Recovery } from '../../rollback-recovery/recovery.js';
import { withNames } from './row-names.js';
import { EXTENT_WORDS, rollbackWords } from './words.js';

/** Limits beyond which a text diagram is too large to be useful. */
const [MOST_PROCESSES, MOST_EVENTS] = [60, 180];

/** Whether a run is small enough for a diagram below the text. */
export function fitsText({ events }: Run): boolean {
  const all = events.reduce((sum, log) => sum + log.length, 0);
  return events.length <= MOST_PROCESSES && all <= MOST_EVENTS;
}

/**
 * Draws the run and the part that survives recovery. With `steps`, draws one diagram of the whole
 * run and one for each rollback.
 */
export function recoveryPicture(subject: NamedRun, recovery: Recovery, steps: boolean): Picture {
  const { pattern, line, extent } = recovery;
  const picture = rollback(
    labelled(subject.run),
    steps ? recoveryStages(subject, recovery) : [{ kept: keptBy(pattern, line) }],
    `Recovery: ${EXTENT_WORDS[extent]}`,
    { remarks: nameRemarks(subject) },
  );
  if (!subject.first) return picture;
  const cells = picture.cells.map((it) => ({
    ...it,
    diagram: withNames(it.diagram, subject.names),
  }));
  return { ...picture, cells };
}

/** Labels every message, so that its name appears in the diagram. */
export function labelled(run: Run): Run {
  const messages = run.messages.map((message, m) => ({
    ...message,
    label: `${message.control ? '*' : ''}${nameOf(run, m)}`,
  }));
  return { events: run.events, messages };
}

/** A stage and its description, which unlike `name` has no step number. */
interface DescribedStage extends RollbackStage {
  readonly description: string;
}

/** The whole run, followed by one stage per rollback. */
export function recoveryStages(
  subject: NamedRun,
  { pattern, steps }: Recovery,
): readonly DescribedStage[] {
  let kept: readonly number[] = subject.run.events.map((log) => log.length);
  const start = 'What happened';
  const stages: DescribedStage[] = [{ kept, name: start, description: start }];
  for (const [i, step] of steps.entries()) {
    kept = kept.with(step.process, pattern.states[step.process]![step.to]!.kept);
    const orphan = step.reason.kind === 'orphan' ? step.reason.message : undefined;
    const description = rollbackWords(subject, pattern, step);
    stages.push({ kept, orphan, name: `${i + 1}. ${description}`, description });
  }
  return stages;
}

/**
 * Diagrams number processes from 0 and list their names below. Processes that are numbered from 1
 * already appear by name.
 */
export function nameRemarks({ names, first }: NamedRun): readonly string[] {
  return first || names.every((name, p) => name === `p${p}`)
    ? []
    : [names.map((name, p) => `p${p} is ${name}`).join(', ')];
}
