import { shortValue } from '../../replication/protocol/command.js';
import type { PaxosMessage, Vote } from '../../replication/protocol/message.js';
import type { PaxosEvent } from '../../replication/protocol/reaction.js';
import type { Server } from '../../replication/protocol/server.js';
import type { Story, StoryEvent, StoryOutcome } from '../../replication/story/story.js';
import { plural } from '../../words/count.js';
import { list } from '../../words/list.js';
import { ranges, reasonWords, slotsWords, storyEventWords, votesWords } from './words.js';

/**
 * Tells a story as the slides do: who wants to lead and what it knows, what is promised and
 * reported, what is proposed and why, and what is chosen.
 */
export function narrative(story: Story, { events }: StoryOutcome): string {
  return new Narrator(story).tell(events);
}

type Of<K extends PaxosEvent['kind']> = Extract<PaxosEvent, { readonly kind: K }>;

interface Report extends Vote {
  readonly server: number;
}

class Narrator {
  #servers: readonly Server[];
  /** The promises that each leader has received: from whom, and what they reported. */
  readonly #reports = new Map<number, { readonly by: number[]; readonly votes: Report[] }>();
  readonly #lines: string[] = [];
  /** Slots that a server has executed since the last line. */
  readonly #executed = new Map<number, number[]>();

  constructor(story: Story) {
    this.#servers = story.start;
  }

  tell(events: readonly StoryEvent[]): string {
    for (const event of events) {
      const lines = event.kind === 'loss' ? [`${storyEventWords(event)}.`] : this.#linesOf(event);
      if (lines.length > 0) this.#flush();
      this.#lines.push(...lines);
      if (event.kind === 'action') this.#goOn(event);
    }
    this.#flush();
    return this.#lines.map((line) => `${line}\n`).join('');
  }

  #goOn({ transition: after }: Extract<StoryEvent, { readonly kind: 'action' }>): void {
    for (const it of after.events)
      if (it.kind === 'execute')
        this.#executed.set(it.server, [...(this.#executed.get(it.server) ?? []), it.slot]);
    this.#servers = after.servers;
  }

  #flush(): void {
    for (const [server, slots] of this.#executed)
      this.#lines.push(`p${server} executes ${plural(slots.length, 'slot')} ${ranges(slots)}.`);
    this.#executed.clear();
  }

  #linesOf({
    action,
    transition: after,
  }: Extract<StoryEvent, { readonly kind: 'action' }>): readonly string[] {
    const { events, sent } = after;
    const proposals = events.filter((it): it is Of<'propose'> => it.kind === 'propose');
    const chosen = events.filter(
      (it): it is Of<'chosen'> => it.kind === 'chosen' && it.ballot !== undefined,
    );
    const news =
      action.kind === 'deliver'
        ? this.#answer(action.message, events, sent)
        : this.#begin(events, eventLine(action, after));
    return [...news, ...this.#proposed(proposals), ...chosen.map((it) => this.#chosen(it))];
  }

  /**
   * What a server does without a message: it campaigns, crashes, recovers, or receives a request.
   */
  #begin(events: readonly PaxosEvent[], otherwise: string): readonly string[] {
    const campaign = events.find((it): it is Of<'campaign'> => it.kind === 'campaign');
    const server = this.#servers[campaign?.server ?? -1];
    if (campaign === undefined || server === undefined) return [`${otherwise}.`];
    const { id, chosen, machine } = server;
    const own = server.votes.filter(({ slot }) => !chosen.some((it) => it.slot === slot));
    this.#reports.set(id, { by: [id], votes: own.map((vote) => ({ ...vote, server: id })) });
    const known =
      chosen.length === 0
        ? 'It knows no chosen value'
        : `It knows what is chosen for ${ranges(chosen.map(({ slot }) => slot))}`;
    const done =
      machine.executed === 0
        ? 'has executed nothing'
        : `has executed ${machine.executed === 1 ? '1' : `1–${machine.executed}`}`;
    return [
      `p${id} wants to lead. ${known}, and ${done}.`,
      `Phase 1 with ballot ${campaign.ballot}, in one message: ${slotsWords(campaign.slots)}.`,
      `  p${id} itself ${votesWords(own)}.`,
    ];
  }

  #answer(
    message: PaxosMessage,
    events: readonly PaxosEvent[],
    sent: readonly PaxosMessage[],
  ): readonly string[] {
    const { to, from } = message;
    const promise = sent.find((it) => it.kind === 'promise');
    if (promise?.kind === 'promise')
      return [`  p${to} promises, and ${votesWords(promise.votes)}.`];
    if (message.kind === 'prepare' || (message.kind === 'accept' && events.length === 0))
      return [
        `  p${to} does not answer p${from}: it has promised ballot ${this.#servers[to]?.promised}.`,
      ];
    if (message.kind === 'promise') this.#note(message);
    return [];
  }

  #note({ to, from, votes }: Extract<PaxosMessage, { readonly kind: 'promise' }>): void {
    const reports = this.#reports.get(to);
    if (reports === undefined || this.#servers[to]?.leading?.phase !== 1) return;
    reports.by.push(from);
    reports.votes.push(...votes.map((vote) => ({ ...vote, server: from })));
  }

  #proposed(proposals: readonly Of<'propose'>[]): readonly string[] {
    const [first] = proposals;
    if (first === undefined) return [];
    const by = this.#reports.get(first.server)?.by ?? [];
    const isNew = this.#servers[first.server]?.leading?.phase !== 2;
    const head =
      `Phase 2: p${first.server} has the promises of ${list(by.map((p) => `p${p}`))}, and ` +
      'proposes';
    return [
      ...(isNew ? [head] : []),
      ...proposals.map((it) => `  slot ${it.slot}: ${shortValue(it.value)}, ${this.#why(it)}`),
    ];
  }

  /** The reported value with the highest ballot counts (slides); the others are named. */
  #why({ server, slot, why }: Of<'propose'>): string {
    if (why.kind !== 'reported') return reasonWords(why);
    const reported = (this.#reports.get(server)?.votes ?? []).filter((vote) => vote.slot === slot);
    const others = reported.filter((vote) => vote.ballot !== why.ballot);
    if (others.length === 0) return reasonWords(why);
    const less = list(others.map((vote) => `${shortValue(vote.value)} with ballot ${vote.ballot}`));
    return `${reasonWords(why)}; also reported: ${less}`;
  }

  #chosen({ slot, value, server }: Of<'chosen'>): string {
    return (
      `Slot ${slot}: a quorum has accepted ${shortValue(value)}; p${server} knows that it ` +
      'is chosen, and tells the others.'
    );
  }
}

function eventLine(
  action: Extract<StoryEvent, { readonly kind: 'action' }>['action'],
  after: Extract<StoryEvent, { readonly kind: 'action' }>['transition'],
): string {
  return storyEventWords({ kind: 'action', step: 0, action, transition: after });
}
