import type { Diagram } from './diagram.js';
import type { Picture } from './picture.js';

/**
 * A picture step by step, as on slides. A strip shows each execution beside the one before (slides,
 * Indistinguishability); a rollback shows one domino after the other (slides, The Domino Effect);
 * a single run without rounds grows message by message.
 */
export function frames(picture: Picture): readonly Picture[] {
  const { cells } = picture;
  if (picture.links && cells.length > 1) return picture.links();
  const [first] = cells;
  if (first !== undefined && cells.length === 1)
    return grown(first.diagram).map((diagram) => {
      const name = first.name === picture.title ? undefined : first.name;
      return { ...picture, cells: [{ ...first, name, diagram }] };
    });
  const isRelated = cells.some((cell) => cell.relation !== undefined);
  if (!isRelated) return cells.map((cell) => ({ ...picture, cells: [cell] }));
  if (cells.length === 2) return [picture];
  return cells.slice(1).map((cell, i) => {
    const before = cells[i]!;
    const unmarked = { ...before, diagram: withoutChanges(before.diagram), relation: undefined };
    return { ...picture, cells: [unmarked, cell] };
  });
}

/** A run without rounds up to each of its columns in which something new is seen. */
function grown(diagram: Diagram): readonly Diagram[] {
  if (diagram.columns.some((column) => column.kind !== 'event')) return [diagram];
  const events = [...diagram.arrows.map(({ to }) => to), ...diagram.marks.map(({ at }) => at)];
  const columns = [...new Set(events.map(({ column }) => column))].sort((a, b) => a - b);
  return columns.length === 0 ? [diagram] : columns.map((column) => until(diagram, column));
}

/** What has happened up to a column: messages that have arrived by then, or that never will. */
function until(diagram: Diagram, last: number): Diagram {
  return {
    ...diagram,
    arrows: diagram.arrows.map((arrow) => ({ ...arrow, hidden: arrow.to.column > last })),
    marks: diagram.marks.map((mark) => ({ ...mark, hidden: mark.at.column > last })),
  };
}

/** What changed earlier would distract from what changes now. */
function withoutChanges(diagram: Diagram): Diagram {
  const unchanged = <T>(it: T) => ({ ...it, changed: false });
  return {
    ...diagram,
    rows: diagram.rows.map(unchanged),
    arrows: diagram.arrows.map(unchanged),
    marks: diagram.marks.map(unchanged),
  };
}
