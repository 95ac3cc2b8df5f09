import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';
import { named, votesText } from '../texts.js';

/** The input of each process, or null if it is not known yet. */
type Votes = readonly (Value | null)[];

interface State {
  readonly own: Value;
  readonly votes: Votes;
}

/** Buggy: every process learns the same votes, but breaks a tie with its own input. */
export const ownTieBreak: Algorithm<State, Votes> = {
  name: 'majority, own value on a tie',
  rounds: (_n, f) => f + 1,
  init: (p, n, _f, input) => ({
    own: input,
    votes: new Array<Value | null>(n).fill(null).with(p, input),
  }),
  send: ({ votes }) => votes,
  receive: ({ own, votes }, _round, inbox) => ({
    own,
    votes: inbox.reduce(
      (all, { message }) => all.map((vote, q) => vote ?? message[q] ?? null),
      votes,
    ),
  }),
  decide({ own, votes }) {
    const margin = votes.reduce<number>(
      (sum, vote) => sum + (vote === 1 ? 1 : vote === 0 ? -1 : 0),
      0,
    );
    return margin === 0 ? own : margin > 0 ? 1 : 0;
  },
};

setDisplay(ownTieBreak, {
  state: ({ own, votes }) => named(`input ${own}, votes`, votesText(votes)),
  message: votesText,
});
