import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';
import { votesText } from '../texts.js';

/** The input of each process. */
type Votes = readonly Value[];

/** Buggy: the vote table is initialised with zeros, so a missing vote counts as 0. */
export const absentIsZero: Algorithm<Votes, Votes> = {
  name: 'absent is zero',
  rounds: (_n, f) => f + 1,
  init: (p, n, _f, input) => new Array<Value>(n).fill(0).with(p, input),
  send: (votes) => votes,
  receive: (votes, _round, inbox) =>
    inbox.reduce(
      (all, { message }) => all.map((vote, q): Value => (vote === 1 || message[q] === 1 ? 1 : 0)),
      votes,
    ),
  decide: (votes) => (votes.includes(0) ? 0 : 1),
};

setDisplay(absentIsZero, { state: votesText, message: votesText });
