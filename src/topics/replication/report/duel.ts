import type { Drawable } from '../../../draw/output/drawable.js';
import { render } from '../../../draw/output/render.js';
import { type Recording, recordActions } from '../protocol/run-recorder.js';
import type { Lasso } from '../search/duel.js';
import { actionLines, deliveredOnly } from './picture.js';

/*
 * The report of `replicate duel`, a livelock in which Paxos leaders pre-empt each other. A lasso is
 * a schedule that consists of a prefix and a loop that can repeat forever.
 */

/** Describes an infinite schedule: its prefix and loop, what it demonstrates, and a diagram. */
export function duelText(lasso: Lasso, picture: Drawable): string {
  const { cluster, start, prefix, loop, shift } = lasso;
  const lines = actionLines(cluster, start.servers, [...prefix, ...loop], 5);
  const [before, repeated] = [lines.slice(0, prefix.length), lines.slice(prefix.length)];
  return `This schedule runs the prefix once and then repeats the loop forever.
Every message is delivered and no server crashes, but no value is ever chosen.
Prefix:
${before.join('')}Loop (returns to the same state, with every ballot ${shift} higher):
${repeated.join('')}
By the FLP result, no deterministic algorithm solves consensus in an asynchronous system if
one process may crash. Paxos is always safe, so it cannot always be live. Random back-off and
leader leases make schedules like this one unlikely.

${render(picture, { format: 'text' })}`;
}

/** The prefix and one iteration of the loop. */
export function duelRun({ cluster, start, prefix, loop }: Lasso): Recording {
  return deliveredOnly(recordActions(cluster, start.servers, [...prefix, ...loop]));
}
