/**
 * What a program can depend on in a type. Shapes form a graph without type names, so renaming a
 * type that is not exported changes nothing. The root's members are the package's entry points.
 */
export interface Shape {
  /**
   * The alternatives of the type: a primitive, `callable`, `array`, `object`, `variant` (an object
   * with a discriminant), `instance` (of a class), another library's type such as `Map`, or
   * `literal` together with each value, written as `=value`.
   */
  readonly kinds: Set<string>;
  /** The kinds that only some of the merged releases had. */
  readonly disputed: Set<string>;
  /**
   * The labels are `name` or `type Name` for an export, `.name` for a field, `(1)` for a parameter,
   * `()` for the result, `[]` for an element, `<1>` for a type argument, and `{accepted}` for the
   * union member with that discriminant.
   */
  readonly members: Map<string, Member>;
}

export interface Member {
  /** A disputed member was required in some of the merged releases, but not in all. */
  readonly presence: 'required' | 'optional' | 'disputed';
  readonly shape: Shape;
}

export function emptyShape(): Shape {
  return { kinds: new Set(), disputed: new Set(), members: new Map() };
}

export function isLiteral(kind: string): boolean {
  return kind.startsWith('=');
}

/** Whether a shape has a kind that this member belongs to, so that its absence means something. */
export function canHave({ kinds }: Shape, label: string): boolean {
  if (label.startsWith('(')) return kinds.has('callable');
  return !label.startsWith('.') || ['object', 'instance', 'callable'].some((it) => kinds.has(it));
}

export function isParameter(label: string): boolean {
  return /^\(\d/.test(label);
}

/** Whether a program that builds a value or makes a call has to supply a required member. */
export function isSupplied(label: string): boolean {
  return label.startsWith('.') || isParameter(label);
}

/** The path of a member. The path of an entry point or an export is only its name. */
export function pathTo(label: string, owner: string): string {
  return /^[.([<{]/.test(label) ? owner + label : label.replace(/^type /, '');
}

/** Names each shape by the shortest path to it, such as `failureModelOf().consensus`. */
export function pathsIn(root: Shape): Map<Shape, string> {
  const paths = new Map([[root, 'package']]);
  const taken = new Set<string>();
  for (const [owner, ownerPath] of paths) {
    for (const [label, { shape }] of owner.members) {
      if (paths.has(shape)) continue;
      const short = pathTo(label, ownerPath);
      // A class is both a type and a value, and two entry points may export the same name.
      const path = taken.has(short) ? `${ownerPath}:${label}` : short;
      paths.set(shape, path);
      taken.add(path);
    }
  }
  return paths;
}
