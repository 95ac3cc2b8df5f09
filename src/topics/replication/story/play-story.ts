import type { PaxosMessage } from '../protocol/message.js';
import type { Server } from '../protocol/server.js';
import { type Action, serverOf, step } from '../protocol/step.js';
import { type SafetyViolation, violationIn, violationOf } from '../protocol/violation.js';
import type {
  ImpossibleStep,
  MessageFilter,
  Story,
  StoryEvent,
  StoryOutcome,
  StoryStep,
} from './story.js';
import { transitionSize } from './transition-size.js';

/** Maximum number of events in a story. Each event stores the state of every server. */
export const MAX_EVENTS = 20_000;

/** Maximum estimated size of a story's events. It leaves room for the report in a 512 MB heap. */
export const MAX_MEGABYTES = 450;

/**
 * Plays a story (a scripted Multi-Paxos scenario), stopping early if safety is violated or a step
 * is impossible.
 */
export function playStory(story: Story): StoryOutcome {
  return new Player(story).play();
}

type OwnAction = Exclude<Action, { readonly kind: 'deliver' }>;

class Player {
  readonly #events: StoryEvent[] = [];
  /** The index of the current step. */
  #step = 0;
  /** The estimated size of the events so far. */
  #bytes = 0;
  #servers: readonly Server[];
  readonly #inTransit: PaxosMessage[] = [];
  #violation: SafetyViolation | undefined;
  #impossible: ImpossibleStep | undefined;

  constructor(readonly story: Story) {
    this.#servers = story.start;
    this.#violation = violationIn(this.#servers, story.isRequested);
  }

  play(): StoryOutcome {
    for (const it of this.story.steps) {
      if (this.#isOver) break;
      this.#take(it);
      this.#step++;
    }
    return {
      events: this.#events,
      servers: this.#servers,
      underway: this.#inTransit,
      violation: this.#violation,
      impossible: this.#impossible,
    };
  }

  #take(it: StoryStep): void {
    if (!('which' in it)) this.#act(it);
    else if (it.kind === 'deliver' && it.which === 'all') this.#deliverAll();
    else this.#handleAll(it.kind, it.which);
  }

  /** Delivers messages until none is in transit, including any that are sent along the way. */
  #deliverAll(): void {
    while (this.#inTransit[0] !== undefined && !this.#isOver)
      this.#handle(this.#inTransit[0], 'deliver');
  }

  #handleAll(kind: 'deliver' | 'lose' | 'duplicate', which: MessageFilter | 'all'): void {
    const found = this.#inTransit.filter((message) => which === 'all' || matches(message, which));
    if (found.length === 0 && which !== 'all') this.#reject('no-message');
    for (const message of found) this.#handle(message, kind);
  }

  /** A duplicated message stays in transit. A server that is down receives nothing. */
  #handle(message: PaxosMessage, kind: 'deliver' | 'lose' | 'duplicate'): void {
    if (this.#isOver) return;
    if (kind !== 'duplicate') this.#inTransit.splice(this.#inTransit.indexOf(message), 1);
    if (kind === 'lose' || !this.#servers[message.to]?.isUp)
      this.#add({ kind: 'loss', step: this.#step, message });
    else this.#apply({ kind: 'deliver', message });
  }

  #act(action: OwnAction): void {
    const reason = this.#whyImpossible(action);
    if (reason === undefined) this.#apply(action);
    else this.#reject(reason);
  }

  #whyImpossible(action: OwnAction): ImpossibleStep['reason'] | undefined {
    const { kind, server } = action;
    const { isUp = false, promised = 0 } = this.#servers[server] ?? {};
    if (kind === 'recover') return isUp ? 'is-up' : undefined;
    if (!isUp) return 'is-down';
    if (kind !== 'campaign') return undefined;
    if (server >= this.story.cluster.leaders) return 'no-leader';
    return action.ballot !== undefined && action.ballot <= promised ? 'low-ballot' : undefined;
  }

  #reject(reason: ImpossibleStep['reason']): void {
    this.#impossible = { step: this.#step, reason };
  }

  #apply(action: Action): void {
    const transition = step(this.story.cluster, this.#servers, action);
    const before = this.#servers[serverOf(action)]!;
    this.#bytes += transitionSize(before, transition);
    if (this.#bytes > MAX_MEGABYTES * 1e6) {
      this.#reject('too-much-memory');
      return;
    }

    this.#add({ kind: 'action', step: this.#step, action, transition });
    this.#servers = transition.servers;
    for (const message of transition.sent) this.#inTransit.push(message);
    // Checking this server is enough, because no other changed and the previous state was safe.
    const after = this.#servers[serverOf(action)]!;
    if (after.chosen !== before.chosen || after.machine !== before.machine)
      this.#violation = violationOf(after, this.#servers, this.story.isRequested);
  }

  #add(event: StoryEvent): void {
    if (this.#events.length === MAX_EVENTS) this.#reject('too-many-events');
    else this.#events.push(event);
  }

  get #isOver(): boolean {
    return this.#violation !== undefined || this.#impossible !== undefined;
  }
}

function matches(message: PaxosMessage, filter: MessageFilter): boolean {
  return Object.entries(filter).every(([key, wanted]) => Reflect.get(message, key) === wanted);
}
