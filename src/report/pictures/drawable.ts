import type { DrawnGraph } from '../../draw/graph/drawn-graph.js';
import type { Ring } from '../../draw/layout/ring.js';
import type { ChainOutline } from '../../draw/model/outline.js';
import type { Picture } from '../../draw/model/picture.js';
import type { PhaseDiagram } from '../../draw/phases/phase-diagram.js';
import type { SlotTables } from '../../draw/slots/slot-tables.js';
import type { ConfigurationTree } from '../../draw/tree/configuration-tree.js';

/**
 * Everything that can be drawn. Each kind is recognised by a field: `cells` (space-time diagrams),
 * `parts` (a chain's lemmas), `windows` (the ring of a Byzantine proof), `tables` (replicated
 * logs), `levels` (a tree of valences), `component` (a similarity graph) or `lanes` (Paxos phases).
 */
export type Drawable =
  | Picture
  | ChainOutline
  | Ring
  | SlotTables
  | ConfigurationTree
  | DrawnGraph
  | PhaseDiagram;

/** Removes the sentences below a figure, for a document that has its own caption. */
export function withoutCaption(drawn: Drawable): Drawable {
  if ('cells' in drawn) return withoutRemarks(drawn);
  if ('lanes' in drawn) return { ...drawn, caption: undefined };
  if ('levels' in drawn || 'component' in drawn) return { ...drawn, caption: '' };
  if (!('windows' in drawn)) return drawn;
  return { ...drawn, windows: drawn.windows.map((window) => ({ ...window, note: '' })) };
}

export function withoutRemarks(picture: Picture): Picture {
  const { links } = picture;
  return {
    ...picture,
    caption: undefined,
    notes: [],
    links: links && (() => links().map(withoutRemarks)),
  };
}

/** Removes the name of a single diagram, which serves as the figure's title. */
export function withoutTitle(drawn: Drawable): Drawable {
  if (!('cells' in drawn) || drawn.cells.length > 1) return drawn;
  return { ...drawn, cells: drawn.cells.map((cell) => ({ ...cell, name: undefined })) };
}
