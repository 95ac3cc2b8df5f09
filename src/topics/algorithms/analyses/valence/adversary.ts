import type { Prospect, RoundConfiguration, ValenceGraph } from './graph.js';

/**
 * The path that stays bivalent longest, from an initial configuration to the last bivalent one,
 * with the fewest failures in each round. Empty if no initial configuration is bivalent.
 */
export function longestBivalentPath(
  graph: ValenceGraph,
  initial: readonly Prospect[],
): readonly Prospect[] {
  const last = initial.reduce((max, it) => Math.max(max, it.bivalentUntil), 0);
  const staysBivalent = (it: Prospect) => it.bivalentUntil === last;
  const first = initial.find(staysBivalent);
  return first ? pathWhile(graph, first, staysBivalent) : [];
}

/** The path from `first` that takes the simplest successor that `holds`, while there is one. */
export function pathWhile(
  graph: ValenceGraph,
  first: Prospect,
  holds: (it: Prospect) => boolean,
): readonly Prospect[] {
  const path: Prospect[] = [];
  for (let at: Prospect | undefined = first; at; at = graph.successors(at).find(holds))
    path.push(at);
  return path;
}

/** Drops the fields that only the search needs. */
export function configurationOf({
  execution,
  round,
  valence,
}: RoundConfiguration): RoundConfiguration {
  return { execution, round, valence };
}
