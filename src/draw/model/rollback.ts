import type { Prefix } from '../../events/causal.js';
import type { Run } from '../../events/run.js';
import { grid } from '../layout/grid.js';
import { describe } from './describe.js';
import { type Diagram, diagram, type LinePlace, type RollbackArrow } from './diagram.js';
import { type Picture, type PictureOptions, picture } from './picture.js';

/** One stage of a rollback. */
export interface RollbackStage {
  /** The events that each process keeps. */
  readonly kept: Prefix;
  /** The orphan message that causes this stage. */
  readonly orphan?: number | undefined;
  readonly name?: string | undefined;
}

/**
 * A picture of a rollback, stage by stage. Surviving events are highlighted, undone events are
 * dimmed, and the orphan is marked.
 */
export function rollback(
  run: Run,
  stages: readonly RollbackStage[],
  title: string,
  options: PictureOptions = {},
): Picture {
  const cells = stages.map((it) => ({
    diagram: stageDiagram(run, it, options),
    name: it.name,
    relation: undefined,
  }));
  return picture(title, `${title}. ${describe(run)}`, cells, undefined, options);
}

export function stageDiagram(
  run: Run,
  { kept, orphan }: RollbackStage,
  options?: PictureOptions,
): Diagram {
  return withOrphans(run, kept, [orphan], options);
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
  const orphans = stages.map(({ orphan }) => orphan);
  return { ...withOrphans(run, stages.at(-1)!.kept, orphans), rollbacks };
}

function withOrphans(
  run: Run,
  kept: Prefix,
  orphans: readonly (number | undefined)[],
  options?: PictureOptions,
): Diagram {
  const [none, messages] = [new Set<number>(), new Set(orphans.filter((it) => it !== undefined))];
  return diagram(run, { ...options, kept, changes: { values: none, messages, crashes: none } });
}
