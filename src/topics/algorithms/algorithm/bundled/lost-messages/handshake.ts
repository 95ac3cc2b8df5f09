import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';

interface State {
  readonly others: number;
  /** True if the general wants to attack and has not missed a confirmation so far. */
  readonly isReady: boolean;
}

/**
 * The two generals' handshake, where 1 means attack. In round 1 each general announces that it is
 * ready, and in each later round it acknowledges the previous round. It attacks if no message was
 * missing. However many rounds there are, the last message is never acknowledged.
 */
export const handshake: Algorithm<State, string> = {
  name: 'handshake',
  rounds: () => 3,
  init: (_p, n, _f, input) => ({ others: n - 1, isReady: input === 1 }),
  send({ isReady }, round) {
    if (!isReady) return undefined;
    return round === 1 ? 'ready' : 'confirmed';
  },
  receive: ({ others, isReady }, _round, inbox) => ({
    others,
    isReady: isReady && inbox.length === others,
  }),
  decide: ({ isReady }) => (isReady ? 1 : 0),
};

setDisplay(handshake, {
  state: ({ isReady }) => (isReady ? 'ready' : 'not ready'),
  message: (it) => (it === 'ready' || it === 'confirmed' ? it : undefined),
});
