import type { Algorithm } from 'sameview';

/** A value, and the phase in which it was adopted; 0 for an input. */
interface Vote {
  readonly value: number;
  readonly phase: number;
}

interface State {
  readonly p: number;
  readonly n: number;
  readonly vote: Vote;
  /** What the coordinator is about to announce. */
  readonly pending?: Vote | undefined;
  readonly decision?: number | undefined;
}

/** Paxos in rounds. The coordinator must take the newest vote that it hears of. */
export const newest = lastVoting('LastVoting', (a, b) => b.phase - a.phase);
/** The export that sameview uses unless another is named. */
export const algorithm = newest;

/** A bug that lost messages expose, but a single crash does not. */
export const oldest = lastVoting('LastVoting with the oldest vote', (a, b) => a.phase - b.phase);

/** Two phases, led by p0 and p1. */
function lastVoting(name: string, order: (a: Vote, b: Vote) => number): Algorithm<State, Vote> {
  return {
    name,
    early: true,
    rounds: () => 8,
    init: (p, n, _f, value) => ({ p, n, vote: { value, phase: 0 } }),
    send,
    receive(state, round, inbox) {
      const { step, phase } = timeOf(round);
      const own = send(state, round, state.p);
      const votes = [...(own ? [own] : []), ...inbox.map(({ message }) => message)].sort(order);
      const next = { ...state, pending: undefined };
      if (step === 'propose') return { ...next, vote: votes[0] ?? state.vote };
      if (step === 'decide') return { ...next, decision: state.decision ?? votes[0]?.value };
      return 2 * votes.length > state.n
        ? { ...next, pending: { value: votes[0]!.value, phase } }
        : next;
    },
    decide: ({ decision }) => decision,
  };
}

function send({ vote, pending }: State, round: number, to: number): Vote | undefined {
  const { step, phase } = timeOf(round);
  if (step === 'propose' || step === 'decide') return pending;
  return to === phase - 1 && (step === 'collect' || vote.phase === phase) ? vote : undefined;
}

function timeOf(round: number) {
  const step = (['collect', 'propose', 'acknowledge', 'decide'] as const)[(round - 1) % 4];
  return { step, phase: Math.ceil(round / 4) };
}
