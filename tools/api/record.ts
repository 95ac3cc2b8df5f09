import { emptyShape, type Member, pathsIn, pathTo, type Shape } from './shape.js';

/*
 * The text of test/compat/declarations.txt. Each line has a shape's path, its kinds and its
 * members, separated by tabs:
 *
 *   Crash   object   .process: number   .reaches: @   .model?: @Model
 *
 * `@Model` refers to the line with that path, and `@` to the member's own path, `Crash.reaches`.
 * Types with the same shape share a line, even if they are unrelated.
 * `?` marks an optional member, and `!` a member or a kind on which the releases disagree.
 */

const MARKS: Readonly<Record<Member['presence'], string>> = {
  required: '',
  optional: '?',
  disputed: '!',
};

const PRESENCES = Object.keys(MARKS) as Member['presence'][];

/** A shape with more kinds has its own line, even if it has no members. */
const MAX_INLINE_KINDS = 3;

export function formatRecord(root: Shape): string {
  const paths = pathsIn(root);
  const lines = [...paths].flatMap(([owner, path]) => {
    if (isInline(owner)) return [];
    const members = [...owner.members].map(([label, { presence, shape }]) => {
      const target = paths.get(shape)!;
      const reference = target === pathTo(label, path) ? '@' : `@${target}`;
      return `${label}${MARKS[presence]}: ${isInline(shape) ? formatKinds(shape) : reference}`;
    });
    return [`${[path, formatKinds(owner), ...members].join('\t')}\n`];
  });
  return lines.sort().join('');
}

export function parseRecord(text: string): Shape {
  const rows = text.split('\n').map((line) => line.split('\t'));
  const shapes = new Map(rows.map(([path, kinds = '']) => [path, parseKinds(kinds)]));
  for (const [path, , ...members] of rows) {
    for (const member of members) {
      const [, label, mark, value] = /^(.+?)([?!]?): (.*)$/.exec(member)!;
      const target = value === '@' ? pathTo(label!, path!) : value!.slice(1);
      shapes.get(path)!.members.set(label!, {
        presence: PRESENCES.find((it) => MARKS[it] === mark)!,
        shape: value!.startsWith('@') ? shapes.get(target)! : parseKinds(value!),
      });
    }
  }
  return shapes.get('package')!;
}

function isInline({ kinds, members }: Shape): boolean {
  return members.size === 0 && kinds.size <= MAX_INLINE_KINDS;
}

function formatKinds({ kinds, disputed }: Shape): string {
  const words = [...kinds].map((kind) => (disputed.has(kind) ? `${kind}!` : kind));
  return words.sort().join(' ') || 'never';
}

function parseKinds(text: string): Shape {
  const shape = emptyShape();
  for (const word of text === 'never' ? [] : text.split(' ')) {
    const kind = word.replace(/!$/, '');
    shape.kinds.add(kind);
    if (kind !== word) shape.disputed.add(kind);
  }
  return shape;
}
