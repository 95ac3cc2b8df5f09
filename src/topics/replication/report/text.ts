import { count, plural } from '../../../support/text/count.js';
import { consecutiveRuns, list } from '../../../support/text/list.js';
import { type Names, processName } from '../../../support/text/names.js';
import type { Cluster } from '../protocol/cluster.js';
import { formatValue, shortValue } from '../protocol/command.js';
import type { Instance } from '../protocol/instance.js';
import type { PaxosMessage, Slots, Vote } from '../protocol/message.js';
import { messageLabel } from '../protocol/message-label.js';
import type { PaxosEvent, ProposalReason } from '../protocol/reaction.js';
import { BREAKABLE_RULES } from '../protocol/rule.js';
import { atSlot } from '../protocol/server.js';
import { type Action, serverOf, type Transition } from '../protocol/step.js';
import type { SafetyViolation } from '../protocol/violation.js';
import type { StoryEvent } from '../story/story.js';
import { showValue, type TraceValue, type WrittenEvent } from '../trace/event.js';
import { shortName, traceEventOf } from '../trace/trace-of.js';

/** Formats sorted slots as ranges, as in `1–10, 13 and 15`. */
export function ranges(slots: readonly number[]): string {
  return list(slotRanges(slots));
}

/** The ranges of consecutive slots among sorted slots, such as `1–10` and `13`. */
export function slotRanges(slots: readonly number[]): readonly string[] {
  return consecutiveRuns(slots).map((run) =>
    run.length === 1 ? `${run[0]}` : `${run[0]}–${run.at(-1)}`,
  );
}

/** Describes the slots that a phase-1 message covers. */
export function describeSlots({ listed, onward }: Slots): string {
  if (listed.length === 0) return `slots ${onward} and above`;
  return `${plural(listed.length, 'slot')} ${listed.join(', ')}, and ${onward} and above`;
}

/** Describes the votes in a promise, which covers only the slots that the leader asked about. */
export function votesText(votes: readonly Vote[]): string {
  if (votes.length === 0) return 'has accepted no values in the requested slots';
  const words = votes.map(
    ({ slot, ballot, value }) => `${shortValue(value)} for slot ${slot} (ballot ${ballot})`,
  );
  return `has accepted ${list(words)}`;
}

export function reasonText(why: ProposalReason): string {
  if (why.kind === 'reported') return `previously accepted in ballot ${why.ballot}`;
  return why.kind === 'gap' ? 'to fill the gap' : 'the next client command';
}

/** Describes a story event in one line. */
export function storyEventText(event: StoryEvent, names: Names): string {
  if (event.kind === 'action') return transitionText(event.action, event.transition, names);
  const { from, to } = event.message;
  return (
    `"${messageName(event.message)}" from ` +
    `${processName(names, from)} to ${processName(names, to)} is lost`
  );
}

/** A promise's report is left out, because the narrative gives it when the promise is made. */
function messageName(message: PaxosMessage): string {
  const isPhaseOne = message.kind === 'prepare' || message.kind === 'promise';
  return isPhaseOne ? `${message.kind} ${message.ballot}` : messageLabel(message);
}

/** Describes an action and its effects in one line. */
export function transitionText(action: Action, transition: Transition, names: Names): string {
  const { events, sent } = transition;
  const effects = events.filter((it) => !isImplied(it, events)).map(effectText);
  const reports = sent.flatMap((it) => (it.kind === 'promise' ? [votesText(it.votes)] : []));
  const cause = `${processName(names, serverOf(action))} ${actionText(action, names)}`;
  const effect = [...effects, ...reports];
  if (action.kind === 'crash' || action.kind === 'recover') return cause;
  if (effect.length > 0) return `${cause}: ${effect.join('; ')}`;
  if (action.kind !== 'deliver') return cause;
  return `${cause}: ${responsesText(action.message, transition) ?? 'no effect'}`;
}

/** Says how many responses a leader has, if this one counts towards a quorum that it waits for. */
function responsesText(message: PaxosMessage, { servers }: Transition): string | undefined {
  const leading = servers[message.to]?.leading;
  if (message.kind === 'promise' && leading?.phase === 1 && leading.by.includes(message.from)) {
    return `has ${leading.by.length} promises so far, including its own`;
  }
  if (message.kind === 'accepted' && leading?.phase === 2 && leading.ballot === message.ballot) {
    const proposal = atSlot(leading.proposals, message.slot);
    return proposal && `has ${proposal.by.length} acceptances so far, including its own`;
  }
  return undefined;
}

/** A leader always promises its own ballot and accepts its own proposals, so these are omitted. */
function isImplied(it: PaxosEvent, all: readonly PaxosEvent[]): boolean {
  if (it.kind === 'promise') return all.some(({ kind }) => kind === 'campaign');
  return (
    it.kind === 'accept' && all.some((other) => other.kind === 'propose' && other.slot === it.slot)
  );
}

/** Describes an action without naming its server. */
export function actionText(action: Action, names: Names): string {
  switch (action.kind) {
    case 'deliver':
      return (
        `receives "${messageName(action.message)}" ` +
        `from ${processName(names, action.message.from)}`
      );
    case 'campaign':
      return 'campaigns';
    case 'request':
      return `receives the request ${formatValue(action.command)}`;
    case 'resend':
      return 'resends unanswered messages and chosen values';
    case 'stop-waiting':
      return 'stops waiting for promises';
    case 'crash':
      return 'crashes';
    case 'recover':
      return 'recovers from stable storage';
  }
}

/** Describes an event as a trace would, adding details that only a simulation has. */
function effectText(it: PaxosEvent): string {
  if (it.kind === 'chosen')
    return it.ballot === undefined
      ? `learns slot ${it.slot}`
      : `has a quorum: ${shortValue(it.value)} is chosen for slot ${it.slot}`;
  const words = eventText(traceEventOf(it), shortName);
  if (it.kind === 'campaign') return `${words} for ${describeSlots(it.slots)}`;
  return it.kind === 'propose' ? `${words}, ${reasonText(it.why)}` : words;
}

export function violationText(violation: SafetyViolation, names: Names): string {
  switch (violation.kind) {
    case 'agreement': {
      const [[p, q], [a, b]] = [violation.servers, violation.values.map(shortValue)];
      return (
        `agreement: for slot ${violation.slot}, ${processName(names, p)} ` +
        `learns ${a} but ${processName(names, q)} learns ${b}`
      );
    }
    case 'validity':
      return (
        `validity: ${processName(names, violation.server)} ` +
        `learns ${shortValue(violation.value)} for slot ` +
        `${violation.slot}, which no client requested`
      );
    case 'order':
      return (
        `execution order: ${processName(names, violation.server)} ` +
        `executes slot ${violation.executed} ` +
        `before learning the value for slot ${violation.missing}`
      );
  }
}

/** A sentence that names the rule that the servers break, if any. */
export function brokenRuleText({ broken }: Cluster): string | undefined {
  return broken && `Broken rule: ${broken} (${BREAKABLE_RULES[broken]}).`;
}

/** Describes the properties of a safe state. */
export const SAFETY_WORDS =
  'servers agree on every slot, choose only client requests, and execute them in order';

/** Describes an instance's size and the network's possible behaviour. */
export function describeInstance({ cluster, ballots, crashes, commands }: Instance): string {
  const { servers, leaders, slots, fill } = cluster;
  const parts = [
    `${count(servers, 'server')} (${count(leaders, 'leader')}, ${count(commands, 'command')} each)`,
    count(slots, 'slot'),
    count(ballots, 'ballot'),
    crashes === 0 ? 'no crashes' : `up to ${count(crashes, 'restart')}`,
  ];
  const gaps = `Gaps are filled with ${fill === 'no-op' ? 'no-ops' : 'commands'}`;
  return `${list(parts)}.\n${gaps}. Messages may be delayed, lost, duplicated or reordered`;
}

/** Describes a trace event in a few words. */
export function traceEventText(event: WrittenEvent, names: Names): string {
  return (
    ('server' in event ? `${loggedName(event.server, names)} ` : '') + eventText(event, showValue)
  );
}

/** Describes a trace event without naming its server. */
function eventText(event: WrittenEvent, name: (value: TraceValue) => string): string {
  const slot = 'slot' in event ? ` slot ${event.slot}` : '';
  switch (event.event) {
    case 'prepare':
      return `begins ballot ${event.ballot}`;
    case 'promise':
      return `promises ballot ${event.ballot}`;
    case 'propose':
      return `proposes ${name(event.value)} for${slot}`;
    case 'accept':
      return `accepts ${event.value === undefined ? 'a proposal' : name(event.value)} for${slot}`;
    case 'chosen':
      return `learns that ${name(event.value)} is chosen for${slot}`;
    case 'execute':
      return `executes${slot}`;
    case 'crash':
      return 'crashes';
    case 'recover':
      return 'recovers';
    case 'install':
      return `installs a snapshot up to${slot}`;
    case 'snapshot':
      return `takes a snapshot up to${slot}`;
    case 'reconfigure':
      return `the acceptors change at${slot}`;
    case 'truncate':
      return `the trace is truncated through slot ${event.slot}`;
  }
}

/** A log's server keeps its name, unless that is one of the default names p0, p1 … */
export function loggedName(server: string, names: Names): string {
  return /^p(0|[1-9]\d{0,3})$/.test(server) ? processName(names, Number(server.slice(1))) : server;
}
