import { deduplicated } from './deduplicate.js';
import { canHave, emptyShape, isLiteral, isSupplied, type Member, type Shape } from './shape.js';

/**
 * Everything that either surface promises. Where they disagree, the result keeps both promises and
 * marks them as disputed, so that `breakingChanges` still reports the one that is broken.
 */
export function merged(earlier: Shape, later: Shape): Shape {
  return deduplicated(merge(earlier, later, new Map()));
}

/** `results` holds the pairs that were merged before, which ends the recursion. */
function merge(a: Shape, b: Shape, results: Map<Shape, Map<Shape, Shape>>): Shape {
  const known = results.get(a)?.get(b);
  if (known) return known;
  const result = emptyShape();
  results.set(a, (results.get(a) ?? new Map()).set(b, result));
  for (const kind of [...a.kinds, ...b.kinds]) result.kinds.add(kind);
  for (const kind of disputedKinds(a, b)) result.disputed.add(kind);
  for (const [label, member] of new Map([...a.members, ...b.members])) {
    const before = a.members.get(label) ?? member;
    const shape = before === member ? member.shape : merge(before.shape, member.shape, results);
    result.members.set(label, { presence: presenceOf(label, [a, b]), shape });
  }
  return result;
}

function disputedKinds(a: Shape, b: Shape): string[] {
  const isAgreed = (kind: string): boolean =>
    [a, b].every((it) => it.kinds.has(kind) && !it.disputed.has(kind));
  return [...a.kinds, ...b.kinds].filter((kind) => !isLiteral(kind) && !isAgreed(kind));
}

function presenceOf(label: string, owners: readonly Shape[]): Member['presence'] {
  if (!isSupplied(label)) return 'required';
  const [first, second = first] = owners
    .filter((owner) => canHave(owner, label))
    .map((owner) => owner.members.get(label)?.presence ?? 'optional');
  return first === second ? first! : 'disputed';
}
