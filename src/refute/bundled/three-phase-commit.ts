import type { Algorithm } from '../algorithm/algorithm.js';

/**
 * What a process knows of the outcome. `ready`: all have voted yes, and none has aborted. 0 and 1
 * are decisions, to abort and to commit.
 */
type Status = 'uncertain' | 'ready' | 0 | 1;

interface State {
  readonly process: number;
  readonly n: number;
  readonly vote: number;
  readonly status: Status;
}

const [COLLECT, PREPARE] = [0, 1];

/**
 * Atomic commit that does not block: before p0 commits, every process alive knows that it may. If
 * p0 crashes, p1 asks the others what they know and finishes its work, then p2, and so on: of f + 1
 * coordinators one is correct (Lynch, Distributed Algorithms, 7.3.3).
 */
export const threePhaseCommit: Algorithm<State, Status> = {
  name: 'three-phase commit',
  early: true,
  rounds: (_n, f) => 3 * (f + 1),
  init: (process, n, _f, vote) => ({ process, n, vote, status: 'uncertain' }),
  send({ process, vote, status }, round, to) {
    const { coordinator, step } = placeOf(round);
    if (step !== COLLECT) return process === coordinator ? status : undefined;
    if (to !== coordinator) return undefined;
    return coordinator === 0 && vote === 0 ? 0 : status;
  },
  receive(state, round, inbox) {
    const { coordinator, step } = placeOf(round);
    const heard = inbox.map(({ message }) => message);
    if (typeof state.status === 'number') return state;
    if (state.process !== coordinator) {
      const [told] = heard;
      return step === COLLECT || told === undefined ? state : { ...state, status: told };
    }
    if (step === PREPARE) return { ...state, status: 1 };
    if (step !== COLLECT) return state;
    return { ...state, status: coordinator === 0 ? outcome(state, heard) : resumed(state, heard) };
  },
  decide: ({ status }) => (typeof status === 'number' ? status : undefined),
};

/** Which coordinator is at work in a round, and at which of its three steps. */
function placeOf(round: number): { readonly coordinator: number; readonly step: number } {
  return { coordinator: Math.floor((round - 1) / 3), step: (round - 1) % 3 };
}

/** What the votes come to. */
function outcome({ n, vote }: State, heard: readonly Status[]): Status {
  return vote === 0 || heard.length < n - 1 || heard.includes(0) ? 0 : 'ready';
}

/** How a later coordinator goes on, by what those alive know. */
function resumed({ status }: State, heard: readonly Status[]): Status {
  const known = [status, ...heard];
  const decision = known.find((it) => typeof it === 'number');
  return decision ?? (known.includes('ready') ? 'ready' : 0);
}
