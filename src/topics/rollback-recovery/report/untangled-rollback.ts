import { axisKindOf } from '../../../draw/model/axis-kind.js';
import type { Arrow, Diagram, LinePlace } from '../../../draw/model/diagram.js';
import { columns } from '../../../model/events/causal.js';
import type { Event, Run } from '../../../model/events/run.js';
import { cascadeDiagram, type RollbackStage } from './rollback-diagram.js';

/**
 * Like `cascadeDiagram`, but if a message might cross the recovery line twice, the processes wait
 * for each other so that the line is vertical. That is possible because the cut is consistent
 * (Mattern's rubber band transformation). Rounds and times cannot be stretched.
 */
export function untangledCascade(run: Run, stages: readonly RollbackStage[]): Diagram {
  const usual = cascadeDiagram(run, stages);
  const canStretch = axisKindOf(usual) === 'causal';
  if (!canStretch || !mayBeTangled(usual)) return usual;
  const { kept } = stages.at(-1)!;
  const ends = columns(run).map((all, p) => all[kept[p]! - 1] ?? -1);
  const column = Math.max(...ends);
  const waits = ends.map((end) => column - end);
  const events = run.events.map((log, p) => {
    // The restored checkpoint stays next to the line, and the initial state stays first.
    const before = kept[p]! - Number(log[kept[p]! - 1]?.kind === 'checkpoint');
    const at = Math.max(before, Number(log[0]?.kind === 'init'));
    return log.toSpliced(at, 0, ...Array<Event>(waits[p]!).fill(WAIT));
  });
  const delayed = stages.map((it) => ({ ...it, kept: it.kept.map((n, p) => n + waits[p]!) }));
  const drawn = cascadeDiagram({ ...run, events }, delayed);
  const waiting = columns({ ...run, events }).map(
    (all, p) => new Set(all.filter((_, i) => events[p]![i] === WAIT)),
  );
  return {
    ...drawn,
    marks: drawn.marks.filter(({ at }) => !waiting[at.row]!.has(at.column)),
    cut: ends.map((_, row) => ({ row, column, side: 'middle' })),
  };
}

/** An event that takes a column, and is not drawn. */
const WAIT: Event = { kind: 'compute' };

/** How far the recovery line should be able to run vertically from a row, in rows. */
const CLEARANCE = 0.3;

function mayBeTangled({ cut, columns: all, arrows, marks }: Diagram): boolean {
  if (cut === undefined) return false;
  // Losses and decisions widen their columns, so the grid does not show where a message passes.
  const isUneven =
    arrows.some((it) => it.fate === 'lost') || marks.some((it) => it.kind === 'decide');
  return isUneven || arrows.some((it) => crossesTwice(it, cut, all.length));
}

function crossesTwice({ from, to }: Arrow, cut: readonly LinePlace[], width: number): boolean {
  if (from.row === to.row) return false;
  const sides = cut.flatMap((place, row) => {
    const last = place === 'before' ? -1 : place === 'after' ? width : place.column;
    return [row - CLEARANCE, row, row + CLEARANCE]
      .map((y) => (y - from.row) / (to.row - from.row))
      .filter((fraction) => fraction >= 0 && fraction <= 1)
      .map((fraction) =>
        Math.sign(from.column + fraction * (to.column - from.column) - last - 0.5),
      );
  });
  return sides.filter((it, i) => i > 0 && it !== sides[i - 1]).length > 1;
}
