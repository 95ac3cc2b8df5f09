import type { Cluster } from '../protocol/cluster.js';
import type { SlotValue } from '../protocol/command.js';
import type { PaxosMessage } from '../protocol/message.js';
import type { Server } from '../protocol/server.js';
import type { Action, Transition } from '../protocol/step.js';
import type { SafetyViolation } from '../protocol/violation.js';

/** Chooses messages underway: those that have all these parts. */
export interface MessageFilter {
  readonly kind?: PaxosMessage['kind'];
  readonly from?: number;
  readonly to?: number;
  readonly slot?: number;
  readonly ballot?: number;
}

/** What a story says happens next. */
export type StoryStep =
  | Exclude<Action, { readonly kind: 'deliver' }>
  | { readonly kind: 'deliver' | 'lose'; readonly which: MessageFilter | 'all' }
  | { readonly kind: 'duplicate'; readonly which: MessageFilter };

/** Servers with what they know, and what happens to them. */
export interface Story {
  readonly title: string | undefined;
  readonly cluster: Cluster;
  readonly start: readonly Server[];
  readonly steps: readonly StoryStep[];
  /** @deprecated The earlier name of `steps`; stories that were read have it. */
  readonly events?: readonly StoryStep[];
  readonly isRequested: (value: SlotValue) => boolean;
}

/** An action and what came of it, or the loss of a message; `step` (from 0) has led to it. */
export type StoryEvent =
  | {
      readonly kind: 'action';
      readonly step: number;
      readonly action: Action;
      readonly transition: Transition;
    }
  | { readonly kind: 'loss'; readonly step: number; readonly message: PaxosMessage };

/**
 * How a story goes, up to its end, to the first violation of safety, or to a step that is
 * impossible.
 */
export interface StoryOutcome {
  readonly events: readonly StoryEvent[];
  readonly servers: readonly Server[];
  readonly underway: readonly PaxosMessage[];
  readonly violation: SafetyViolation | undefined;
  readonly impossible: ImpossibleStep | undefined;
}

/** Why a step, numbered from 0, is impossible. */
export interface ImpossibleStep {
  readonly step: number;
  readonly reason:
    | 'no-message'
    | 'is-down'
    | 'is-up'
    | 'no-leader'
    | 'low-ballot'
    | 'too-many-events';
}
