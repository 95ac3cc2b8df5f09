import {
  type Diagram,
  diagram,
  type LinePlace,
  type RollbackArrow,
} from '../../../draw/model/diagram.js';
import { grid } from '../../../draw/model/grid.js';
import type { Prefix } from '../../../model/events/causal.js';
import type { Run } from '../../../model/events/run.js';

/** One stage of a rollback. */
export interface RollbackStage {
  /** The events that each process keeps. */
  readonly kept: Prefix;
  /** The orphan message that causes this stage. */
  readonly orphan?: number | undefined;
}

/** One stage of a rollback, in which the message that causes it is marked. */
export function stageDiagram(run: Run, { kept, orphan }: RollbackStage): Diagram {
  return cutDiagram(run, kept, orphan === undefined ? [] : [orphan]);
}

/** A cut through a run. Kept events are highlighted, and undone events are dimmed. */
export function cutDiagram(run: Run, kept: Prefix, marked: readonly number[]): Diagram {
  const none = new Set<number>();
  const changes = { values: none, messages: new Set(marked), faults: none };
  return diagram(run, { kept, changes });
}

/** The moment before the crashes. Their columns stay, so nothing moves when they appear. */
export function withoutCrashes(drawn: Diagram): Diagram {
  return {
    ...drawn,
    rows: drawn.rows.map((row) => ({ ...row, crash: undefined })),
    marks: drawn.marks.filter(({ kind }) => kind !== 'crash'),
  };
}

/**
 * A whole rollback in one diagram: the recovery line, every orphan, and a numbered arrow for each
 * stage after the first, which is the state before the rollback.
 */
export function cascadeDiagram(run: Run, stages: readonly RollbackStage[]): Diagram {
  const { spotOf } = grid(run);
  const placeOf = (row: number, kept: Prefix): LinePlace => {
    const [log, count] = [run.events[row]!, kept[row]!];
    const isRunning = count === log.length && log.at(-1)?.kind !== 'crash';
    return isRunning ? 'after' : (spotOf(row, count - 1) ?? 'before');
  };
  const rollbacks = stages.slice(1).flatMap(({ kept }, i): readonly RollbackArrow[] => {
    const before = stages[i]!.kept;
    const row = kept.findIndex((count, process) => count < before[process]!);
    return row < 0
      ? []
      : [{ step: i + 1, row, from: placeOf(row, before), to: placeOf(row, kept) }];
  });
  const orphans = stages.flatMap(({ orphan }) => orphan ?? []);
  return { ...cutDiagram(run, stages.at(-1)!.kept, orphans), rollbacks };
}
