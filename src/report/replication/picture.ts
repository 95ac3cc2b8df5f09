import { type Picture, single } from '../../draw/model/picture.js';
import { fates } from '../../events/fates.js';
import type { Event, Run } from '../../events/run.js';
import type { Cluster } from '../../replication/protocol/cluster.js';
import { replay } from '../../replication/protocol/run-recorder.js';
import type { Server } from '../../replication/protocol/server.js';
import type { Action } from '../../replication/protocol/step.js';
import { renderPicture } from '../pictures/render.js';
import { transitionWords } from './words.js';

/** Maximum number of messages in a text diagram that accompanies a report. */
const MAX_IN_TEXT = 24;

/** A text diagram to print below a report, or nothing if the run is too large. */
export function smallPicture(run: Run, name: string): string {
  if (run.messages.length === 0 || run.messages.length > MAX_IN_TEXT) return '';
  return `\n${renderPicture({ ...runPicture(run, name), notes: [] }, { format: 'text' })}`;
}

/**
 * A diagram of the servers' messages, in the order in which they are sent, received and lost. A
 * decision is drawn where a server learns a chosen value.
 */
export function runPicture(run: Run, name: string, caption?: string): Picture {
  const picture = single({ run, name }, { remarks: [GLOSSARY] });
  const cells = picture.cells.map((cell) => ({
    ...cell,
    diagram: { ...cell.diagram, marksContinuation: true },
  }));
  return { ...picture, cells, caption };
}

const GLOSSARY =
  'A leader sends prepare, and then accept once a quorum has promised. ' +
  'A server decides when it learns that a quorum has accepted a value.';

/** Replays actions. Returns the run, and one text line per action. */
export function replayed(cluster: Cluster, start: readonly Server[], actions: readonly Action[]) {
  const { steps, run } = replay(cluster, start, actions);
  return {
    run,
    lines: (width: number) =>
      steps.map((it, i) => `${`${i + 1}`.padStart(width)}  ${transitionWords(actions[i]!, it)}\n`),
  };
}

/**
 * Leaves out the messages that are not delivered. With `keepSteps`, a labelled message stays if
 * none of its copies is delivered, because it shows what its sender has proposed or accepted.
 */
export function delivered(run: Run, { keepSteps = false } = {}): Run {
  const outcomes = fates(run);
  const sends = run.events.flat().filter((event) => event.kind === 'send');
  const isReceived = ({ message }: Send): boolean => outcomes[message] === 'received';
  const stepOf = ({ time, message }: Send): string => `${time} ${run.messages[message]!.label}`;
  const visible = new Set(sends.filter(isReceived).map(stepOf));
  const isOnlyTrace = (send: Send): boolean =>
    keepSteps && run.messages[send.message]!.label !== undefined && !visible.has(stepOf(send));
  const isShown = (it: Event): boolean => it.kind !== 'send' || isReceived(it) || isOnlyTrace(it);
  return { ...run, events: run.events.map((log) => log.filter(isShown)) };
}

type Send = Extract<Event, { readonly kind: 'send' }>;
