import type { LevelRow, ProofLevels } from '../../draw/levels/proof-levels.js';
import type { PictureOptions } from '../../draw/model/picture.js';
import { SILENCED_NOTE, sentBy } from '../../draw/model/silenced.js';

const UNDRAWN_NOTE = 'all other messages arrive, but are not drawn';

/**
 * Chooses the messages that the rows of a figure draw. A row draws those of the processes that it
 * silences. It also keeps the senders of every row above with which it shares an execution, because
 * a message that disappeared from one row to the next would seem to be lost.
 */
export function withShownMessages(
  rows: readonly LevelRow[],
  { highlight, messages }: PictureOptions,
): Pick<ProofLevels, 'rows' | 'messagesNote'> {
  // A highlighted view consists of messages from all processes.
  if (messages === 'all' || (messages === undefined && highlight !== undefined))
    return { rows, messagesNote: undefined };
  const drawnAbove = new Map<string, readonly number[]>();
  const reduced = rows.map((row): LevelRow => {
    const inherited = row.cells.flatMap((it) => drawnAbove.get(it.notation) ?? []);
    const senders = [...new Set([...inherited, ...row.cells.flatMap((it) => it.silenced ?? [])])];
    for (const { notation } of row.cells) drawnAbove.set(notation, senders);
    const cells = row.cells.map((it) => ({ ...it, diagram: sentBy(it.diagram, senders) }));
    return { ...row, cells };
  });
  return { rows: reduced, messagesNote: messages === 'silenced' ? SILENCED_NOTE : UNDRAWN_NOTE };
}
