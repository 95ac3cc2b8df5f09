import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';
import { named } from '../texts.js';

/**
 * What a process knows about the outcome. `ready` means that every process has voted yes and none
 * has aborted. 0 is the decision to abort, and 1 is the decision to commit.
 */
type Status = 'uncertain' | 'ready' | 0 | 1;

interface State {
  readonly process: number;
  readonly n: number;
  readonly vote: number;
  readonly status: Status;
}

const STATUSES = new Map<unknown, string>([
  ['uncertain', 'uncertain'],
  ['ready', 'ready'],
  [0, 'abort'],
  [1, 'commit'],
]);

const [COLLECT, PREPARE] = [0, 1];

/**
 * Non-blocking atomic commit. Before p0 commits, every live process knows that it may do so. If p0
 * crashes, p1 collects the others' states and finishes the protocol, then p2, and so on. One of f +
 * 1 coordinators is correct (Lynch, Distributed Algorithms, 7.3.3).
 */
export const threePhaseCommit: Algorithm<State, Status> = {
  name: 'three-phase commit',
  early: true,
  rounds: (_n, f) => 3 * (f + 1),
  init: (process, n, _f, vote) => ({ process, n, vote, status: 'uncertain' }),
  send({ process, vote, status }, round, to) {
    const { coordinator, step } = phaseOf(round);
    if (step !== COLLECT) return process === coordinator ? status : undefined;
    if (to !== coordinator) return undefined;
    return coordinator === 0 && vote === 0 ? 0 : status;
  },
  receive(state, round, inbox) {
    const { coordinator, step } = phaseOf(round);
    const heard = inbox.map(({ message }) => message);
    if (typeof state.status === 'number') return state;
    if (state.process !== coordinator) {
      const [received] = heard;
      return step === COLLECT || received === undefined ? state : { ...state, status: received };
    }
    if (step === PREPARE) return { ...state, status: 1 };
    if (step !== COLLECT) return state;
    return {
      ...state,
      status: coordinator === 0 ? outcome(state, heard) : recoveryStatus(state, heard),
    };
  },
  decide: ({ status }) => (typeof status === 'number' ? status : undefined),
};

setDisplay(threePhaseCommit, {
  state: ({ vote, status }) => named(`vote ${vote},`, STATUSES.get(status)),
  message: (status) => STATUSES.get(status),
});

/** The coordinator of a round, and which of its three steps it is in. */
function phaseOf(round: number): { readonly coordinator: number; readonly step: number } {
  return { coordinator: Math.floor((round - 1) / 3), step: (round - 1) % 3 };
}

/** The outcome of the vote. */
function outcome({ n, vote }: State, heard: readonly Status[]): Status {
  return vote === 0 || heard.length < n - 1 || heard.includes(0) ? 0 : 'ready';
}

/** How a later coordinator proceeds, given the states of the live processes. */
function recoveryStatus({ status }: State, heard: readonly Status[]): Status {
  const known = [status, ...heard];
  const decision = known.find((it) => typeof it === 'number');
  return decision ?? (known.includes('ready') ? 'ready' : 0);
}
