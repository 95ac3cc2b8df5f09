import { describe } from '../../../draw/model/describe.js';
import { diagram } from '../../../draw/model/diagram.js';
import { type Picture, picture } from '../../../draw/model/picture.js';
import type { NamedRun } from '../../../model/events/named-run.js';
import type { Event, Run } from '../../../model/events/run.js';
import { type CheckpointPattern, patternOf } from '../pattern.js';
import type { Recovery } from '../recovery.js';
import { recoveryCaption, recoveryTitle } from './caption.js';
import { labelRemarks, messageLabel } from './message-names.js';
import { cascadeDiagram } from './rollback-diagram.js';
import { withNames } from './row-names.js';
import { recoveryStages } from './stages.js';
import { cell, stepCells } from './step-cells.js';
import { untangledCascade } from './untangled-rollback.js';

/** Limits beyond which a text diagram is too large to be useful. */
const [MAX_PROCESSES, MAX_EVENTS] = [60, 180];

/** Whether a run is small enough for a diagram below the text. */
export function fitsText({ events }: Run): boolean {
  const all = events.reduce((sum, log) => sum + log.length, 0);
  return events.length <= MAX_PROCESSES && all <= MAX_EVENTS;
}

/**
 * Draws the recovery line, the orphans and the numbered rollbacks. With `steps`, draws the run, the
 * crash, and then one diagram for each rollback.
 */
export function recoveryPicture(
  subject: NamedRun,
  recovery: Recovery,
  steps: boolean,
  cascade = cascadeDiagram,
): Picture {
  const run = labelledRun(subject, recovery.pattern);
  const cells = steps
    ? stepCells(subject, recovery, run)
    : [cell(cascade(run, recoveryStages(subject, recovery)))];
  return namedPicture(subject, recovery.pattern, recoveryTitle(subject, recovery), cells);
}

/** Like `recoveryPicture`, with a title and a caption for readers who have no report. */
export function recoveryFigure(subject: NamedRun, recovery: Recovery, steps: boolean): Picture {
  const caption = steps ? undefined : recoveryCaption(subject, recovery);
  return { ...asFigure(recoveryPicture(subject, recovery, steps, untangledCascade)), caption };
}

/** Unless all steps are asked for, only this many rollbacks and the last one get a slide. */
const MAX_SLIDE_ROLLBACKS = 30;

/**
 * Each slide repeats the whole run, so a large run gets fewer slides. This limits the number of
 * messages on the slides of its first rollbacks, all together.
 */
const MAX_SLIDE_MESSAGES = 1500;

/**
 * The steps of a recovery as slides. Every slide shows the title, so it does not say who rolls
 * back.
 * @param steps whether to show every rollback, however many there are
 */
export function recoverySlides(subject: NamedRun, recovery: Recovery, steps: boolean): Picture {
  const { pattern, extent } = recovery;
  const last = recovery.steps.length;
  const affordable = Math.floor(MAX_SLIDE_MESSAGES / subject.run.messages.length);
  const shown = Math.max(1, Math.min(MAX_SLIDE_ROLLBACKS, affordable));
  const isShortened = !steps && last > shown + 1;
  const limit = isShortened ? shown : undefined;
  const cells = stepCells(subject, recovery, labelledRun(subject, pattern), limit);
  const title = extent === 'domino' ? 'The domino effect' : 'Rollback-recovery';
  const drawn = asFigure(namedPicture(subject, pattern, title, cells));
  const skipped = `the slides skip from rollback ${limit} to rollback ${last}`;
  return isShortened ? { ...drawn, notes: [...drawn.notes, skipped] } : drawn;
}

/** Draws the run with its crashes, and nothing that depends on the recovery line. */
export function questionFigure(subject: NamedRun): Picture {
  const pattern = patternOf(subject.run);
  const question = cell({ ...diagram(labelledRun(subject, pattern)), rollbacks: [] });
  return asFigure(namedPicture(subject, pattern, 'Where is the recovery line?', [question]));
}

function namedPicture(
  subject: NamedRun,
  pattern: CheckpointPattern,
  title: string,
  cells: Picture['cells'],
): Picture {
  const { run, names } = subject;
  const events = describe(run, { names: { processes: names } });
  // Rows with default names stay unnamed, so that they can be renamed like the rest of the picture.
  const own = names.map((name, p) => (name === `p${p}` ? undefined : name));
  const named = cells.map((it) => ({ ...it, diagram: withNames(it.diagram, own) }));
  const remarks = labelRemarks(subject, pattern);
  return picture(title, `${title}. ${events}`, named, undefined, { remarks });
}

/** A figure has no report around it, so it shows its title and says where a diagram continues. */
function asFigure(drawn: Picture): Picture {
  const cells = drawn.cells.map((it) => ({
    ...it,
    diagram: { ...it.diagram, marksContinuation: true },
  }));
  return { ...drawn, cells, showsTitle: true };
}

/** The run with a label on every message and checkpoint, so that sentences can refer to them. */
export function labelledRun(subject: NamedRun, pattern: CheckpointPattern): Run {
  const { events, messages } = subject.run;
  return {
    events: events.map(withCheckpointNumbers),
    messages: messages.map((message, m) => ({
      ...message,
      label: `${message.control ? '*' : ''}${messageLabel(subject, pattern, m)}`,
    })),
  };
}

/** Labels every checkpoint that has no label with the number by which captions cite it. */
function withCheckpointNumbers(log: readonly Event[]): readonly Event[] {
  let count = 0;
  return log.map((event) => {
    if (event.kind !== 'checkpoint') return event;
    count++;
    return { ...event, label: event.label ?? String(count) };
  });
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
