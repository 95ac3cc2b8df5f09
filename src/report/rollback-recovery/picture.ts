import { describe } from '../../draw/model/describe.js';
import { diagram } from '../../draw/model/diagram.js';
import { type Picture, picture } from '../../draw/model/picture.js';
import { cascadeDiagram, type RollbackStage, rollback } from '../../draw/model/rollback.js';
import { untangledCascade } from '../../draw/model/untangled-rollback.js';
import { type NamedRun, nameOf } from '../../events/named-run.js';
import type { Run } from '../../events/run.js';
import type { Recovery } from '../../rollback-recovery/recovery.js';
import { recoveryCaption, recoveryTitle } from './caption.js';
import { withNames } from './row-names.js';
import { rollbackText } from './text.js';

/** Limits beyond which a text diagram is too large to be useful. */
const [MAX_PROCESSES, MAX_EVENTS] = [60, 180];

/** Whether a run is small enough for a diagram below the text. */
export function fitsText({ events }: Run): boolean {
  const all = events.reduce((sum, log) => sum + log.length, 0);
  return events.length <= MAX_PROCESSES && all <= MAX_EVENTS;
}

/**
 * Draws the recovery line, the orphans and the numbered rollbacks. With `steps`, draws one diagram
 * of the whole run and one for each rollback.
 */
export function recoveryPicture(
  subject: NamedRun,
  recovery: Recovery,
  steps: boolean,
  cascade = cascadeDiagram,
): Picture {
  const [run, stages] = [withMessageLabels(subject.run), recoveryStages(subject, recovery)];
  const title = recoveryTitle(subject, recovery);
  const cells = steps
    ? rollback(withCheckpointNumbers(run), stages, title).cells
    : [{ diagram: cascade(run, stages), name: undefined, relation: undefined }];
  return namedPicture(subject, title, cells);
}

/** Draws the run with its crashes, and nothing that depends on the recovery line. */
export function questionFigure(subject: NamedRun): Picture {
  const run = withCheckpointNumbers(withMessageLabels(subject.run));
  const drawn = { ...diagram(run), rollbacks: [], marksContinuation: true };
  const cells = [{ diagram: drawn, name: undefined, relation: undefined }];
  return { ...namedPicture(subject, 'Where is the recovery line?', cells), showsTitle: true };
}

function namedPicture({ run, names }: NamedRun, title: string, cells: Picture['cells']): Picture {
  const events = describe(run, { names: { processes: names } });
  // Rows with default names stay unnamed, so that they can be renamed like the rest of the picture.
  const own = names.map((name, p) => (name === `p${p}` ? undefined : name));
  const named = cells.map((cell) => ({ ...cell, diagram: withNames(cell.diagram, own) }));
  return picture(title, `${title}. ${events}`, named);
}

/** Like `recoveryPicture`, with a title and a caption for readers who have no report. */
export function recoveryFigure(subject: NamedRun, recovery: Recovery, steps: boolean): Picture {
  const caption = steps ? undefined : recoveryCaption(subject, recovery);
  const drawn = recoveryPicture(subject, recovery, steps, untangledCascade);
  const cells = drawn.cells.map((cell) => ({
    ...cell,
    diagram: { ...cell.diagram, marksContinuation: true },
  }));
  return { ...drawn, cells, showsTitle: true, caption };
}

/** Labels every message, so that its name appears in the diagram. */
export function withMessageLabels(run: Run): Run {
  const messages = run.messages.map((message, m) => ({
    ...message,
    label: `${message.control ? '*' : ''}${nameOf(run, m)}`,
  }));
  return { events: run.events, messages };
}

/** Labels every checkpoint that has no label with the number by which captions cite it. */
function withCheckpointNumbers({ events, messages }: Run): Run {
  const numbered = events.map((log) => {
    let count = 0;
    return log.map((event) => {
      if (event.kind !== 'checkpoint') return event;
      count++;
      return { ...event, label: event.label ?? String(count) };
    });
  });
  return { events: numbered, messages };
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
    const description = rollbackText(subject, pattern, step);
    stages.push({ kept, orphan, name: `${i + 1}. ${description}`, description });
  }
  return stages;
}

/** A diagram numbers a process whose name is longer than this. */
export const MAX_NAME_LENGTH = 24;

/** Says which process is which, for a diagram that shows other names (by default p0, p1 …). */
export function nameRemarks(
  { names, first = 0 }: NamedRun,
  shown: readonly string[] = first ? names : names.map((_, p) => `p${p}`),
): readonly string[] {
  const others = names.flatMap((name, p) =>
    name === shown[p] || name === `p${p + first}` ? [] : `${shown[p]} is ${name}`,
  );
  return others.length === 0 ? [] : [others.join(', ')];
}
