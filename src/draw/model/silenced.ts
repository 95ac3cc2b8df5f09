import type { Diagram } from './diagram.js';

/*
 * The proof silences a process by dropping its messages one at a time. These functions reduce a
 * diagram to the messages of such processes.
 */

export const SILENCED_NOTE = 'only messages from processes being silenced are shown';

/** The processes that crash, or that send a message which is lost. */
export function silencedIn({ rows, arrows }: Diagram): readonly number[] {
  const lost = arrows.filter(({ fate }) => fate === 'lost').map(({ from }) => rows[from.row]!);
  return [...rows.filter(({ crash }) => crash), ...lost].map(({ process }) => process);
}

/** The diagram with only the messages that these processes send. */
export function sentBy(diagram: Diagram, senders: readonly number[]): Diagram {
  const { rows, arrows } = diagram;
  const shown = new Set(senders);
  return { ...diagram, arrows: arrows.filter(({ from }) => shown.has(rows[from.row]!.process)) };
}
