import type { Execution } from '../../../../kernel/model/execution.js';
import type { Model } from '../../../../kernel/model/model.js';
import { forgeriesIn } from '../../../../model/failures/adversary.js';
import { type Counterexample, involvedProcesses, type Problem } from '../../algorithm/property.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import {
  type TracedMessage,
  type TracedRound,
  type TracedStep,
  type TraceMarks,
  trace,
} from '../runtime/simulator/trace.js';
import { runRecordingSent } from '../runtime/simulator/watched.js';
import { hiddenInputs, nearestFix } from './cause.js';

/** Looks up a step in the trace of one execution. Round 0 has the initial states. */
type Steps = (round: number, process: number) => TracedStep | undefined;

/**
 * The trace of a counterexample's plain run, with marks on what led to the wrong decision.
 *
 * The marks are on the differences from other executions, as far as they have a path to the
 * decision. If the failures hide inputs, those are the executions without each such input, so that
 * every marked message depends on one. Otherwise they are the executions without the one failure
 * that breaks the property, and without all forgeries. If there is no such execution, the marks are
 * on the steps in which a process that the violation names changes its state.
 */
export function markedTrace(
  simulator: Simulator,
  problem: Problem,
  found: Counterexample,
): readonly TracedRound[] {
  const traceOf = (execution: Execution) => trace(simulator.plainRuns(), execution);
  const rounds = traceOf(found.execution);
  const actual = stepsIn(rounds);
  const { violation, decisions } = found;
  const named = involvedProcesses(violation);
  const lastRound = 'round' in violation ? violation.round : undefined;
  const ends = (named.length > 0 ? named : [...decisions.keys()]).map((process) => ({
    process,
    round: lastRound ?? decisions[process]?.round ?? simulator.model.rounds,
  }));
  const { sent = [] } = runRecordingSent(simulator, found.execution);
  const hidden = hiddenInputs(simulator, problem, found, sent);
  const fixes =
    hidden.length > 0
      ? []
      : [nearestFix(simulator, problem, found, sent), withoutForgeries(found.execution)];
  const markings = [
    ...fixes.flatMap((fix) => (fix ? [differences(actual, stepsIn(traceOf(fix)), ends)] : [])),
    ...hidden.map((other) => hiddenPath(actual, stepsIn(traceOf(other)), ends, simulator.model)),
  ];
  if (markings.length === 0) markings.push(stateChanges(actual, ends));
  return rounds.map(({ round, steps }) => ({
    round,
    steps: steps.map((step) => {
      const marks = mergeMarks(markings.flatMap((it) => it.get(`${round} ${step.process}`) ?? []));
      return marks ? { ...step, marks } : step;
    }),
  }));
}

function withoutForgeries(execution: Execution): Execution | undefined {
  const isForged = forgeriesIn(execution).some(({ peers }) => peers.length > 0);
  if (!isForged) return undefined;
  const omissions = forgeriesIn(execution).map((it) => ({ ...it, peers: [], forged: {} }));
  return { ...execution, omissions };
}

/** Undefined if nothing is marked. */
function mergeMarks(all: readonly TraceMarks[]): TraceMarks | undefined {
  const peers = (part: 'sends' | 'receives'): readonly number[] =>
    [...new Set(all.flatMap((it) => it[part]))].sort((p, q) => p - q);
  const [sends, receives] = [peers('sends'), peers('receives')];
  const [state, decides] = [all.some((it) => it.state), all.some((it) => it.decides)];
  const isMarked = sends.length > 0 || receives.length > 0 || state || decides;
  return isMarked ? { sends, receives, state, decides } : undefined;
}

/** A process and the round after which its decision or state is wrong. */
interface End {
  readonly process: number;
  readonly round: number;
}

/** Keyed by round and process. */
type Marks = Map<string, TraceMarks>;

const UNMARKED: TraceMarks = { sends: [], receives: [], state: false, decides: false };

/**
 * Marks where the counterexample (`actual`) differs from another execution (`fixed`). It goes back
 * from the decisions that differ, along the messages that differ.
 */
function differences(actual: Steps, fixed: Steps, allEnds: readonly End[]): Marks {
  const marks: Marks = new Map();
  const at = (round: number, p: number) => marks.get(`${round} ${p}`) ?? UNMARKED;
  const differs = ({ round, process }: End, part: 'state' | 'decides'): boolean =>
    actual(round, process)?.[part] !== fixed(round, process)?.[part];
  const changed = allEnds.filter((it) => differs(it, 'decides'));
  const ends = changed.length > 0 ? changed : allEnds;
  // The processes whose steps, in the current round and before, have a path to one of the ends.
  const relevant = new Set<number>();
  const markSend = (round: number, from: number, to: number): void => {
    const [a, b] = [actual, fixed].map((steps) => steps(round, from)?.sends ?? []);
    // Otherwise the message is lost on the way, and its sender is not to blame.
    if (!differingPeers(a!, b!).includes(to)) return;
    const sends = [...at(round, from).sends, to].sort((p, q) => p - q);
    marks.set(`${round} ${from}`, { ...at(round, from), sends });
    relevant.add(from);
  };
  const markStep = (round: number, process: number): void => {
    const step = actual(round, process);
    if (step?.state === undefined) return;
    const receives = differingPeers(step.receives, fixed(round, process)?.receives ?? []);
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

/**
 * Follows an input to the processes whose decision depends on it, and marks the lost messages that
 * would have brought it to the others, and their decisions. `changed` has another input.
 */
function hiddenPath(actual: Steps, changed: Steps, ends: readonly End[], { n }: Model): Marks {
  const marks = differences(actual, changed, ends);
  const add = (round: number, process: number, part: 'sends' | 'receives', peer: number): void => {
    const existing = marks.get(`${round} ${process}`) ?? UNMARKED;
    marks.set(`${round} ${process}`, { ...existing, [part]: [...existing[part], peer] });
  };
  const markEnd = (round: number, process: number): void => {
    const existing = marks.get(`${round} ${process}`) ?? UNMARKED;
    marks.set(`${round} ${process}`, { ...existing, state: true, decides: true });
  };
  // These processes decide the same with either input.
  const unaware = ends.filter(
    ({ round, process }) => actual(round, process)?.decides === changed(round, process)?.decides,
  );
  for (const { process: to, round: last } of unaware)
    for (let round = 1; round <= last; round++) {
      const heard = new Set(actual(round, to)?.receives.flatMap(({ peers }) => peers));
      for (let from = 0; from < n; from++) {
        const [a, b] = [actual, changed].map((steps) => steps(round, from)?.sends ?? []);
        const isSent = a!.some(({ peers }) => peers.includes(to));
        // Only a message that is sent, is lost and depends on the input gets a mark.
        if (heard.has(from) || !isSent || !differingPeers(a!, b!).includes(to)) continue;
        add(round, from, 'sends', to);
        add(round, to, 'receives', from);
        markEnd(last, to);
      }
    }
  return marks;
}

/** Marks each step up to an end that changes the process's state, its inbox, and the decision. */
function stateChanges(actual: Steps, ends: readonly End[]): Marks {
  const marks: Marks = new Map();
  for (const { process, round: last } of ends)
    for (let round = 0; round <= last; round++) {
      const step = actual(round, process);
      if (step?.state === undefined) break;
      const state = step.state !== actual(round - 1, process)?.state;
      const receives = state ? differingPeers(step.receives, []) : [];
      const decides = round === last && step.decides !== undefined;
      marks.set(`${round} ${process}`, { sends: [], receives, state, decides });
    }
  return marks;
}

/** The processes whose message differs between the two lists, or is in only one of them. */
function differingPeers(one: readonly TracedMessage[], other: readonly TracedMessage[]): number[] {
  const [a, b] = [one, other].map(
    (all) => new Map(all.flatMap(({ message, peers }) => peers.map((p) => [p, message] as const))),
  );
  const peers = [...new Set([...a!.keys(), ...b!.keys()])];
  return peers.filter((p) => a!.get(p) !== b!.get(p)).sort((p, q) => p - q);
}

function stepsIn(rounds: readonly TracedRound[]): Steps {
  const byProcess = rounds.map(({ steps }) => new Map(steps.map((it) => [it.process, it])));
  return (round, process) => byProcess[round]?.get(process);
}
