import type { Picture } from '../../draw/model/picture.js';
import type { Run } from '../../events/run.js';
import type { Lasso } from '../../replication/search/duel.js';
import { renderPicture } from '../pictures/render.js';
import { delivered, replayed, runPicture } from './picture.js';

/** Describes an infinite schedule: its prefix and loop, what it demonstrates, and a diagram. */
export function duelText(lasso: Lasso): string {
  const { cluster, start, prefix, loop, shift } = lasso;
  const lines = replayed(cluster, start.servers, [...prefix, ...loop]).lines(5);
  const [before, repeated] = [lines.slice(0, prefix.length), lines.slice(prefix.length)];
  return `This schedule runs the prefix once and then repeats the loop forever.
Every message is delivered and no server crashes, but no value is ever chosen.
Prefix:
${before.join('')}Loop (returns to the same state, with every ballot ${shift} higher):
${repeated.join('')}
By the FLP result, no deterministic algorithm solves consensus in an asynchronous system if
one process may crash. Paxos is always safe, so it cannot always be live. Random back-off and
leader leases make schedules like this one unlikely.

${renderPicture(duelPicture(lasso), { format: 'text' })}`;
}

export function duelPicture(lasso: Lasso): Picture {
  return runPicture(duelRun(lasso), 'Leaders that pre-empt each other');
}

/** The prefix and one iteration of the loop. */
export function duelRun({ cluster, start, prefix, loop }: Lasso): Run {
  return delivered(replayed(cluster, start.servers, [...prefix, ...loop]).run);
}
