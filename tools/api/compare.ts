import { canHave, isLiteral, isParameter, isSupplied, pathTo, type Shape } from './shape.js';

/** Whether a program receives the values of a type from the library, or builds them itself. */
type Use = 'receives' | 'builds';

/** The two shapes that one path leads to. */
interface Comparison {
  readonly path: string;
  readonly before: Shape;
  readonly after: Shape;
  readonly use: Use;
}

/**
 * The changes from `old` to `current` that can stop a program from compiling or running. A change
 * in a type that is reachable on several paths is reported on a shortest one.
 */
export function breakingChanges(old: Shape, current: Shape): string[] {
  const queue: Comparison[] = [{ path: '', before: old, after: current, use: 'receives' }];
  const seen = { receives: new Map<Shape, Set<Shape>>(), builds: new Map<Shape, Set<Shape>>() };
  const changes: string[] = [];
  for (const comparison of queue) {
    const { before, after, use } = comparison;
    const compared = seen[use].get(before) ?? new Set();
    if (compared.has(after) || after.kinds.has('any')) continue;
    seen[use].set(before, compared.add(after));
    changes.push(...kindChanges(comparison), ...memberChanges(comparison));
    queue.push(...comparisonsIn(comparison));
  }
  return [...new Set(changes)].sort();
}

function comparisonsIn({ path, before, after, use }: Comparison): Comparison[] {
  return [...before.members].flatMap(([label, { shape }]) => {
    const other = after.members.get(label)?.shape;
    if (!other) return [];
    // A program cannot build an instance of a class, so a new method breaks nothing.
    const uses: readonly Use[] = shape.kinds.has('instance') ? ['receives'] : usesOf(label, use);
    return uses.map((it) => ({ path: pathTo(label, path), before: shape, after: other, use: it }));
  });
}

/** How a program uses a member, given how it uses the owner. */
function usesOf(label: string, use: Use): readonly Use[] {
  if (label.startsWith('type ')) return ['receives', 'builds'];
  if (isParameter(label)) return [use === 'receives' ? 'builds' : 'receives'];
  return [use];
}

function kindChanges({ path, before, after, use }: Comparison): string[] {
  const agreed = new Set([...before.kinds].filter((kind) => !before.disputed.has(kind)));
  // No program depends on receiving undefined, or a value that it knows nothing about.
  const mayGo = (kind: string): boolean =>
    kind === 'literal' || (use === 'receives' && ['undefined', 'null', 'unknown'].includes(kind));
  const lost = [...before.kinds].filter((kind) => !mayGo(kind) && !allows(after.kinds, kind));
  // Unions of literals may grow.
  const gained = [...after.kinds].filter((kind) => !isLiteral(kind) && !allows(agreed, kind));
  return [
    ...lost.map((kind) => `${path} is no longer ${kind}`),
    ...(use === 'receives' ? gained.map((kind) => `${path} may now be ${kind}`) : []),
  ];
}

function allows(kinds: ReadonlySet<string>, kind: string): boolean {
  const wider = /^=\d+$/.test(kind) ? 'number' : 'string';
  const isWidened = (isLiteral(kind) || kind === 'literal') && kinds.has(wider);
  return isWidened || kinds.has(kind) || kinds.has('unknown') || kinds.has('any');
}

function memberChanges({ path: owner, before, after, use }: Comparison): string[] {
  if (after.kinds.has('unknown')) return [];
  const labels = [...new Set([...before.members.keys(), ...after.members.keys()])];
  const comparable = labels.filter((label) => canHave(before, label) && canHave(after, label));
  return comparable.flatMap((label) => {
    const path = pathTo(label, owner);
    const old = before.members.get(label)?.presence ?? 'optional';
    const current = after.members.get(label)?.presence;
    if (current === undefined) return [`${path} is gone`];
    if (!isSupplied(label) || old === current) return [];
    if (usesOf(label, use).includes('builds'))
      return current === 'required' ? [`${path} is now required`] : [];
    return current === 'optional' ? [`${path} may now be missing`] : [];
  });
}
