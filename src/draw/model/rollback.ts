import type { Prefix } from '../../events/causal.js';
import type { Run } from '../../events/run.js';
import { describe } from './describe.js';
import { diagram } from './diagram.js';
import { type Picture, type PictureOptions, picture } from './picture.js';

/** One stage of a rollback. */
export interface RollbackStage {
  /** The events that each process keeps. */
  readonly kept: Prefix;
  /** The message whose send was undone, which is the reason for this stage. */
  readonly orphan?: number | undefined;
  readonly name?: string | undefined;
}

/**
 * A rollback, stage by stage (slides, The Domino Effect). The events that are kept are lit, those
 * that are undone are muted, and the message that is the reason is marked.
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
