import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';
import { votesText } from '../texts.js';

/** The input of each process, or null if it is not known yet. */
type Votes = readonly (Value | null)[];

/** Buggy: waits for every input, so it never decides if a process crashes before sending. */
export const waitsForAll: Algorithm<Votes, Votes> = {
  name: 'waits for all',
  rounds: (_n, f) => f + 1,
  init: (p, n, _f, input) => new Array<Value | null>(n).fill(null).with(p, input),
  send: (votes) => votes,
  receive: (votes, _round, inbox) =>
    inbox.reduce((all, { message }) => all.map((vote, q) => vote ?? message[q] ?? null), votes),
  decide(votes) {
    if (votes.includes(null)) return undefined;
    return votes.includes(0) ? 0 : 1;
  },
};

setDisplay(waitsForAll, { state: votesText, message: votesText });
