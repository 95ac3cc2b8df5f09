import { list } from '../../../../support/text/list.js';

/**
 * A space-time diagram of a protocol that works in ballots. A step is a box on its server's line,
 * and stands for everything the server does in one phase of one ballot.
 */
export interface PhaseDiagram {
  readonly kind: 'phases';
  readonly title: string;
  readonly caption: string | undefined;
  /** The servers' names, from top to bottom. */
  readonly lanes: readonly string[];
  /** The ballots' names. A ballot's position determines its colour. */
  readonly ballots: readonly string[];
  readonly steps: readonly PhaseStep[];
  readonly messages: readonly PhaseMessage[];
}

/** No two steps have the same lane and column, and no column is empty. */
export interface PhaseStep {
  readonly lane: number;
  readonly column: number;
  /** An `arrival` is the end of messages that cause no step. Like a crash, it has no box. */
  readonly kind: 'box' | 'arrival' | 'crash' | 'recovery';
  readonly heading: string;
  readonly details: readonly StepDetail[];
  /** An index into `ballots`. */
  readonly ballot: number | undefined;
  /** The heading above the step's column, such as "Phase 1". */
  readonly phase: string | undefined;
  readonly violates: boolean;
}

/** A line in a box. It is marked if it has an accepted value that a new leader adopts. */
export interface StepDetail {
  readonly text: string;
  readonly isMarked?: boolean;
}

/**
 * All messages from one step to another; `from` and `to` are indices of steps. If none of a step's
 * messages reaches a lane, they are lost or still in transit.
 */
export type PhaseMessage = { readonly from: number } & (
  | { readonly fate: 'received'; readonly to: number; readonly isMarked: boolean }
  | { readonly fate: 'lost' | 'in transit'; readonly lane: number }
);

/** What the marks mean, in every format's legend. */
export const PHASE_KEYS = {
  ballot: '@ ballot',
  marked: 'accepted value that the leader adopts',
  arrival: 'causes no step',
  violation: 'violates safety',
} as const;

/** A box's lines as one line. A line that ends with a colon or comma continues in the next. */
export function detailsText(details: readonly StepDetail[]): string {
  const joined = ({ text }: StepDetail, i: number): string =>
    i === details.length - 1 ? text : /[:,]$/.test(text) ? `${text} ` : `${text}; `;
  return details.map(joined).join('');
}

/** The diagram in words, for screen readers: a sentence for each step, from left to right. */
export function describePhases({ lanes, steps, messages, caption }: PhaseDiagram): string {
  const sent = steps.map((): string[] => []);
  for (const it of messages)
    sent[it.from]!.push(
      it.fate === 'received' ? lanes[steps[it.to]!.lane]! : `${lanes[it.lane]} (${it.fate})`,
    );
  const sentences = [...steps.entries()]
    .filter(([, { kind }]) => kind !== 'arrival')
    .sort(([, a], [, b]) => a.column - b.column)
    .map(([i, { lane, heading, details }]) => {
      const receivers = sent[i]!.length > 0 ? ` to ${list([...new Set(sent[i])])}` : '';
      const content = details.length > 0 ? ` (${detailsText(details)})` : '';
      return `${lanes[lane]}: ${heading}${content}${receivers}.`;
    });
  return [...sentences, ...(caption ? [caption] : [])].join(' ');
}
