import type { Execution } from '../../kernel/model/execution.js';
import { type Counterexample, involved, type Problem } from '../algorithm/property.js';
import type { Simulator } from '../simulator/simulator.js';
import {
  type TracedMessage,
  type TracedRound,
  type TracedStep,
  type TraceMarks,
  trace,
} from '../simulator/trace.js';
import { runNotingSent } from '../simulator/watched.js';
import { nearestCure } from './cause.js';

type Steps = (round: number, process: number) => TracedStep | undefined;

/**
 * The trace of a counterexample's plain run, with marks on what led to the wrong decision.
 *
 * If undoing one failure makes the property hold, the marks are on the differences from that
 * execution that have a path to the decision. Otherwise they are on the steps in which a process
 * that the violation names changes its state.
 */
export function markedTrace(
  simulator: Simulator,
  problem: Problem,
  found: Counterexample,
): readonly TracedRound[] {
  const traceOf = (execution: Execution) => trace(simulator.plainRuns(), execution);
  const rounds = traceOf(found.execution);
  const { sent = [] } = runNotingSent(simulator, found.execution);
  const cure = nearestCure(simulator, problem, found, sent);
  const [own, cured] = [stepsIn(rounds), cure && stepsIn(traceOf(cure))];
  const { violation, decisions } = found;
  const named = involved(violation);
  const lastRound = 'round' in violation ? violation.round : undefined;
  const ends = (named.length > 0 ? named : [...decisions.keys()]).map((process) => ({
    process,
    round: lastRound ?? decisions[process]?.round ?? simulator.model.rounds,
  }));
  const marks = cured ? differences(own, cured, ends) : changes(own, ends);
  return rounds.map(({ round, steps }) => ({
    round,
    steps: steps.map((step) => {
      const its = marks.get(`${round} ${step.process}`);
      return its &&
        Object.values(its)
          .flat()
          .some((it) => it !== false)
        ? { ...step, marks: its }
        : step;
    }),
  }));
}

/** A process and the round after which its decision or state is wrong. */
interface End {
  readonly process: number;
  readonly round: number;
}

/** Keyed by round and process. */
type Marks = Map<string, TraceMarks>;

const UNMARKED: TraceMarks = { sends: [], receives: [], state: false, decides: false };

/** Goes back from the decisions that the cure changes, along the messages that it changes. */
function differences(own: Steps, cured: Steps, all: readonly End[]): Marks {
  const marks: Marks = new Map();
  const at = (round: number, p: number) => marks.get(`${round} ${p}`) ?? UNMARKED;
  const differs = ({ round, process }: End, part: 'state' | 'decides'): boolean =>
    own(round, process)?.[part] !== cured(round, process)?.[part];
  const changed = all.filter((it) => differs(it, 'decides'));
  const ends = changed.length > 0 ? changed : all;
  const relevant = new Set<number>();
  const markSend = (round: number, from: number, to: number): void => {
    const [a, b] = [own, cured].map((steps) => steps(round, from)?.sends ?? []);
    // Otherwise the message is lost on the way, and its sender is not to blame.
    if (!differingPeers(a!, b!).includes(to)) return;
    const sends = [...at(round, from).sends, to].sort((p, q) => p - q);
    marks.set(`${round} ${from}`, { ...at(round, from), sends });
    relevant.add(from);
  };
  const markStep = (round: number, process: number): void => {
    const step = own(round, process);
    if (step?.state === undefined) return;
    const receives = differingPeers(step.receives, cured(round, process)?.receives ?? []);
    const state = differs({ round, process }, 'state');
    const decides = changed.some((it) => it.process === process && it.round === round);
    marks.set(`${round} ${process}`, { ...at(round, process), receives, state, decides });
    for (const from of receives) markSend(round, from, process);
  };
  for (let round = Math.max(...ends.map((it) => it.round)); round >= 0; round--) {
    for (const end of ends.filter((it) => it.round === round)) relevant.add(end.process);
    for (const process of [...relevant]) markStep(round, process);
  }
  return marks;
}

function changes(own: Steps, ends: readonly End[]): Marks {
  const marks: Marks = new Map();
  for (const { process, round: last } of ends)
    for (let round = 0; round <= last; round++) {
      const step = own(round, process);
      if (step?.state === undefined) break;
      const state = step.state !== own(round - 1, process)?.state;
      const receives = state ? differingPeers(step.receives, []) : [];
      const decides = round === last && step.decides !== undefined;
      marks.set(`${round} ${process}`, { sends: [], receives, state, decides });
    }
  return marks;
}

function differingPeers(one: readonly TracedMessage[], other: readonly TracedMessage[]): number[] {
  const [a, b] = [one, other].map(
    (all) => new Map(all.flatMap(({ message, peers }) => peers.map((p) => [p, message] as const))),
  );
  const peers = [...new Set([...a!.keys(), ...b!.keys()])];
  return peers.filter((p) => a!.get(p) !== b!.get(p)).sort((p, q) => p - q);
}

function stepsIn(rounds: readonly TracedRound[]): Steps {
  return (round, process) => rounds[round]?.steps.find((it) => it.process === process);
}
