import type { Diagram } from '../../../draw/model/diagram.js';
import { hides } from '../hidden-parts.js';
import { isWordless } from '../wordless.js';
import type { TableOptions } from './planned-row.js';

export const UNDRAWN_NOTE = 'undrawn messages between running processes arrive';
export const LONE_CROSS_NOTE = 'a cross without arrows means a crash before sending in that round';

/** Says how to read the messages that these cells leave out. */
export function undrawnNotes(
  diagrams: readonly Diagram[],
  options: TableOptions,
): readonly string[] {
  const sparse = diagrams.filter((it) => it.isSparse && it.columns.length > 0);
  if (sparse.length === 0 || hides(options, 'contents') || isWordless(options)) return [];
  if (options.lost === 'hide')
    return ['only some senders are drawn, and only their messages that arrive'];
  if (sparse.some(hasLoneCross)) return [UNDRAWN_NOTE, LONE_CROSS_NOTE];
  const [sender, other] = new Set(
    sparse.flatMap(({ arrows, rows }) => arrows.map((it) => rows[it.from.row]!.name)),
  );
  if (sender && diagrams.every((it) => it.hasOneSender && it.columns.length === 1))
    return [
      other
        ? 'each diagram shows the messages of one sender, and no others are lost'
        : `only ${sender}’s messages are drawn, and no others are lost`,
    ];
  const hasCrash = sparse.some(({ rows }) => rows.some((it) => it.crash));
  return [hasCrash ? UNDRAWN_NOTE : 'undrawn messages arrive'];
}

function hasLoneCross({ marks, arrows }: Diagram): boolean {
  return marks.some(
    ({ kind, at }) =>
      kind === 'crash' &&
      !arrows.some(({ from }) => from.row === at.row && from.column === at.column),
  );
}
