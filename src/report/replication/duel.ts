import type { Picture } from '../../draw/model/picture.js';
import type { Run } from '../../events/run.js';
import type { Lasso } from '../../replication/search/duel.js';
import { renderPicture } from '../pictures/render.js';
import { replayed, runPicture } from './picture.js';

/** An infinite schedule: the prefix, the loop, what it shows, and both as a picture. */
export function duelText(lasso: Lasso): string {
  const { cluster, start, prefix, loop, shift } = lasso;
  const lines = replayed(cluster, start.servers, [...prefix, ...loop]).lines(5);
  const [before, repeated] = [lines.slice(0, prefix.length), lines.slice(prefix.length)];
  return `An infinite schedule: the prefix once, then the loop for ever. Every message is delivered,
no server crashes, and nothing is ever chosen.
Prefix:
${before.join('')}Loop, after which all is as before, except that every ballot is ${shift} higher:
${repeated.join('')}
FLP: no deterministic algorithm solves consensus in an asynchronous system if one process may
crash. Paxos is always safe, so it cannot always be live: this schedule cannot be excluded. Random
back-off or leader leases make it unlikely.

${renderPicture(duelPicture(lasso), { format: 'text' })}`;
}

export function duelPicture(lasso: Lasso): Picture {
  return runPicture(duelRun(lasso), 'Leaders that pre-empt each other');
}

/** The prefix and one round of the loop. */
export function duelRun({ cluster, start, prefix, loop }: Lasso): Run {
  return replayed(cluster, start.servers, [...prefix, ...loop]).run;
}
