import { type Picture, single } from '../../../draw/model/picture.js';
import { type TopicFigure, withKind } from '../../../draw/output/drawable.js';
import { render } from '../../../draw/output/render.js';
import { fates } from '../../../model/events/fates.js';
import type { Event, Run } from '../../../model/events/run.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import type { Cluster } from '../protocol/cluster.js';
import { type Recording, recordActions } from '../protocol/run-recorder.js';
import type { Server } from '../protocol/server.js';
import type { Action } from '../protocol/step.js';
import { REPLICATION_FIGURES } from './figures/figure-kinds.js';
import type { PhaseDiagram } from './figures/phase-diagram.js';
import { type Account, phasePicture } from './phases/phase-picture.js';
import { transitionText } from './text.js';

/** Whether a diagram has one arrow per phase and receiver (the default), or every message. */
export interface MessagesChoice {
  readonly messages?: 'phases' | 'all' | undefined;
}

/** The diagram of a Multi-Paxos run. */
export function messagePicture(
  recording: Recording,
  account: Account,
  { messages }: MessagesChoice,
): (PhaseDiagram & TopicFigure) | Picture {
  if (messages !== 'all') return withKind(phasePicture(recording, account), REPLICATION_FIGURES);
  return runPicture(recording.run, account);
}

/** Maximum number of arrows in a text diagram that accompanies a report. */
const MAX_IN_TEXT = 24;

/** A text diagram to print below a report, or nothing if it is too large. */
export function smallPicture(
  recording: Recording,
  account: Account,
  choice: MessagesChoice,
): string {
  const { messages } = choice.messages === 'all' ? recording.run : phasePicture(recording, account);
  if (messages.length === 0 || messages.length > MAX_IN_TEXT) return '';
  const picture = messagePicture(recording, account, choice);
  return `\n${render(picture, { format: 'text', title: '', caption: false })}`;
}

/**
 * A diagram of the servers' messages, in the order in which they are sent, received and lost. A
 * decision is drawn where a server learns a chosen value.
 */
export function runPicture(run: Run, { title, caption, names, isBroken }: Account): Picture {
  const picture = single({ run, name: title }, { remarks: isBroken ? [] : [GLOSSARY], names });
  const cells = picture.cells.map((cell) => ({
    ...cell,
    diagram: { ...cell.diagram, marksContinuation: true },
  }));
  return { ...picture, cells, caption };
}

const GLOSSARY =
  'A leader sends prepare, and then accept once a quorum has promised. ' +
  'A server decides when it learns that a quorum has accepted a value.';

/** Replays actions, and describes each in a line. Their numbers are padded to `width`. */
export function actionLines(
  cluster: Cluster,
  start: readonly Server[],
  actions: readonly Action[],
  width: number,
): readonly string[] {
  return recordActions(cluster, start, actions).steps.map(
    (it, i) => `${`${i + 1}`.padStart(width)}  ${transitionText(actions[i]!, it, DEFAULT_NAMES)}\n`,
  );
}

/**
 * Leaves out the messages that are not delivered. With `keepSteps`, a labelled message stays if
 * none of its copies is delivered, because it shows what its sender has proposed or accepted.
 */
export function deliveredOnly(recording: Recording, { keepSteps = false } = {}): Recording {
  const { run } = recording;
  const outcomes = fates(run);
  const sends = run.events.flat().filter((event) => event.kind === 'send');
  const isReceived = ({ message }: Send): boolean => outcomes[message] === 'received';
  const stepOf = ({ time, message }: Send): string => `${time} ${run.messages[message]!.label}`;
  const visible = new Set(sends.filter(isReceived).map(stepOf));
  const isOnlyTrace = (send: Send): boolean =>
    keepSteps && run.messages[send.message]!.label !== undefined && !visible.has(stepOf(send));
  const isShown = (it: Event): boolean => it.kind !== 'send' || isReceived(it) || isOnlyTrace(it);
  return { ...recording, run: { ...run, events: run.events.map((log) => log.filter(isShown)) } };
}

type Send = Extract<Event, { readonly kind: 'send' }>;
