import type { Diagram } from '../../../draw/model/diagram.js';
import { hides } from '../hidden-parts.js';
import { isWordless } from '../wordless.js';
import type { TableOptions } from './planned-row.js';

export const UNDRAWN_NOTE = 'undrawn messages between running processes arrive';

/** Says how to read the messages that these cells leave out. */
export function undrawnNotes(
  diagrams: readonly Diagram[],
  options: TableOptions,
): readonly string[] {
  const sparse = diagrams.filter((it) => it.isSparse && it.columns.length > 0);
  if (sparse.length === 0 || hides(options, 'contents') || isWordless(options)) return [];
  if (options.lost === 'hide')
    return ['only some senders are drawn, and only their messages that arrive'];
  const senders = singleSenders(diagrams, sparse);
  if (options.isQuestion) return questionNotes(senders, sparse);
  const [sender, other] = senders;
  if (sender)
    return [
      other
        ? 'each diagram shows the messages of one sender, and no others are lost'
        : `only ${sender}’s messages are drawn, and no others are lost`,
    ];
  return [sparse.some(hasCrash) ? UNDRAWN_NOTE : 'undrawn messages arrive'];
}

/** A student has no teacher at hand to explain the diagrams, so a question spells this out. */
function questionNotes(senders: readonly string[], sparse: readonly Diagram[]): readonly string[] {
  const [sender, other] = senders;
  if (sender) {
    const whose = other ? 'one sender’s' : `${sender}’s`;
    return [
      `each frame is an execution, and shows ${whose} messages; ` +
        'all other messages arrive, but are not drawn',
    ];
  }

  const others = sparse.some(hasCrash) ? 'messages between running processes' : 'messages';
  return [
    'each frame is an execution, and shows the messages that matter in its row; ' +
      `all other ${others} arrive, but are not drawn`,
  ];
}

/** The drawn senders, if each diagram has one round, at most one of them, and no other crash. */
function singleSenders(
  diagrams: readonly Diagram[],
  sparse: readonly Diagram[],
): readonly string[] {
  if (!diagrams.every((it) => it.hasOneSender && it.columns.length === 1)) return [];
  if (sparse.some(hasLoneCross)) return [];
  const names = sparse.flatMap(({ arrows, rows }) => arrows.map((it) => rows[it.from.row]!.name));
  return [...new Set(names)].flatMap((name) => name || []);
}

function hasCrash({ rows }: Diagram): boolean {
  return rows.some((it) => it.crash);
}

function hasLoneCross({ marks, arrows }: Diagram): boolean {
  return marks.some(
    ({ kind, at }) =>
      kind === 'crash' &&
      !arrows.some(({ from }) => from.row === at.row && from.column === at.column),
  );
}
