import type { Execution } from '../../../../kernel/model/execution.js';
import { byzantineIn, forgeriesIn } from '../../../../model/failures/adversary.js';
import {
  crashRound,
  lossAt,
  type MessageSlot,
  withDelivered,
} from '../../../../model/failures/delivery.js';
import { faultyIn, isFault } from '../../../../model/failures/omissions.js';
import { valueText } from '../../algorithm/decided-value.js';
import { AlgorithmFaultError } from '../../algorithm/fault.js';
import type { Outcome } from '../../algorithm/outcome.js';
import { joinPhrases, type Phrase, phrase } from '../../algorithm/phrase.js';
import {
  type Counterexample,
  comparesWithInputs,
  counterexample,
  involvedProcesses,
  narrowedTo,
  type Problem,
} from '../../algorithm/property.js';
import { adversaryOf } from '../adversary/adversaries.js';
import type { Simulator } from '../runtime/simulator/simulator.js';

/** Maximum numbers of lost messages to try delivering, and to name in a sentence. */
const [MAX_TRIED, MAX_NAMED] = [24, 3];

/** What the algorithm does if one lost message is delivered instead. */
interface Experiment {
  readonly slot: MessageSlot;
  readonly outcome: Outcome;
}

/**
 * Explains a counterexample in sentences. Every "because" is verified by rerunning the algorithm
 * without the failure that it names.
 *
 * Without Byzantine processes, it gives the first of these explanations that applies:
 * 1. a lost message changes the decision of a process that the violation names;
 * 2. the property would hold if one lost message arrived;
 * 3. the property would hold without one crash;
 * 4. no single failure was found to matter, so the lost messages are only listed;
 * 5. no message is lost, so it names the faulty processes and the inputs that cannot arrive.
 * @param sent the messages that were sent, including lost ones, in round order
 */
export function causesOf(
  simulator: Simulator,
  problem: Problem,
  found: Counterexample,
  sent: readonly MessageSlot[],
): readonly Phrase[] {
  const { execution, violation } = found;
  const processes = involvedProcesses(violation);
  const hasByzantine = byzantineIn(execution).size > 0;
  const lost = lostIn(execution, sent);
  const experiments = experimentsWith(simulator, found, lost);
  const violated = narrowedTo(found, problem);
  const fixes = experiments.filter(({ outcome }) => holdsIn(outcome, violated));
  const relevant = fixes.length > 0 ? fixes : experiments;
  const isSigned = adversaryOf(simulator.model).forging?.isSigned ?? false;
  if (hasByzantine) return byzantineCauses(found, relevant, fixes[0], { isSigned });
  const causes = processes
    .map((p) => causeFor(p, found, sent, relevant))
    .filter((it) => it !== undefined);
  if (causes.length > 0) return causes;
  if (fixes[0])
    return [
      [
        phrase`The property fails because ${lossText(execution, [fixes[0].slot])}. `,
        'It would hold if that message arrived.',
      ],
    ];
  const byCrash = causesByCrash(simulator, violated, found, sent);
  if (byCrash.length > 0) return byCrash;
  if (lost.length > 0) return [phrase`In this execution, ${lossText(execution, lost)}.`];
  const faulty = [...faultyIn(execution)].map((process) => ({ process }));
  return [
    faulty.length === 0
      ? 'No process fails, and every message arrives.'
      : [
          'Every message sent to a running process arrives. ',
          phrase`Faulty processes: ${joinPhrases(faulty, ', ', ' and ')}.`,
        ],
    ...processes.flatMap((p) => unheardBy(p, found, sent)),
  ];
}

/**
 * An execution in which the violated property holds, and that differs from the counterexample in
 * one message or one crash. Undefined if none is found.
 */
export function nearestFix(
  simulator: Simulator,
  problem: Problem,
  found: Counterexample,
  sent: readonly MessageSlot[],
): Execution | undefined {
  const violated = narrowedTo(found, problem);
  const experiments = experimentsWith(simulator, found, lostIn(found.execution, sent));
  const fix =
    experiments.find(({ outcome }) => holdsIn(outcome, violated)) ??
    criticalCrash(simulator, violated, found.execution);
  return fix?.outcome.execution;
}

/**
 * The counterexample without each input value that its failures hide, if the property then holds. A
 * value is hidden if one named process decides it, and no message path brings it to another.
 */
export function hiddenInputs(
  simulator: Simulator,
  problem: Problem,
  found: Counterexample,
  sent: readonly MessageSlot[],
): readonly Execution[] {
  const { execution, violation } = found;
  if (byzantineIn(execution).size > 0) return [];
  const pairs = involvedProcesses(violation).flatMap((p) =>
    involvedProcesses(violation).map((q) => [p, q] as const),
  );
  const changed = pairs.flatMap(([p, q]) => {
    const [value, other] = [decided(found, p), decided(found, q)];
    if (value === other || typeof other !== 'number' || !execution.inputs.includes(other))
      return [];
    const origins = unheardOrigins(value, q, execution, sent).map(({ process }) => process);
    const inputs = execution.inputs.map((input, at) => (origins.includes(at) ? other : input));
    return origins.length > 0 ? [{ ...execution, inputs }] : [];
  });
  const violated = narrowedTo(found, problem);
  return changed.slice(0, MAX_TRIED).filter((other) => {
    const outcome = simulator.observe(other);
    return outcome.kind === 'ran' && holdsIn(outcome, violated);
  });
}

/** The messages to running processes that are lost, forged or withheld. */
function lostIn(execution: Execution, sent: readonly MessageSlot[]): readonly MessageSlot[] {
  return (byzantineIn(execution).size > 0 ? tamperedIn(execution) : sent).filter(
    (it) => it.round < crashRound(execution, it.to) && lossAt(execution, it),
  );
}

/** Delivers each lost message, starting with the latest to a process that the violation names. */
function experimentsWith(
  simulator: Simulator,
  { execution, violation }: Counterexample,
  lost: readonly MessageSlot[],
): readonly Experiment[] {
  const processes = involvedProcesses(violation);
  const isDirect = ({ to }: MessageSlot) => Number(processes.includes(to));
  return lost
    .toSorted((a, b) => isDirect(b) - isDirect(a) || b.round - a.round)
    .slice(0, MAX_TRIED)
    .flatMap((slot) => {
      const outcome = simulator.observe(withDelivered(execution, slot));
      return outcome.kind === 'ran' ? [{ slot, outcome }] : [];
    });
}

/** The first crash without which the property holds. */
function criticalCrash(
  simulator: Simulator,
  violated: Problem,
  execution: Execution,
): { readonly crash: Execution['crashes'][number]; readonly outcome: Outcome } | undefined {
  for (const [i, crash] of execution.crashes.slice(0, MAX_TRIED).entries()) {
    const outcome = simulator.observe({ ...execution, crashes: execution.crashes.toSpliced(i, 1) });
    if (outcome.kind === 'ran' && holdsIn(outcome, violated)) return { crash, outcome };
  }
  return undefined;
}

/** The messages that are forged or withheld. A withheld message is not among those sent. */
function tamperedIn(execution: Execution): readonly MessageSlot[] {
  return forgeriesIn(execution).flatMap(({ process: from, round, peers }) =>
    peers.map((to) => ({ from, to, round })),
  );
}

/**
 * A forged message can carry any value, so these causes never argue with message paths. They also
 * quote no messages, which the report lists separately.
 */
function byzantineCauses(
  found: Counterexample,
  experiments: readonly Experiment[],
  fix: Experiment | undefined,
  { isSigned }: { readonly isSigned: boolean },
): readonly Phrase[] {
  // With signatures, "forged" would suggest a false signature.
  const tamperVerb = isSigned ? 'deviated from the algorithm in' : 'forged';
  const deviation = ({ slot: { from, to, round } }: Experiment): Phrase => {
    const forgery = forgeriesIn(found.execution).find(
      (it) => it.process === from && it.round === round,
    );
    const verb = forgery?.forged?.[to] === undefined ? 'withheld' : tamperVerb;
    return phrase`${{ process: from }} ${verb} its round-${round} message to ${{ process: to }}`;
  };
  const causes = involvedProcesses(found.violation).flatMap((p) => {
    const changing = experiments.find(({ outcome }) => decided(outcome, p) !== decided(found, p));
    if (changing === undefined) return [];
    const [value, instead] = [decided(found, p), decided(changing.outcome, p)];
    const cause = phrase`${{ process: p }} decides ${{ value }} because ${deviation(changing)}.`;
    return [phrase`${cause} Otherwise ${{ process: p }} would decide ${{ value: instead }}.`];
  });
  if (causes.length > 0) return causes;
  if (fix) return [phrase`The property fails because ${deviation(fix)}. Otherwise it would hold.`];
  if (tamperedIn(found.execution).length > 0) return [];
  const ignored = comparesWithInputs(found.violation.property) ? 'input' : 'decision';
  return [`No message is forged or withheld, but a Byzantine process's ${ignored} does not count.`];
}

/** A crash can also matter because of the messages that it suppresses in later rounds. */
function causesByCrash(
  simulator: Simulator,
  violated: Problem,
  found: Counterexample,
  sent: readonly MessageSlot[],
): readonly Phrase[] {
  const { execution, violation } = found;
  const fix = criticalCrash(simulator, violated, execution);
  if (fix === undefined) return [];
  const { outcome } = fix;
  const { process, round } = fix.crash;
  const crashed = phrase`${{ process }} crashed in round ${round} and sent nothing afterwards`;
  const changed = involvedProcesses(violation).filter(
    (p) => decided(outcome, p) !== decided(found, p),
  );
  if (changed.length === 0)
    return [phrase`The property fails because ${crashed}. It would hold without that crash.`];
  return changed.map((p) => {
    const instead = decided(outcome, p);
    const [origin] = unheardOrigins(instead, p, execution, sent);
    const name = { value: instead };
    const cause = origin
      ? phrase`${{ process: origin.process }}'s ${name} never reached it: ${crashed}`
      : phrase`${crashed}. Without that crash it would decide ${name}`;
    return phrase`${{ process: p }} decides ${{ value: decided(found, p) }} because ${cause}.`;
  });
}

function holdsIn(outcome: Outcome, problem: Problem): boolean {
  try {
    return counterexample(outcome, problem) === undefined;
  } catch (error) {
    // The counterexample remains valid even if a property misbehaves in another execution.
    if (error instanceof AlgorithmFaultError) return false;
    throw error;
  }
}

/**
 * Explains `p`'s decision by a lost message that would change it, if there is one. If the other
 * decision is an input that never reached `p`, and that message could have carried it, the sentence
 * also says whose input it is.
 */
function causeFor(
  p: number,
  found: Outcome,
  sent: readonly MessageSlot[],
  experiments: readonly Experiment[],
): Phrase | undefined {
  const { execution } = found;
  const changing = experiments.filter(({ outcome }) => decided(outcome, p) !== decided(found, p));
  if (changing[0] === undefined) return undefined;
  const { slot, outcome } = changing[0];
  const instead = decided(outcome, p);
  const prefix = phrase`${{ process: p }} decides ${{ value: decided(found, p) }} because`;
  const origins = unheardOrigins(instead, p, execution, sent);
  const carries = ({ reachedIn }: InputOrigin, it: MessageSlot) => reachedIn[it.from]! < it.round;
  const origin = origins.find((it) => carries(it, slot));
  if (origin === undefined)
    return [
      phrase`${prefix} ${lossText(execution, [slot])}. `,
      phrase`With that message it would decide ${{ value: instead }}.`,
    ];
  const slots = changing
    .map((it) => it.slot)
    .filter((it) => it.to === slot.to && carries(origin, it));
  const losses = lossText(execution, slots);
  const input = phrase`${{ process: origin.process }}'s ${{ value: instead }}`;
  return phrase`${prefix} ${input} never reached it: ${losses}.`;
}

/** Names the values that others decide but that no message path could have brought to `p`. */
function unheardBy(
  p: number,
  found: Counterexample,
  sent: readonly MessageSlot[],
): readonly Phrase[] {
  return involvedProcesses(found.violation).flatMap((q) => {
    const value = decided(found, q);
    const [origin] = q === p ? [] : unheardOrigins(value, p, found.execution, sent);
    if (origin === undefined) return [];
    const input = phrase`${{ process: origin.process }}'s ${{ value }}`;
    return [phrase`${input} cannot reach ${{ process: p }} in time.`];
  });
}

/** How far the input of `process` can have spread. */
interface InputOrigin {
  readonly process: number;
  /** For each process, the first round in which a message path reaches it, or infinity. */
  readonly reachedIn: readonly number[];
}

/** The processes with input `value`, provided that none has a message path to `receiver`. */
function unheardOrigins(
  value: number | string,
  receiver: number,
  execution: Execution,
  sent: readonly MessageSlot[],
): readonly InputOrigin[] {
  const arriving = sent.filter((it) => !lossAt(execution, it));
  const origins = execution.inputs.flatMap((input, process) => {
    if (input !== value) return [];
    const reachedIn = execution.inputs.map((_, p) =>
      p === process ? 0 : Number.POSITIVE_INFINITY,
    );
    for (const { from, to, round } of arriving)
      if (reachedIn[from]! < round) reachedIn[to] = Math.min(reachedIn[to]!, round);
    return [{ process, reachedIn }];
  });
  return origins.some(({ reachedIn }) => Number.isFinite(reachedIn[receiver])) ? [] : origins;
}

/** `p`'s decision. Anything but a number becomes text, so that `===` compares it by content. */
function decided({ decisions }: Outcome, p: number): number | string {
  const value = decisions[p]?.value;
  return Number.isFinite(value) ? value! : valueText(value);
}

function lossText(execution: Execution, slots: readonly MessageSlot[]): Phrase {
  const clauses = slots
    .toSorted((a, b) => a.round - b.round)
    .map((slot) => {
      const [from, to, round] = [{ process: slot.from }, { process: slot.to }, slot.round];
      const kind = lossAt(execution, slot);
      if (kind === 'crash')
        return phrase`${from} crashed in round ${round} before sending to ${to}`;
      if (!isFault(kind)) return phrase`${from}'s round-${round} message to ${to} was lost`;
      return kind === 'send'
        ? phrase`${from} omitted to send to ${to} in round ${round}`
        : phrase`${to} omitted to receive from ${from} in round ${round}`;
    });
  const rest = clauses.length - MAX_NAMED;
  return joinPhrases(
    rest > 1 ? [...clauses.slice(0, MAX_NAMED), `${rest} more messages were lost`] : clauses,
    ', ',
    ' and ',
  );
}
