import type { PaxosEvent } from '../protocol/reaction.js';
import { serverOf } from '../protocol/step.js';
import type { Story, StoryOutcome } from '../story/story.js';

/** The servers whose promises a leader had when it began phase 2. It ignores all other promises. */
export interface UsedPromises {
  readonly leader: number;
  readonly ballot: number;
  readonly servers: readonly number[];
  /** The last of these promises to be made. */
  readonly last: PaxosEvent;
}

/** For each promise in a story, the promises that its leader used, if it ever began phase 2. */
export function usedPromises(
  { start }: Pick<Story, 'start'>,
  { events }: StoryOutcome,
): ReadonlyMap<PaxosEvent, UsedPromises> {
  const attempts: Attempt[] = [];
  const attemptOf = (leader: number, ballot: number): Attempt | undefined =>
    attempts.findLast((it) => it.leader === leader && it.ballot === ballot);
  let before = start;
  for (const { action, transition } of events.filter((it) => it.kind === 'action')) {
    const actor = serverOf(action);
    const sender = action.kind === 'deliver' ? action.message.from : actor;
    const campaign = transition.events.find((it) => it.kind === 'campaign');
    if (campaign) attempts.push({ leader: actor, ballot: campaign.ballot, promises: [] });
    const promise = transition.events.find((it) => it.kind === 'promise');
    if (promise) attemptOf(sender, promise.ballot)?.promises.push(promise);
    const previous = action.kind === 'campaign' ? undefined : before[actor]!.leading;
    const { leading } = transition.servers[actor]!;
    if (leading?.phase === 2 && previous?.phase !== 2)
      finish(attemptOf(actor, leading.ballot), [...(previous?.by ?? []), sender]);
    before = transition.servers;
  }
  return new Map(
    attempts.flatMap(({ promises, used }) => (used ? promises.map((it) => [it, used]) : [])),
  );
}

/** One phase 1, with the promises made for it, starting with the leader's own. */
interface Attempt {
  readonly leader: number;
  readonly ballot: number;
  readonly promises: PaxosEvent[];
  used?: UsedPromises;
}

function finish(attempt: Attempt | undefined, promisers: readonly number[]): void {
  if (attempt === undefined) return;
  const servers = [...new Set(promisers)].sort((a, b) => a - b);
  const last = attempt.promises.findLast((it) => servers.includes(it.server))!;
  attempt.used = { leader: attempt.leader, ballot: attempt.ballot, servers, last };
}
