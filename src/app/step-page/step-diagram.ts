import type { Arrow, Diagram } from '../../draw/model/diagram.js';
import { grid, type Spot } from '../../draw/model/grid.js';
import type { AnnotatedRun, RunStep } from '../../explorer/subject/subject.js';
import type { Prefix } from '../../model/events/causal.js';
import type { Event, Run } from '../../model/events/run.js';
import { isLog, logPart } from '../../topics/replication/step-page.js';
import {
  stageDiagram,
  withNames,
  withoutCrashes,
} from '../../topics/rollback-recovery/step-page.js';

/**
 * The diagram of a recovery or a replicated log at one step. It highlights the `kept` events, which
 * have happened and are not rolled back, and marks the message that causes the step. A log has too
 * many message labels, so only this step's are shown.
 */
export function stepDiagram(subject: AnnotatedRun, step: number): Diagram {
  const { steps } = subject;
  const { blamed, phase, inTransit } = steps[step]!;
  const { run, lengthsOf } = partAround(subject, step);
  const kept = lengthsOf(steps[step]!.kept);
  const drawn = withNames(stageDiagram(run, { kept, orphan: blamed }), subject.names);
  if (phase === 'running') return withoutCrashes(drawn);
  if (phase === 'recovered') {
    const arrows = drawn.arrows.map((arrow) => afterRecovery(arrow, inTransit));
    return { ...drawn, arrows, rollbacks: [] };
  }
  if (!isLog(subject)) return drawn;
  const current = messagesOf(run, step === 0 ? kept : lengthsOf(steps[step - 1]!.kept), kept);
  const arrows = drawn.arrows.map((arrow) =>
    current.has(arrow.message) ? arrow : { ...arrow, label: undefined },
  );
  return { ...drawn, arrows };
}

/** The share of its way after which a message that is lost in transit stops. */
const LOST_REACH = 0.85;

/** A message in transit is not undone, because its send is kept. It is lost, or arrives again. */
function afterRecovery(arrow: Arrow, inTransit: RunStep['inTransit']): Arrow {
  if (inTransit?.lost.includes(arrow.message)) {
    return { ...arrow, fate: 'lost', emphasis: 'plain', reach: LOST_REACH };
  }
  return inTransit?.replayed.includes(arrow.message) ? { ...arrow, emphasis: 'plain' } : arrow;
}

/** Where a log's diagram shows the latest event up to this step. Undefined before the first. */
export function latestSpot(subject: AnnotatedRun, step: number): Spot | undefined {
  const { run, lengthsOf } = partAround(subject, step);
  const { spotOf } = grid(run);
  // A step may have no event of its own, as when a message is lost.
  for (let current = step; current > 0; current--) {
    const before = lengthsOf(subject.steps[current - 1]!.kept);
    const kept = lengthsOf(subject.steps[current]!.kept);
    const row = kept.findIndex((count, process) => count > before[process]!);
    if (row >= 0) return spotOf(row, kept[row]! - 1);
  }
  return undefined;
}

/**
 * Where a recovery's diagram shows a step's event: the state to which a process rolls back, an
 * orphan's receipt, or a crash. The first and the last step have no such event.
 */
export function recoverySpot(subject: AnnotatedRun, step: number): Spot | undefined {
  const before = subject.steps[step - 1];
  const current = subject.steps[step];
  if (before === undefined || current === undefined || current.phase === 'recovered') {
    return undefined;
  }

  const { cut, arrows, marks } = stepDiagram(subject, step);
  const row = current.kept.findIndex((count, process) => count !== before.kept[process]);
  if (row >= 0) {
    const state = cut?.[row];
    return typeof state === 'object' ? state : { row, column: 0, side: 'left' };
  }

  const orphan = arrows.find(({ message }) => message === current.blamed);
  return orphan?.to ?? marks.find(({ kind }) => kind === 'crash')?.at;
}

/** The part of a long log that contains a step, or else the whole run. */
function partAround(subject: AnnotatedRun, step: number): RunExcerpt {
  const { run, steps } = subject;
  const { first, last } = logPart(subject, step);
  if (last - first === steps.length - 1) return { run, lengthsOf: (prefix) => prefix };
  return runExcerpt(run, steps[first]!.kept, steps[last]!.kept);
}

/** The messages that are sent or received in the events between two steps. */
function messagesOf(run: Run, before: Prefix, after: Prefix): ReadonlySet<number> {
  const events = run.events.flatMap((log, p): readonly Event[] => log.slice(before[p], after[p]));
  return new Set(events.flatMap((event) => ('message' in event ? [event.message] : [])));
}

/** Part of a run. `lengthsOf` counts how many of its events are in a prefix of the whole run. */
export interface RunExcerpt {
  readonly run: Run;
  readonly lengthsOf: (prefix: Prefix) => Prefix;
}

/**
 * The events of a run between two prefixes. If only a message's send or receive is in that range,
 * its other event is included too, so the excerpt is itself a run. Messages keep their numbers.
 */
export function runExcerpt(run: Run, from: Prefix, to: Prefix): RunExcerpt {
  const messages = messagesOf(run, from, to);
  const places = run.events.map((log, p) =>
    log.flatMap((event, i) => {
      const isWithin = i >= from[p]! && i < to[p]!;
      return isWithin || ('message' in event && messages.has(event.message)) ? [i] : [];
    }),
  );
  return {
    run: { ...run, events: places.map((own, p) => own.map((i) => run.events[p]![i]!)) },
    lengthsOf: (prefix) => places.map((own, p) => own.filter((i) => i < prefix[p]!).length),
  };
}

type Line = NonNullable<Diagram['cut']>;

/**
 * Interpolates the cut between two diagrams of a run, as `share` grows from 0 to 1. A
 * diagram without a line keeps all events, so its line is taken to be at the end.
 */
export function sweepingLine(from: Diagram, to: Diagram, share: number): Line {
  const last = to.columns.length - 1;
  const columnOf = (place: Line[number] | undefined): number => {
    if (place === undefined || place === 'after') return last;
    return place === 'before' ? -1 : place.column;
  };
  return to.rows.map((_, row): Spot => {
    const [start, end] = [columnOf(from.cut?.[row]), columnOf(to.cut?.[row])];
    return { row, column: start + (end - start) * share, side: 'right' };
  });
}

/** Whether a step rolls back events that the previous step keeps, so that a domino falls. */
export function isRollback(
  before: readonly number[] | undefined,
  kept: readonly number[],
): boolean {
  return before !== undefined && kept.some((count, p) => count < before[p]!);
}
