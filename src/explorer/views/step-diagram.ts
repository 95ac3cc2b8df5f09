import { type Diagram, diagram } from '../../draw/diagram.js';
import { withNames } from '../../present/rollback-recovery/row-names.js';
import type { Prefix } from '../../run/causal.js';
import type { Event, Run } from '../../run/run.js';
import type { AnnotatedRun } from '../subject/subject.js';
import { logPart } from './log-part.js';

/**
 * The diagram of a run at one of its steps: what is kept is lit, and the reason of the step is
 * marked. A log has too many names of messages for one picture, so only those of the step are left.
 */
export function stepDiagram(subject: AnnotatedRun, step: number): Diagram {
  const { steps } = subject;
  const { blamed, learned } = steps[step]!;
  const { run, lengthsOf } = partAround(subject, step);
  const kept = lengthsOf(steps[step]!.kept);
  const messages = new Set(blamed === undefined ? [] : [blamed]);
  const changes = { values: new Set<number>(), messages, crashes: new Set<number>() };
  const drawn = withNames(diagram(run, { kept, changes }), subject.names);
  if (learned === undefined) return drawn;
  const current = messagesOf(run, step === 0 ? kept : lengthsOf(steps[step - 1]!.kept), kept);
  const arrows = drawn.arrows.map((arrow) =>
    current.has(arrow.message) ? arrow : { ...arrow, label: undefined },
  );
  return { ...drawn, arrows };
}

/** The part of a long log that has a step, or the whole run. */
function partAround({ run, steps }: AnnotatedRun, step: number): RunExcerpt {
  const { first, last } = logPart(steps, step);
  if (last - first === steps.length - 1) return { run, lengthsOf: (prefix) => prefix };
  return runExcerpt(run, steps[first]!.kept, steps[last]!.kept);
}

/** The messages that are sent or received in the events between two steps. */
function messagesOf(
  run: Run,
  before: readonly number[],
  after: readonly number[],
): ReadonlySet<number> {
  const events = run.events.flatMap((log, p): readonly Event[] => log.slice(before[p], after[p]));
  return new Set(events.flatMap((event) => ('message' in event ? [event.message] : [])));
}

/** A part of a run, and how many of its events a prefix of the whole run has. */
export interface RunExcerpt {
  readonly run: Run;
  readonly lengthsOf: (prefix: Prefix) => Prefix;
}

/**
 * What happens in a run after one prefix and up to another. A message that is only sent there, or
 * only received, is there as a whole, so the excerpt is a run itself. Messages keep their numbers.
 */
export function runExcerpt(run: Run, from: Prefix, to: Prefix): RunExcerpt {
  const within = run.events.flatMap((log, p): readonly Event[] => log.slice(from[p], to[p]));
  const messages = new Set(within.flatMap((event) => ('message' in event ? [event.message] : [])));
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
