import type { Diagram } from '../../../draw/model/diagram.js';
import type { Spot } from '../../../draw/model/grid.js';
import type { Message } from '../../../model/events/run.js';
import { crashRound } from '../../../model/failures/delivery.js';
import { faultyIn } from '../../../model/failures/omissions.js';
import type { Names } from '../../../support/text/names.js';
import { processesIn } from '../algorithm/phrase.js';
import { involvedProcesses } from '../algorithm/property.js';
import type { Replayed } from '../analyses/replay.js';
import { type MarkedOutcome, runDiagram } from '../report/refute/marked-picture.js';

/** An excerpt is filled up to this many processes, with the faulty ones first. */
const MIN_PROCESSES = 6;

/** An excerpt follows the marked path back from the decisions through this many processes. */
const MAX_ON_PATH = 12;

/**
 * Draws a large execution with only the processes that its verdict and causes name, and those on
 * its marked path. They always include p0, which is the sender of a broadcast.
 */
export function excerptOf(replayed: Replayed & MarkedOutcome, names: Names): Diagram {
  const { outcome, violations, causePhrases = [], model } = replayed;
  const shown = new Set([
    0,
    ...violations.flatMap(involvedProcesses),
    ...processesIn(causePhrases),
  ]);
  for (const process of [...faultyIn(outcome.execution), ...outcome.decisions.keys()]) {
    if (shown.size < MIN_PROCESSES) shown.add(process);
  }
  const path = processesOnPath(replayed);
  for (const process of path.slice(0, MAX_ON_PATH)) {
    shown.add(process);
  }

  // A crash is placed according to all of its round's messages, including those to other processes.
  const isKept = ({ from, to, round }: Message): boolean =>
    shown.has(from) && (shown.has(to) || round === crashRound(outcome.execution, from));
  const diagram = runDiagram(replayed, { names, isKept });
  if (shown.size === model.n) return diagram;

  const rows = diagram.rows.filter(({ process }) => shown.has(process));
  const moved = (spot: Spot): Spot => ({
    ...spot,
    row: rows.findIndex(({ process }) => process === spot.row),
  });
  const arrows = diagram.arrows
    .filter(({ from, to }) => shown.has(from.row) && shown.has(to.row))
    .map((arrow) => ({ ...arrow, from: moved(arrow.from), to: moved(arrow.to) }));
  const marks = diagram.marks
    .filter(({ at }) => shown.has(at.row))
    .map((mark) => ({ ...mark, at: moved(mark.at) }));
  const isPathCut = path.some((process) => !shown.has(process));
  const effect = isPathCut ? ', so part of the marked path is missing' : '';
  const note = `only ${shown.size} of the ${model.n} processes are shown${effect}`;
  return { ...diagram, rows, arrows, marks, notes: [note, ...diagram.notes] };
}

/** The receivers and senders of the marked messages, from the last round to the first. */
function processesOnPath({ trace = [] }: MarkedOutcome): readonly number[] {
  const steps = trace.toReversed().flatMap((round) => round.steps);
  const ends = steps.flatMap(({ process, marks }) =>
    (marks?.receives ?? []).flatMap((sender) => [process, sender]),
  );
  return [...new Set(ends)];
}
