import type { Diagram } from './diagram.js';

/** Clears the change marks, because earlier changes would distract from the current one. */
export function withoutChanges(diagram: Diagram): Diagram {
  const unchanged = <T>(it: T) => ({ ...it, changed: false });
  return {
    ...diagram,
    rows: diagram.rows.map((it) => ({ ...unchanged(it), omits: it.omits && unchanged(it.omits) })),
    arrows: diagram.arrows.map((it) => ({ ...unchanged(it), tells: false })),
    marks: diagram.marks.map(unchanged),
  };
}
