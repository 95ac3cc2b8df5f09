import { type NamedRun, nameOf } from '../../../model/events/named-run.js';
import type { EventPosition } from '../../../model/events/run.js';
import type { Finding } from '../../../report/answer.js';
import type { Style } from '../../../report/style.js';
import { columns } from '../../../report/table.js';
import { diagnosticOf } from '../../../support/input/diagnostic.js';
import { count } from '../../../support/text/count.js';
import { recoveryCode } from '../codes.js';
import type { Garbage } from '../garbage.js';
import type { Checkpoint } from '../pattern.js';
import { dominoSteps, type Recovery } from '../recovery.js';
import {
  asLogged,
  checkpointList,
  EXTENT_WORDS,
  loggedCounts,
  messageList,
  rollbackText,
  stateText,
  verdictText,
} from './text.js';

/** The recovery of a run, its useless checkpoints, and what can be deleted. */
export interface Findings {
  readonly subject: NamedRun;
  readonly recovery: Recovery;
  readonly useless: readonly Checkpoint[];
  readonly garbage: Garbage;
}

/** Maximum number of rollbacks or processes to list; the rest are only counted. */
const MAX_LISTED = 40;

/** Describes the recovery: the verdict, the recovery line, the rollbacks and the consequences. */
export function recoveryText(findings: Findings, style: Style): string {
  const { subject, recovery } = findings;
  const { extent } = recovery;
  const colour = {
    none: style.good,
    contained: style.good,
    propagated: style.warning,
    domino: style.bad,
  }[extent];
  const verdict = `${colour(EXTENT_WORDS[extent])}: ${verdictText(subject, recovery)}\n`;
  const parts = [
    verdict,
    lineText(subject, recovery),
    stepsText(subject, recovery),
    remarks(findings),
  ];
  return parts.filter((part) => part !== '').join('\n');
}

function stepsText(subject: NamedRun, { steps, pattern }: Recovery): string {
  const width = String(Math.min(steps.length, MAX_LISTED)).length;
  const lines = steps
    .slice(0, MAX_LISTED)
    .map(
      (step, i) => `  ${String(i + 1).padStart(width)}  ${rollbackText(subject, pattern, step)}\n`,
    );
  return lines.length === 0
    ? ''
    : `Rollbacks:\n${lines.join('')}${overflowText(steps.length, 'step')}`;
}

function lineText(subject: NamedRun, recovery: Recovery): string {
  const { line, pattern, losses } = asLogged(subject, recovery);
  const rows = line.slice(0, MAX_LISTED).map((state, p) => {
    const { events = 0, of = 0, checkpoints = 0 } = losses[p] ?? {};
    const past = checkpoints === 0 ? '' : `skips ${count(checkpoints, 'checkpoint')}`;
    const none = recovery.losses[p]?.events ? 'undoes only missing events' : 'undoes nothing';
    const undone = events === 0 ? none : `undoes ${events} of ${count(of, 'event')}`;
    return [subject.names[p] ?? '', stateText(subject, pattern, p, state), undone, past];
  });
  return `Recovery line:\n${columns(rows)}${overflowText(line.length, 'process')}`;
}

function overflowText(length: number, noun: string): string {
  if (length <= MAX_LISTED) return '';
  return `  … and ${count(length - MAX_LISTED, `more ${noun}`)}\n`;
}

function remarks({ subject, recovery, useless, garbage }: Findings): string {
  const names = (messages: readonly number[]) => messageList(subject, recovery.pattern, messages);
  const checkpoints = (states: readonly Checkpoint[]) => checkpointList(subject, states);
  const others = applicable([
    [useless, `Useless checkpoints (in no consistent cut): ${checkpoints(useless)}.`],
    [
      garbage.checkpoints,
      `Checkpoints that can be discarded: ${checkpoints(garbage.checkpoints)}.`,
    ],
    [garbage.messages, `Logged messages that can be discarded: ${names(garbage.messages)}.`],
  ]);
  return [...inTransitSentences(subject, recovery), ...others].map((it) => `${it}\n`).join('');
}

/** Says what becomes of the messages that are in transit across the recovery line. */
export function inTransitSentences(subject: NamedRun, recovery: Recovery): readonly string[] {
  const { lost, replayed, underway } = recovery.inTransit;
  const names = (messages: readonly number[]) => messageList(subject, recovery.pattern, messages);
  return applicable([
    [
      lost,
      `Lost in transit: ${names(lost)} (sent before the recovery line, received after it, and ` +
        `not logged).`,
    ],
    [replayed, `Replayed from the log: ${names(replayed)}.`],
    [underway, `Still in transit: ${names(underway)}.`],
  ]);
}

/** Keeps the sentences that have something to list. */
function applicable(
  entries: readonly (readonly [listed: readonly unknown[], sentence: string])[],
): readonly string[] {
  return entries.flatMap(([listed, sentence]) => (listed.length > 0 ? [sentence] : []));
}

/**
 * The recovery as machine-readable data. Each process's checkpoints count from 1, and 0 is the
 * initial state. Messages are given by name.
 */
export function recoveryData({ subject, recovery, useless, garbage }: Findings): object {
  const { pattern, steps, line, losses, inTransit, extent } = asLogged(subject, recovery);
  const name = (process: number) => subject.names[process];
  const messages = (numbers: readonly number[]) => numbers.map((m) => nameOf(subject.run, m));
  const counts = line.map((_, p) => loggedCounts(subject, p));
  const state = (process: number, index: number) => {
    const { kind, checkpoint, kept } = pattern.states[process]?.[index] ?? {};
    return { state: kind, checkpoint, eventsKept: counts[process]![kept!] };
  };
  const checkpoints = (all: readonly Checkpoint[]) =>
    all.map((it) => ({ ...it, process: name(it.process) }));
  return {
    verdict: extent,
    crashed: pattern.crashed.map(name),
    line: line.map((index, p) => ({ process: name(p), ...state(p, index), undone: losses[p] })),
    steps: steps.map(({ process, to, reason }) => ({
      process: name(process),
      ...state(process, to),
      reason:
        reason.kind === 'crash'
          ? reason
          : {
              kind: 'orphan',
              message: nameOf(subject.run, reason.message),
              sender: name(reason.sender),
            },
    })),
    inTransit: {
      lost: messages(inTransit.lost),
      replayed: messages(inTransit.replayed),
      underway: messages(inTransit.underway),
    },
    ...(subject.hasUnknownMessages && { hasUnknownMessages: true }),
    useless: checkpoints(useless),
    garbage: {
      checkpoints: checkpoints(garbage.checkpoints),
      messages: messages(garbage.messages),
    },
  };
}

/** Reports how far a crash spreads. A domino effect is an error in the run's file, `source`. */
export function recoveryFinding(source: string, named: NamedRun, recovery: Recovery): Finding {
  const { extent } = recovery;
  const words = verdictText(named, recovery);
  if (extent !== 'domino') return { source, verdict: EXTENT_WORDS[extent], conclusion: words };
  const at = named.placeOf?.(lastDomino(recovery));
  return {
    source: at?.source ?? source,
    diagnostic: diagnosticOf(recoveryCode('recovery.domino'), at, words),
  };
}

/** The receive event that forces a process back to its initial state. */
function lastDomino(recovery: Recovery): EventPosition {
  const [step] = dominoSteps(recovery);
  if (step?.reason.kind !== 'orphan') throw new Error('there is no domino effect');
  return { process: step.process, index: recovery.pattern.receivedAt[step.reason.message]! };
}
