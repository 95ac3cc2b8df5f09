import type { Execution } from '../../../../../src/kernel/model/execution.js';
import type { AlgorithmFailures } from '../../../../../src/model/failures/adversary.js';
import type { Algorithm } from '../../../../../src/topics/algorithms/algorithm/algorithm.js';

export interface OracleModel {
  readonly n: number;
  readonly f: number;
  readonly rounds: number;
  readonly failures: AlgorithmFailures;
}

/** A running process. A crashed process is null. */
interface Running {
  readonly state: unknown;
  readonly decision: number | undefined;
  readonly isFaulty: boolean;
}

type Processes = readonly (Running | null)[];

interface Failures {
  readonly crashing: readonly number[];
  readonly faulty: readonly number[];
  readonly isLost: (from: number, to: number) => boolean;
}

/**
 * Valences straight from the definition, sharing no code with the search. It tries every set of
 * lost messages. The algorithm must not modify its states, which must be JSON.
 */
export class NaiveValences {
  readonly #known = new Map<string, { valence: number[]; bivalentUntil: number }>();

  constructor(
    readonly algorithm: Algorithm,
    readonly model: OracleModel,
  ) {}

  /** The valence after `round` rounds, and the last round after which it can be bivalent. */
  at({ inputs, crashes, omissions = [] }: Execution, round: number) {
    const { n, f } = this.model;
    let processes: Processes = inputs.map((input, p) =>
      this.#running(this.algorithm.init(p, n, f, input), 0, undefined, false),
    );
    for (let k = 1; k <= round; k++) {
      const crashing = crashes.filter((it) => it.round === k);
      const omitting = omissions.filter((it) => it.round === k);
      processes = this.#step(processes, k, {
        crashing: crashing.map((it) => it.process),
        faulty: omitting.filter((it) => it.kind !== 'network').map((it) => it.process),
        isLost: (from, to) =>
          crashing.some((it) => it.process === from && !it.reaches.includes(to)) ||
          omitting.some(({ kind, process, peers }) =>
            kind === 'receive'
              ? process === to && peers.includes(from)
              : process === from && peers.includes(to),
          ),
      });
    }
    return this.#future(processes, round);
  }

  #future(processes: Processes, round: number): { valence: number[]; bivalentUntil: number } {
    const key = JSON.stringify([round, processes]);
    const known = this.#known.get(key);
    if (known) return known;
    const isOver = round === this.model.rounds;
    const next = isOver
      ? []
      : Array.from(this.#failures(processes), (it) =>
          this.#future(this.#step(processes, round + 1, it), round + 1),
        );
    const values = isOver
      ? processes.flatMap((it) => (it?.isFaulty === false ? (it.decision ?? []) : []))
      : next.flatMap((it) => it.valence);
    const valence = [...new Set(values)].sort();
    const until = next.reduce((most, it) => Math.max(most, it.bivalentUntil), round);
    const found = { valence, bivalentUntil: valence.length > 1 ? until : -1 };
    this.#known.set(key, found);
    return found;
  }

  *#failures(processes: Processes): Generator<Failures> {
    const { f, failures } = this.model;
    const running = [...processes.keys()].filter((p) => processes[p]);
    const correct = running.filter((p) => !processes[p]!.isFaulty);
    const left = failures === 'message-loss' ? 0 : f - (processes.length - correct.length);
    for (const failing of subsets(correct, Math.min(left, failures === 'one-per-round' ? 1 : f))) {
      const faulty = running.filter((p) => failing.includes(p) || !correct.includes(p));
      for (const crashing of failures.endsWith('omission') ? subsets(faulty) : [faulty])
        for (const isLost of this.#losses(running, faulty, crashing))
          yield { crashing, faulty, isLost };
    }
  }

  #losses(running: number[], faulty: number[], crashing: number[]): Failures['isLost'][] {
    const { f, failures } = this.model;
    if (failures === 'clean-crash')
      return subsets(crashing).map((silent) => (from) => silent.includes(from));
    const mayLose = (from: number, to: number) =>
      failures === 'message-loss' ||
      crashing.includes(from) ||
      (/send|general/.test(failures) && faulty.includes(from)) ||
      (/receive|general/.test(failures) && faulty.includes(to));
    const links = running.flatMap((from) =>
      running
        .filter((to) => to !== from && !crashing.includes(to) && mayLose(from, to))
        .map((to) => 10 * from + to),
    );
    return subsets(links, failures === 'message-loss' ? f : links.length).map(
      (lost) => (from, to) => lost.includes(10 * from + to),
    );
  }

  #step(processes: Processes, round: number, { crashing, faulty, isLost }: Failures): Processes {
    return processes.map((own, to) => {
      if (own === null || crashing.includes(to)) return null;
      const inbox = processes.flatMap((sender, from) => {
        if (sender === null || from === to || isLost(from, to)) return [];
        const message = this.algorithm.send(sender.state, round, to);
        return message === undefined ? [] : [{ from, message }];
      });
      const state = this.algorithm.receive(own.state, round, inbox);
      return this.#running(state, round, own.decision, own.isFaulty || faulty.includes(to));
    });
  }

  #running(state: unknown, round: number, decided: number | undefined, isFaulty: boolean): Running {
    const isAsked = this.algorithm.early || round === this.model.rounds;
    const decision = decided ?? (isAsked ? this.algorithm.decide(state) : undefined);
    return { state, decision, isFaulty };
  }
}

function subsets(all: readonly number[], most = all.length): number[][] {
  const found: number[][] = [[]];
  for (const item of all)
    found.push(...found.filter((it) => it.length < most).map((it) => [...it, item]));
  return found;
}
