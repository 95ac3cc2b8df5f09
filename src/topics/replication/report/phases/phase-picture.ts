import { groupBy } from '../../../../support/collections/groups.js';
import { DEFAULT_NAMES, type Names, processName } from '../../../../support/text/names.js';
import type { Recording } from '../../protocol/run-recorder.js';
import type { SafetyViolation } from '../../protocol/violation.js';
import type {
  PhaseDiagram,
  PhaseMessage,
  PhaseStep,
  StepDetail,
} from '../figures/phase-diagram.js';
import { type Adoption, adoptionsIn, reportsOf } from './adoptions.js';
import { type MergedPhases, type MergedStep, mergePhases } from './merge-phases.js';
import { stepDetails } from './step-details.js';

/** What a figure says about a recording. */
export interface Account {
  readonly title: string;
  readonly caption?: string | undefined;
  /** The servers' names; default p0, p1 and so on. */
  readonly names?: Names | undefined;
  readonly violation?: SafetyViolation | undefined;
  /** Whether to omit the note on how correct servers behave, because these break a rule. */
  readonly isBroken?: boolean;
}

/** A diagram with one box per server and phase, and one arrow per phase and receiver. */
export function phasePicture(recording: Recording, account: Account): PhaseDiagram {
  const { title, caption, names = DEFAULT_NAMES, violation } = account;
  const merged = mergePhases(recording);
  const adoptions = adoptionsIn(merged);
  const adopted = groupBy(
    adoptions.flatMap(({ slot, from, to }) => [from, to].map((step) => ({ step, slot }))),
    ({ step }) => step,
  );
  const inOrder = merged.steps.toSorted((a, b) => a.column - b.column);
  const columns = new Map([...new Set(inOrder.map((it) => it.column))].map((it, i) => [it, i]));
  const ballots = [...new Set(inOrder.flatMap(({ ballot }) => ballot ?? []))];
  const reports = inOrder.flatMap(reportsOf);
  const slots = recording.acts.flatMap(({ event }) => ('slot' in event ? event.slot : []));
  const isSingle = slots.every((it) => it === 1) && reports.every(({ slot }) => slot === 1);
  const violated = violation?.kind === 'order' ? violation.executed : violation?.slot;
  const steps = merged.steps.map((step): PhaseStep => {
    const { kind = 'box', heading, phase } = LOOKS[step.kind];
    const focus = { adopted: new Set(adopted.get(step)?.map((it) => it.slot)), violated, isSingle };
    const hasBallot = step.ballot !== undefined && step.kind !== 'ignore';
    return {
      lane: step.server,
      column: columns.get(step.column)!,
      kind,
      heading: hasBallot ? `${heading} @${step.ballot}` : heading,
      details: step.kind === 'ignore' ? ignored(recording, step) : stepDetails(step, focus),
      ballot: hasBallot ? ballots.indexOf(step.ballot) : undefined,
      phase,
      violates: violation !== undefined && violates(step, violation),
    };
  });
  return {
    kind: 'phases',
    title,
    caption,
    lanes: recording.run.events.map((_, server) => processName(names, server)),
    ballots,
    steps,
    messages: messagesOf(recording, merged, adoptions),
  };
}

interface StepLook {
  readonly kind?: PhaseStep['kind'];
  readonly heading: string;
  readonly phase?: string;
}

const LOOKS: Readonly<Record<MergedStep['kind'], StepLook>> = {
  prepare: { heading: 'prepare', phase: 'Phase 1' },
  promise: { heading: 'promise', phase: 'Phase 1' },
  lead: { heading: 'leads', phase: 'Phase 1' },
  skip: { heading: 'skips phase 1' },
  accept: { heading: 'accept', phase: 'Phase 2' },
  accepted: { heading: 'accepted', phase: 'Phase 2' },
  chosen: { heading: 'chosen', phase: 'Learning' },
  learn: { heading: 'learns', phase: 'Learning' },
  ignore: { heading: 'ignores' },
  resend: { heading: 'resends' },
  arrival: { kind: 'arrival', heading: 'receives' },
  down: { kind: 'crash', heading: 'starts down' },
  crash: { kind: 'crash', heading: 'crashes' },
  recover: { kind: 'recovery', heading: 'recovers' },
};

function ignored({ topics }: Recording, { received, ballot }: MergedStep): readonly StepDetail[] {
  const kinds = new Set(received.map((message) => topics[message]!.kind));
  return [...kinds].map((kind) => ({ text: `${kind} @${ballot}` }));
}

function violates({ server, events }: MergedStep, violation: SafetyViolation): boolean {
  const servers = violation.kind === 'agreement' ? violation.servers : [violation.server];
  const [event, slot] =
    violation.kind === 'order' ? ['execute', violation.executed] : ['chosen', violation.slot];
  return (
    servers.includes(server) &&
    events.some((it) => it.event === event && 'slot' in it && it.slot === slot)
  );
}

function messagesOf(
  { run }: Recording,
  { steps, senders, undelivered }: MergedPhases,
  adoptions: readonly Adoption[],
): readonly PhaseMessage[] {
  const places = new Map(steps.map((it, i) => [it, i]));
  const marked = new Set(adoptions.map((it) => `${places.get(it.from)} ${places.get(it.to)}`));
  const senderOf = (message: number): number => places.get(senders.get(message)!)!;
  const arrows = new Map<string, PhaseMessage>();
  const reached = new Set<string>();
  for (const [to, { server, received }] of steps.entries())
    for (const from of received.map(senderOf)) {
      const key = `${from} ${to}`;
      arrows.set(key, { from, fate: 'received', to, isMarked: marked.has(key) });
      reached.add(`${from} p${server}`);
    }
  for (const [message, fate] of undelivered) {
    const [from, lane] = [senderOf(message), run.messages[message]!.to];
    const key = `${from} p${lane}`;
    if (!reached.has(key) && arrows.get(key)?.fate !== 'in transit')
      arrows.set(key, { from, fate, lane });
  }
  return [...arrows.values()];
}
