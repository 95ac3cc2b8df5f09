import { pathsIn, type Shape } from './shape.js';

/**
 * The same surface, in which shapes that no path can tell apart are one shape. Like the
 * minimisation of an automaton, it splits classes of shapes until their members agree.
 */
export function deduplicated(root: Shape): Shape {
  const shapes = [...pathsIn(root).keys()];
  let representatives = new Map(shapes.map((shape) => [shape, 0]));
  for (let isStable = false; !isStable; ) {
    const refined = refine(shapes, representatives);
    isStable = shapes.every((shape) => refined.get(shape) === representatives.get(shape));
    representatives = refined;
  }
  const copies = shapes.map((shape): Shape => ({ ...shape, members: new Map() }));
  for (const [i, { members }] of shapes.entries()) {
    for (const [label, { presence, shape }] of members)
      copies[i]!.members.set(label, { presence, shape: copies[representatives.get(shape)!]! });
  }
  return copies[0]!;
}

/** Maps each shape to the index of the first one with the same kinds and equivalent members. */
function refine(shapes: readonly Shape[], classes: ReadonlyMap<Shape, number>): Map<Shape, number> {
  const firstWith = new Map<string, number>();
  return new Map(
    shapes.map((shape, i) => {
      const members = [...shape.members].map(
        ([label, member]) => `${label} ${member.presence} ${classes.get(member.shape)}`,
      );
      const key = JSON.stringify(
        [shape.kinds, shape.disputed, members].map((it) => [...it].sort()),
      );
      if (!firstWith.has(key)) firstWith.set(key, i);
      return [shape, firstWith.get(key)!];
    }),
  );
}
