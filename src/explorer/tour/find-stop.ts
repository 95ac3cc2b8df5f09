import type { ProofLevel } from '../../proof/levels/level.js';
import type { TourStop } from './stop.js';

/** The level that a URL selects, and the index of its stop unless the tour does not go there. */
export function findPlace(
  tour: readonly TourStop[],
  wanted: string | number,
): { readonly level: ProofLevel; readonly stop: number | undefined } {
  const { numbered } = tour[0]!;
  const stop =
    numbered && typeof wanted === 'number' && wanted > 0
      ? (numbered[wanted - 1] ?? numbered.at(-1)!)
      : tour[findStop(tour, wanted)]!;
  return { level: stop.level, stop: tour.includes(stop) ? tour.indexOf(stop) : undefined };
}

/**
 * The index of the stop that a URL selects, by its name or its number (from 0). A number past the
 * end selects the last stop, and an unknown name the first.
 */
export function findStop(tour: readonly TourStop[], wanted: string | number): number {
  const name = typeof wanted === 'number' && tour[0]!.name ? formerNames(tour)[wanted] : wanted;
  if (name === undefined) return tour.length - 1;
  return typeof name === 'number' ? Math.min(name, tour.length - 1) : indexOf(tour, name);
}

/** The moves of the middle rounds share one stop. */
function indexOf(tour: readonly TourStop[], name: string): number {
  const names = tour.map((it) => it.name);
  const isMerged = !names.includes(name) && /^(lose|silence)-\d+$/.test(name);
  return Math.max(0, names.indexOf(isMerged ? 'middle' : name));
}

/** Earlier releases numbered the stops of the textbook chain, and had them in this order. */
function formerNames(tour: readonly TourStop[]): readonly string[] {
  const { rounds } = tour[0]!.level.chain.model;
  const down = Array.from({ length: rounds }, (_, i) => [`silence-${i + 1}`, `lose-${i + 1}`]);
  const up = [...(rounds > 1 ? [`lose-${rounds - 1}`] : []), 'input'];
  const end = tour.at(-1)!.kind === 'verdict' ? 'verdict' : 'contradiction';
  return ['goal', `lose-${rounds}`, 'input', ...down.flat().slice(0, -1), ...up, end];
}

/**
 * The stop from which Next continues if a URL opens this level, which is off the tour. That is
 * the move of the same kind, or else the nearest part of the same depth.
 */
export function nearestStop(tour: readonly TourStop[], level: ProofLevel): number {
  const { action, parent } = level;
  if (parent === undefined) return 0;
  if (tour[0]!.name && 'process' in action) {
    if (action.kind === 'input') return indexOf(tour, 'input');
    return indexOf(tour, `${'to' in action ? 'lose' : 'silence'}-${action.round}`);
  }
  const distances = tour.map(({ kind, level: own }, index) => ({
    index,
    depth: kind === 'part' ? Math.abs(own.path.length - level.path.length) : Infinity,
    links: Math.abs(Number(own.from - level.from)),
  }));
  return distances.sort((a, b) => a.depth - b.depth || a.links - b.links)[0]!.index;
}
