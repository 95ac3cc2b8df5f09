import { type Picture, type PictureOptions, single } from '../../../draw/model/picture.js';
import type { Model } from '../../../kernel/model/model.js';
import type { Message, Run } from '../../../model/events/run.js';
import { unfold } from '../../../model/events/unfold.js';
import { hasSignatures } from '../../../model/failures/adversary.js';
import { list } from '../../../support/text/list.js';
import { type Names, processName } from '../../../support/text/names.js';
import { shortened } from '../../../support/text/shortened.js';
import { valueText } from '../algorithm/decided-value.js';
import type { Outcome } from '../algorithm/outcome.js';
import type { TracedRound } from '../engine/runtime/simulator/trace.js';
import { shownTrace } from './refute/shown-trace.js';

/** With more processes or longer text, there is no room to label arrows with their messages. */
const [MAX_LABELLED, MAX_LABEL_LENGTH] = [5, 12];

const MAX_DECISION_LENGTH = 16;

/** With more or longer lines than this, the states are left to a table instead of the picture. */
const [MAX_LINE_LENGTH, MAX_LINES] = [160, 10];

/**
 * Shows what an algorithm did in an execution: its messages, and what each process decides in which
 * round. With a trace, it also shows message contents, and the states below the diagram.
 */
export function outcomePicture(
  outcome: Outcome,
  model: Model,
  { trace: traced, run: sent, names, ...style }: OutcomeDetails = {},
): Picture {
  const trace = traced && shownTrace(traced, names ?? {});
  const run = withDecisions(sent ?? unfold(outcome.execution, model.rounds), outcome);
  const isSigned = hasSignatures(model);
  const drawn = single(
    { run: trace ? withMessageLabels(run, trace) : run, isSigned },
    { ...style, names },
  );
  const notes = trace ? [...statesOf(trace, names), ...unlabelledNotes(run, trace, names)] : [];
  return { ...drawn, notes: [...notes, ...drawn.notes] };
}

export interface OutcomeDetails extends PictureOptions {
  readonly trace?: Trace | undefined;
  /** The messages that were sent. By default, every process sends to all others. */
  readonly run?: Run | undefined;
}

type Trace = readonly TracedRound[];

/**
 * Adds the outcome's decisions to the run, each after its round's computation (or after the input,
 * for round 0).
 */
function withDecisions(run: Run, { decisions }: Outcome): Run {
  const events = run.events.map((log, p) => {
    const decision = decisions[p];
    if (decision === undefined) return log;
    const { round, value } = decision;
    const after = log.findIndex((event) =>
      round === 0 ? event.kind === 'init' : event.kind === 'compute' && event.round === round,
    );
    return log.toSpliced(after + 1, 0, {
      kind: 'decide',
      value: shortened(valueText(value), MAX_DECISION_LENGTH),
    });
  });
  return { ...run, events };
}

/** Labels the run's messages with their contents. */
function withMessageLabels(run: Run, trace: Trace): Run {
  if (run.events.length > MAX_LABELLED) return run;
  const messages = run.messages.map((message) => withContent(message, trace));
  return { ...run, messages };
}

/** The message with its content as its label, if that is short enough. */
export function withContent(message: Message, trace: Trace): Message {
  const { from, to, round = 0 } = message;
  const step = trace[round]?.steps.find(({ process }) => process === from);
  const label = step?.sends.find(({ peers }) => peers.includes(to))?.message;
  return label === undefined || label.length > MAX_LABEL_LENGTH ? message : { ...message, label };
}

/** Lists the contents that do not fit on their arrows, or else says that they are left out. */
function unlabelledNotes(run: Run, trace: Trace, names: Names = {}): readonly string[] {
  if (run.events.length > MAX_LABELLED)
    return [`with more than ${MAX_LABELLED} processes, there is no room to label every message`];
  const lines = trace.flatMap(({ round, steps }) =>
    steps.flatMap(({ process, sends }) =>
      sends.flatMap(({ peers, message = '' }) => {
        if (message.length <= MAX_LABEL_LENGTH) return [];
        const receivers = list(peers.map((it) => processName(names, it)));
        const sender = processName(names, process);
        return `${sender}’s round-${round} message to ${receivers}: ${message}`;
      }),
    ),
  );
  return fits(lines) ? lines : ['the messages without a label are too long to show'];
}

/** One line of states per round, or no lines if they do not fit. */
function statesOf(trace: Trace, names: Names = {}): readonly string[] {
  const lines = trace.map(({ round, steps }) => {
    const states = steps.flatMap(({ process, state }) =>
      state === undefined ? [] : [`${processName(names, process)} ${state}`],
    );
    return `after round ${round}: ${states.join(' · ')}`;
  });
  return fits(lines) ? lines : [];
}

function fits(lines: readonly string[]): boolean {
  return lines.length <= MAX_LINES && lines.every((line) => line.length <= MAX_LINE_LENGTH);
}
