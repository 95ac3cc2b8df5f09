import { sortedDistinct } from '../../../support/collections/numbers.js';
import { plural } from '../../../support/text/count.js';
import { list } from '../../../support/text/list.js';
import { type Names, processName } from '../../../support/text/names.js';
import { hasExecuted, shortValue } from '../protocol/command.js';
import type { PaxosEvent, ProposalReason } from '../protocol/reaction.js';
import { atSlot, type Server } from '../protocol/server.js';
import type { SafetyViolation } from '../protocol/violation.js';
import type { Story, StoryOutcome } from '../story/story.js';
import type { Learned, SlotHistory, SlotState, SlotStep } from './figures/slot-history.js';
import { PAXOS_WORDS } from './slot-grid.js';
import { stepTexts } from './story-steps.js';
import { describeSlots, ranges, violationText } from './text.js';
import { type UsedPromises, usedPromises } from './used-promises.js';

/*
 * How the servers' logs change during a story, for the tables of `slot-grid.ts`. A story is a
 * scripted Multi-Paxos scenario.
 */

/** The slots of a story after each of its events. */
export function slotsByEvent(
  story: Story,
  { events, violation }: StoryOutcome,
  names: Names,
): SlotHistory {
  const texts = stepTexts(story, events, names);
  const skipsPhaseOne = story.cluster.broken === 'skip-phase-1';
  const steps = events.map((event, i): SlotStep => {
    const words = texts[i]!;
    if (event.kind === 'loss') return { words };
    const { servers, events: done } = event.transition;
    return {
      words,
      learned: done.flatMap((it) => learnedIn(it, servers[it.server]!)),
      standings: servers.map(statusText),
      asked: skipsPhaseOne ? undefined : done.find((it) => it.kind === 'campaign')?.slots,
    };
  });
  return storyHistory(story, steps, violation, names);
}

/** A story's initial state followed by these steps. The last step shows the violation, if any. */
export function storyHistory(
  { title, start }: Pick<Story, 'title' | 'start'>,
  later: readonly SlotStep[],
  violation: SafetyViolation | undefined,
  names: Names,
): SlotHistory {
  const learned = start.flatMap(knownTo);
  const steps = [{ words: 'Before', learned, standings: start.map(statusText) }, ...later];
  if (violation) {
    const last = steps.pop()!;
    const words = `${last.words}. This violates ${violationText(violation, names)}`;
    steps.push({ ...last, words, broken: cellsOf(violation) });
  }
  const servers = start.map(({ id }) => processName(names, id));
  return { title: storyName({ title }), names: servers, words: PAXOS_WORDS, steps };
}

export function storyName({ title }: Pick<Story, 'title'>): string {
  return title ?? 'State machine replication';
}

/** A server's initial cells. Slot 1 is always included, even if nothing is known about it. */
function knownTo(server: Server): readonly Learned[] {
  const slots = new Set([{ slot: 1 }, ...server.chosen, ...server.votes].map(({ slot }) => slot));
  return [...slots].map((slot) => ({ server: server.id, slot, state: slotState(server, slot) }));
}

function cellsOf(it: SafetyViolation): SlotStep['broken'] {
  if (it.kind === 'agreement') return it.servers.map((server) => ({ server, slot: it.slot }));
  return [{ server: it.server, slot: it.kind === 'order' ? it.executed : it.slot }];
}

/** A server campaigns during phase 1, and leads only once it has begun phase 2. */
export function statusText({ isUp, promised, leading }: Server): string {
  const promise = `promised ${promised || 'nothing'}`;
  if (!isUp) return `down, ${promise}`;
  if (leading === undefined) return promise;
  return leading.phase === 1 ? `campaigns, ballot ${leading.ballot}` : leaderText(leading.ballot);
}

function leaderText(ballot: number): string {
  return `leads ballot ${ballot}`;
}

/** Once a server has learned the chosen value, its own vote is no longer shown. */
export function slotState({ chosen, votes, machine }: Server, slot: number): SlotState {
  const known = atSlot(chosen, slot);
  if (known !== undefined) {
    const kind = hasExecuted(machine, slot) ? 'executed' : 'chosen';
    return { kind, value: shortValue(known.value) };
  }
  const vote = atSlot(votes, slot);
  if (vote === undefined) return { kind: 'unknown' };
  return { kind: 'accepted', value: shortValue(vote.value), ballot: String(vote.ballot) };
}

/** The changes that an event makes to its server's slots. `after` is the server's new state. */
function learnedIn(event: PaxosEvent, after: Server): readonly Learned[] {
  if (!('slot' in event) || event.kind === 'propose') return [];
  const { server, slot, value } = event;
  if (event.kind === 'accept') {
    const state = slotState(after, slot);
    return state.kind === 'accepted' ? [{ server, slot, state }] : [];
  }
  const kind = event.kind === 'chosen' ? 'chosen' : 'executed';
  return [{ server, slot, state: { kind, value: shortValue(value) } }];
}

/**
 * A story's slots, grouped into these stages: phase 1, phase 2 for reported values, no-ops, new
 * commands, and execution. A leader works on all its slots at once. Slots are independent, so their
 * events can be sorted into these stages, but never across another ballot, a crash or a recovery.
 */
export function slotsByStage(story: Story, found: StoryOutcome, names: Names): SlotHistory {
  const standings = story.start.map(statusText);
  const stages = segmentsOf(found)
    .flatMap((segment) => STAGES.map((stage) => segment.filter((it) => it.stage === stage)))
    .filter((stage) => stage.length > 0);
  const used = usedPromises(story, found);
  const skipsPhaseOne = story.cluster.broken === 'skip-phase-1';
  const unused = new Set<string>();
  const steps = stages.map((stage): SlotStep => {
    for (const { event, after } of stage.filter((it) => segmentKeyOf(it.event) !== undefined)) {
      if (used.get(event)?.servers.includes(after.id) === false)
        unused.add(`${after.id} ${after.promised}`);
      const remark = unused.has(`${after.id} ${after.promised}`) ? ', but not used' : '';
      standings[after.id] = statusText(after) + remark;
    }
    const events = stage.map(({ event }) => event);
    const quorums = events.flatMap((it) => (used.get(it)?.last === it ? used.get(it)! : []));
    // A leader logs no event when it completes phase 1, so its status is set from its quorum.
    for (const { leader, ballot } of quorums) standings[leader] = leaderText(ballot);
    const learned = stage.flatMap(({ event, after }) => learnedIn(event, after));
    if (skipsPhaseOne && stage[0]!.stage === 'phase 1') {
      const words = `${processName(names, events[0]!.server)} skips phase 1`;
      return { words, learned, standings: [...standings] };
    }
    const sentences = quorums.map((it) => usedPromisesText(it, names));
    return {
      words: [caption(stage[0]!.stage, events, names), ...sentences].join('; '),
      learned,
      standings: [...standings],
      asked: events.find((it) => 'slots' in it)?.slots,
    };
  });
  return storyHistory(story, steps, found.violation, names);
}

/**
 * The stages of a segment, in the order shown. `failure` is a crash or recovery. `reported`, `gap`
 * and `command` are phase 2 for a value from a promise, a no-op and a client command. `news` has
 * the phase-2 events without a proposal in the segment's ballot, such as a late notification.
 */
const STAGES = ['failure', 'phase 1', 'reported', 'gap', 'command', 'news', 'execute'] as const;
type Stage = (typeof STAGES)[number];

interface StagedEvent {
  readonly event: PaxosEvent;
  readonly after: Server;
  readonly stage: Stage;
}

/** Splits the events into segments at every ballot change, crash and recovery. */
function segmentsOf({ events }: StoryOutcome): readonly (readonly StagedEvent[])[] {
  const segments: StagedEvent[][] = [[]];
  // Why each value was proposed, so that accepting and learning it fall in the same stage.
  const reasons = new Map<string, ProposalReason['kind']>();
  let current: ReturnType<typeof segmentKeyOf>;
  for (const { transition } of events.filter((it) => it.kind === 'action'))
    for (const event of transition.events) {
      const next = segmentKeyOf(event) ?? current;
      if (next !== current) segments.push([]);
      current = next;
      const proposal = 'slot' in event ? `${current} ${event.slot} ${shortValue(event.value)}` : '';
      if (event.kind === 'propose') reasons.set(proposal, event.why.kind);
      const stage = stageOf(event) ?? reasons.get(proposal) ?? 'news';
      segments.at(-1)!.push({ event, after: transition.servers[event.server]!, stage });
    }
  return segments;
}

/** The key shared by the events in a segment, or undefined for an event that fits any segment. */
function segmentKeyOf(event: PaxosEvent): number | string | undefined {
  if ('ballot' in event) return event.ballot;
  return event.kind === 'execute' ? undefined : event.kind;
}

/** Returns undefined for phase-2 events, whose stage depends on the reason for the proposal. */
function stageOf(event: PaxosEvent): Stage | undefined {
  if ('slot' in event) return event.kind === 'execute' ? 'execute' : undefined;
  return 'slots' in event ? 'phase 1' : 'failure';
}

function caption(stage: Stage, events: readonly PaxosEvent[], names: Names): string {
  const first = events[0]!;
  const servers = sortedDistinct(events.map((it) => it.server)).map((id) => processName(names, id));
  const withSubject = (one: string, more: string) =>
    `${list(servers)} ${plural(servers.length, one, more)}`;
  if (first.kind === 'crash') return withSubject('crashes', 'crash');
  if (first.kind === 'recover') return withSubject('recovers', 'recover');
  if (first.kind === 'promise')
    return `Phase 1: ${withSubject('promises', 'promise')} ballot ${first.ballot}`;
  if (first.kind === 'campaign') return `Phase 1 for ${describeSlots(first.slots)}`;
  const numbers = sortedDistinct(events.flatMap((it) => ('slot' in it ? [it.slot] : [])));
  const slots = `${plural(numbers.length, 'slot')} ${ranges(numbers)}`;
  if (stage === 'reported') return `After phase 2 for ${slots}: reported values`;
  if (stage === 'gap') return `After phase 2 for ${slots}: no-ops fill the gaps`;
  if (stage === 'command') return `After phase 2 for ${slots}: client commands`;
  return `${stage === 'news' ? 'Learned' : 'Executed'}: ${slots}`;
}

function usedPromisesText({ leader, servers }: UsedPromises, names: Names): string {
  const promisers = list(servers.map((it) => processName(names, it)));
  const promises = plural(servers.length, 'promise');
  return `${processName(names, leader)} uses the ${promises} from ${promisers}`;
}
