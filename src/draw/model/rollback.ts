import type { Prefix } from '../../events/causal.js';
import type { Run } from '../../events/run.js';
import { describe } from './describe.js';
import { diagram } from './diagram.js';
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

export function stageDiagram(run: Run, { kept, orphan }: RollbackStage, options?: PictureOptions) {
  const [none, messages] = [new Set<number>(), new Set(orphan === undefined ? [] : [orphan])];
  return diagram(run, { ...options, kept, changes: { values: none, messages, crashes: none } });
}
