import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';
import { named } from '../texts.js';

/** `decision` is undefined until it is known. Values are votes: 1 is yes, 0 is no. */
interface State {
  readonly process: number;
  readonly n: number;
  readonly vote: Value;
  readonly decision: Value | undefined;
}

const OUTCOMES = new Map([
  [undefined, 'uncertain'],
  [0, 'abort'],
  [1, 'commit'],
]);

/**
 * Every process sends its vote to p0, which broadcasts the outcome. If p0 crashes in between, the
 * others wait forever, so two-phase commit is a blocking protocol.
 */
export const twoPhaseCommit: Algorithm<State, Value> = {
  name: 'two-phase commit',
  early: true,
  rounds: () => 2,
  init: (process, n, _f, vote) => ({ process, n, vote, decision: undefined }),
  send({ process, vote, decision }, round, to) {
    if (round === 1) return to === 0 ? vote : undefined;
    return process === 0 ? decision : undefined;
  },
  receive(state, round, inbox) {
    const heard = inbox.map(({ message }) => message);
    if (state.process !== 0) return round === 1 ? state : { ...state, decision: heard[0] };
    if (round === 2) return state;
    const isAll = heard.length === state.n - 1 && ![state.vote, ...heard].includes(0);
    return { ...state, decision: isAll ? 1 : 0 };
  },
  decide: ({ decision }) => decision,
};

setDisplay(twoPhaseCommit, {
  state: ({ vote, decision }) => named(`vote ${vote},`, OUTCOMES.get(decision)),
});
