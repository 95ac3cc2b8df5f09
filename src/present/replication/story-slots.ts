import { shortValue } from '../../replication/protocol/command.js';
import type { PaxosEvent } from '../../replication/protocol/reaction.js';
import { atSlot, type Server } from '../../replication/protocol/server.js';
import type { SafetyViolation } from '../../replication/protocol/violation.js';
import type { Story, StoryOutcome } from '../../replication/story/story.js';
import {
  type Learned,
  PAXOS_WORDS,
  type SlotHistory,
  type SlotState,
  type SlotStep,
} from './slot-grid.js';
import { storyEventWords, violationWords } from './words.js';

/** The slots of a story after each of its events. */
export function slotsByEvent(story: Story, { events, violation }: StoryOutcome): SlotHistory {
  const steps = events.map((event): SlotStep => {
    const words = storyEventWords(event);
    if (event.kind === 'loss') return { words };
    const { servers, events: done } = event.transition;
    return {
      words,
      learned: done.flatMap((it) => learnedIn(it, servers[it.server]!)),
      standings: servers.map(standingWords),
      asked: done.find((it) => it.kind === 'campaign')?.slots,
    };
  });
  return storyHistory(story, steps, violation);
}

/** The start of a story and these steps. The last one shows the violation, if there is one. */
export function storyHistory(
  { title = 'State machine replication', start }: Pick<Story, 'title' | 'start'>,
  later: readonly SlotStep[] = [],
  violation?: SafetyViolation,
): SlotHistory {
  const learned = start.flatMap(knownTo);
  const steps = [{ words: 'Before', learned, standings: start.map(standingWords) }, ...later];
  if (violation) {
    const last = steps.pop()!;
    const words = `${last.words}. This violates ${violationWords(violation)}`;
    steps.push({ ...last, words, broken: cellsOf(violation) });
  }
  return { title, names: start.map(({ id }) => `p${id}`), words: PAXOS_WORDS, steps };
}

/** A log begins with slot 1, even if nothing is known of it. */
function knownTo(server: Server): readonly Learned[] {
  const slots = new Set([{ slot: 1 }, ...server.chosen, ...server.votes].map(({ slot }) => slot));
  return [...slots].map((slot) => ({ server: server.id, slot, state: slotState(server, slot) }));
}

function cellsOf(it: SafetyViolation): SlotStep['broken'] {
  if (it.kind === 'agreement') return it.servers.map((server) => ({ server, slot: it.slot }));
  return [{ server: it.server, slot: it.kind === 'order' ? it.executed : it.slot }];
}

export function standingWords({ isUp, promised, leading }: Server): string {
  const promise = `promised ${promised || 'nothing'}`;
  if (!isUp) return `down, ${promise}`;
  return leading === undefined ? promise : `leads with ${leading.ballot}`;
}

/** A server that has learned what is chosen does not need its own vote any more. */
export function slotState({ chosen, votes, machine }: Server, slot: number): SlotState {
  const known = atSlot(chosen, slot);
  if (known !== undefined) {
    const kind = slot <= machine.executed ? 'executed' : 'chosen';
    return { kind, value: shortValue(known.value) };
  }
  const vote = atSlot(votes, slot);
  if (vote === undefined) return { kind: 'unknown' };
  return { kind: 'accepted', value: shortValue(vote.value), ballot: String(vote.ballot) };
}

/** What an event changes in the slots of its server, which is `after` afterwards. */
export function learnedIn(event: PaxosEvent, after: Server): readonly Learned[] {
  if (!('slot' in event) || event.kind === 'propose') return [];
  const { server, slot, value } = event;
  if (event.kind === 'accept') {
    const state = slotState(after, slot);
    return state.kind === 'accepted' ? [{ server, slot, state }] : [];
  }
  const kind = event.kind === 'chosen' ? 'chosen' : 'executed';
  return [{ server, slot, state: { kind, value: shortValue(value) } }];
}
