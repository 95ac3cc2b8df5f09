import { addToGroup } from '../../../support/collections/groups.js';
import { plural } from '../../../support/text/count.js';
import { list } from '../../../support/text/list.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { breaksRule } from '../protocol/breaks-rule.js';
import { type Cluster, quorum } from '../protocol/cluster.js';
import { executedSlotsOf, sameValue, shortValue } from '../protocol/command.js';
import type { MessageOf, PaxosMessage, ServerVote } from '../protocol/message.js';
import type { PaxosEvent } from '../protocol/reaction.js';
import type { Server } from '../protocol/server.js';
import { serverOf, type Transition } from '../protocol/step.js';
import type { Story, StoryEvent, StoryOutcome } from '../story/story.js';
import {
  actionText,
  describeSlots,
  ranges,
  reasonText,
  storyEventText,
  votesText,
} from './text.js';

/**
 * Narrates a story, which is a scripted Multi-Paxos scenario: each campaign (a server starts phase
 * 1), the promises, the proposals with their reasons, and the values that are chosen.
 */
export function narrative(story: Story, { events }: StoryOutcome): string {
  return new Narrator(story).narrate(events);
}

type ActionEvent = Extract<StoryEvent, { readonly kind: 'action' }>;
type Proposing = Extract<PaxosEvent, { readonly kind: 'propose' }>;

class Narrator {
  readonly #cluster: Cluster;
  #servers: readonly Server[];
  /** The promises that each leader has received: their senders and the votes they reported. */
  readonly #reports = new Map<number, { readonly by: number[]; readonly votes: ServerVote[] }>();
  readonly #lines: string[] = [];
  /** Slots that a server has executed since the last line. */
  readonly #executed = new Map<number, number[]>();
  /** The ballot of the latest campaign, under whose heading the next lines appear. */
  #ballot: number | undefined;

  constructor(story: Story) {
    this.#cluster = story.cluster;
    this.#servers = story.start;
  }

  narrate(events: readonly StoryEvent[]): string {
    for (const event of events) {
      const lines =
        event.kind === 'loss' ? [`${storyEventText(event, DEFAULT_NAMES)}.`] : this.#linesOf(event);
      if (lines.length > 0) this.#flushExecuted();
      this.#lines.push(...lines);
      if (event.kind === 'action') this.#advance(event);
    }
    this.#flushExecuted();
    return this.#lines.map((line) => `${line}\n`).join('');
  }

  #advance({ transition: after }: ActionEvent): void {
    for (const it of after.events)
      if (it.kind === 'execute') addToGroup(this.#executed, it.server, it.slot);
    this.#servers = after.servers;
  }

  #flushExecuted(): void {
    for (const [server, slots] of this.#executed)
      this.#lines.push(`p${server} executes ${plural(slots.length, 'slot')} ${ranges(slots)}.`);
    this.#executed.clear();
  }

  #linesOf(event: ActionEvent): readonly string[] {
    const { action, transition } = event;
    const { events } = transition;
    const news =
      action.kind === 'deliver'
        ? this.#narrateDelivery(action.message, transition)
        : this.#narrateAction(event);
    const proposals = this.#proposed(events.filter((it) => it.kind === 'propose'));
    const choices = events.flatMap((it) => choiceWords(it, this.#cluster));
    return [...news, ...this.#narrateBreach(event), ...proposals, ...choices];
  }

  #narrateBreach({ action }: ActionEvent): readonly string[] {
    const id = serverOf(action);
    if (!breaksRule(this.#cluster, this.#servers[id]!, action)) return [];
    return [`p${id} breaks the rule when it ${actionText(action, DEFAULT_NAMES)}.`];
  }

  /** Narrates an action other than a delivery, such as a campaign, crash, recovery or request. */
  #narrateAction(event: ActionEvent): readonly string[] {
    const campaign = event.transition.events.find((it) => it.kind === 'campaign');
    if (campaign === undefined) return [`${storyEventText(event, DEFAULT_NAMES)}.`];
    const server = this.#servers[campaign.server]!;
    const { id, chosen, machine } = server;
    this.#ballot = campaign.ballot;
    const own = server.votes.filter(({ slot }) => !chosen.some((it) => it.slot === slot));
    this.#reports.set(id, { by: [id], votes: own.map((vote) => ({ ...vote, server: id })) });
    const known =
      chosen.length === 0
        ? 'It knows no chosen values'
        : `It knows the chosen ${plural(chosen.length, 'value for slot', 'values for slots')} ` +
          ranges(chosen.map(({ slot }) => slot));
    const executed = executedSlotsOf(machine);
    const done =
      executed.length === 0
        ? 'has executed nothing'
        : `has executed ${plural(executed.length, 'slot')} ${ranges(executed)}`;
    const opening = `p${id} campaigns. ${known} and ${done}.`;
    if (this.#cluster.broken === 'skip-phase-1')
      return [opening, `It uses ballot ${campaign.ballot} without asking for promises.`];
    return [
      opening,
      `Phase 1 with ballot ${campaign.ballot}: one message ` +
        `covers ${describeSlots(campaign.slots)}.`,
      `  p${id} itself ${votesText(own)}.`,
    ];
  }

  #narrateDelivery(
    message: PaxosMessage,
    { events, sent, servers }: Transition,
  ): readonly string[] {
    const { to, from } = message;
    const promise = sent.find((it) => it.kind === 'promise');
    if (promise) {
      const report = `reporting that it ${votesText(promise.votes)}`;
      return promise.ballot === this.#ballot
        ? [`  p${to} promises, ${report}.`]
        : [`p${to} promises ballot ${promise.ballot} to p${from}, ${report}.`];
    }
    if (message.kind === 'prepare' || (message.kind === 'accept' && events.length === 0)) {
      const reason = `because it has promised ballot ${this.#servers[to]?.promised}`;
      return message.ballot === this.#ballot
        ? [`  p${to} ignores p${from} ${reason}.`]
        : [`p${to} ignores p${from}'s ${message.kind} for ballot ${message.ballot} ${reason}.`];
    }
    return message.kind === 'promise' ? this.#narratePromise(message, servers[to]!) : [];
  }

  /** A promise that counts is listed when phase 2 starts, and a repeated one needs no mention. */
  #narratePromise(
    { to, from, ballot, votes }: MessageOf<'promise'>,
    after: Transition['servers'][number],
  ): readonly string[] {
    const reports = this.#reports.get(to);
    if (reports === undefined || reports.by.includes(from)) return [];
    const { leading } = this.#servers[to]!;
    if (after.leading === leading) {
      const reason =
        leading?.ballot === ballot ? 'has already started phase 2' : 'has given up that ballot';
      const promise = `p${from}'s promise for ballot ${ballot}`;
      return [`${promise} arrives too late to count, because p${to} ${reason}.`];
    }
    reports.by.push(from);
    reports.votes.push(...votes.map((vote) => ({ ...vote, server: from })));
    return [];
  }

  #proposed(proposals: readonly Proposing[]): readonly string[] {
    const [first] = proposals;
    if (first === undefined) return [];
    const by = this.#reports.get(first.server)?.by ?? [];
    const isNew = this.#servers[first.server]?.leading?.phase !== 2;
    const promisers = list(by.map((p) => `p${p}`));
    const heading =
      this.#cluster.broken === 'skip-phase-1'
        ? `Phase 2: p${first.server} proposes:`
        : `Phase 2: p${first.server} has promises from ${promisers}, and proposes:`;
    return [
      ...(isNew ? [heading] : []),
      ...proposals.map(
        (it) => `  slot ${it.slot}: ${shortValue(it.value)}, ${this.#proposalReason(it)}`,
      ),
    ];
  }

  /** Names the report that the leader adopts, and lists any others too. */
  #proposalReason({ server, slot, value, why }: Proposing): string {
    if (why.kind !== 'reported') return reasonText(why);
    const reported = (this.#reports.get(server)?.votes ?? []).filter((vote) => vote.slot === slot);
    const others = reported.filter(
      (vote) => vote.ballot !== why.ballot || !sameValue(vote.value, value),
    );
    if (others.length === 0) return reasonText(why);
    const less = list(others.map((vote) => `${shortValue(vote.value)} with ballot ${vote.ballot}`));
    return `${reasonText(why)}; also reported: ${less}`;
  }
}

function choiceWords(it: PaxosEvent, cluster: Cluster): readonly string[] {
  if (it.kind !== 'chosen' || it.ballot === undefined) return [];
  // More servers may have voted by now, but the leader has not heard from them.
  const votes = quorum(cluster);
  if (2 * votes <= cluster.servers)
    return [
      `Slot ${it.slot}: p${it.server} announces that ${shortValue(it.value)} is chosen, although ` +
        `it has counted votes from only ${votes} of ${cluster.servers} servers.`,
    ];
  const accepted = `Slot ${it.slot}: a quorum has accepted ${shortValue(it.value)}`;
  return [`${accepted}, so it is chosen. p${it.server} tells the others.`];
}
