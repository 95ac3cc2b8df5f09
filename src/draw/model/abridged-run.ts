import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import { CausalPast } from '../../model/causal-past.js';
import type { Message } from '../../model/events/run.js';
import { unfold, unfoldOnly } from '../../model/events/unfold.js';
import { deliveryOf } from '../../model/message-delivery.js';
import { diagram, MAX_MESSAGES } from './diagram.js';
import type { DrawnRun, PictureOptions } from './picture.js';
import { silencedIn } from './silenced.js';

/**
 * Unfolds an execution for `single`, which draws the same picture as for the whole run. A crowded
 * diagram leaves out the messages that arrive as usual, so those are counted instead of built.
 */
export function abridgedRun(
  model: Model,
  execution: Execution,
  options: PictureOptions & Pick<DrawnRun, 'blank'>,
): Pick<DrawnRun, 'run' | 'unbuilt'> {
  const { n, rounds } = model;
  const packed = new PackedExecution(model);
  if (options.isComplete || n * (n - 1) * rounds <= MAX_MESSAGES || packed.load(execution)) {
    return { run: unfold(execution, rounds) };
  }

  // The messages that are affected by failures determine which rounds and senders are drawn.
  const delivery = deliveryOf(packed);
  const isAffected = ({ from, round = 0, lost, tampered }: Message): boolean =>
    lost || tampered !== undefined || !delivery.completes(from, round);
  const outline = diagram(unfoldOnly(execution, rounds, isAffected));
  const drawnRounds = new Set(outline.columns.flatMap((it) => ('round' in it ? it.round : [])));
  const senders = options.messages === 'silenced' ? new Set(silencedIn(outline)) : undefined;
  const isArrow = ({ from, to, round = 0 }: Message): boolean =>
    !options.blank &&
    drawnRounds.has(round) &&
    (senders?.has(from) ?? true) &&
    (options.lost !== 'hide' || delivery.completes(to, round));

  const { highlight } = options;
  const past = highlight === undefined ? undefined : new CausalPast(delivery, highlight);
  const carriesPast = past && pastCarriers(past);
  const unbuilt = { messages: 0, arrows: 0 };
  let arrows = 0;
  const run = unfoldOnly(execution, rounds, (message) => {
    if (isAffected(message) || carriesPast?.(message)) {
      return true;
    }
    if (isArrow(message)) {
      // One arrow beyond the maximum is enough to make the diagram crowded.
      if (arrows++ <= MAX_MESSAGES) {
        return true;
      }
      unbuilt.arrows++;
    }
    unbuilt.messages++;
    return false;
  });
  return { run, unbuilt };
}

/** Selects one message of each sender: a last one that belongs to the past. These span the past. */
function pastCarriers(past: CausalPast): (message: Message) => boolean {
  const wanted = new Map(past.delivery.processes.map((sender) => [sender, past.lastSend(sender)]));
  return ({ from, to, round = 0 }) =>
    wanted.get(from) === round && past.has(to, round) && wanted.delete(from);
}
