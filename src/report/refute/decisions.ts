import type { Event, Run } from '../../events/run.js';
import { unfold } from '../../events/unfold.js';
import type { Crash, Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { omittingWords } from '../../lower-bound/chain/explain-standing.js';
import { briefExecution } from '../../lower-bound/chain/notation.js';
import type { MessageSlot } from '../../lower-bound/failures/delivery.js';
import { isFault } from '../../lower-bound/failures/omissions.js';
import { describeDecision, type Outcome } from '../../refute/algorithm/outcome.js';
import { correct, involved, type Violation } from '../../refute/algorithm/property.js';
import { count } from '../../text/count.js';
import { outcomePicture } from '../pictures/outcome-picture.js';
import { renderPicture } from '../pictures/render.js';
import type { Style } from '../style.js';
import { type Cell, columns } from '../table.js';

/** With more processes than this, a table shows only those that break a property. */
const MOST_ROWS = 20;

/** Rounds wrap, but one round must fit a line; and the picture should end after a few screens. */
const MOST_DRAWN = { n: 20, slots: 4000 };

/** The model of an outcome, and the messages that were sent if they are known. */
interface Shown {
  readonly model: Model;
  readonly sent?: readonly MessageSlot[] | undefined;
}

/**
 * What an algorithm decides in an execution, a line per process. Processes that break a property
 * are marked.
 */
export function renderDecisions(
  outcome: Outcome,
  within: Shown,
  violation: Violation | undefined,
  style: Style,
): string {
  const { inputs } = outcome.execution;
  const marked = violation === undefined ? [] : involved(violation);
  const shown = inputs.length <= MOST_ROWS ? [...inputs.keys()] : marked;
  const rows = shown.map((p): Cell[] => {
    const words = decisionWords(outcome, p);
    const decision: Cell = marked.includes(p) ? { words, meaning: 'bad' } : words;
    return [`p${p}`, `proposes ${inputs[p]}`, failureWords(outcome.execution, p), decision];
  });
  const rest = inputs.length - shown.length;
  return (
    `  ${briefExecution(outcome.execution)}\n\n${picture(outcome, within)}${columns(rows, style)}` +
    `${rest === 0 ? '' : `  and ${count(rest, 'more process', 'more processes')}\n`}`
  );
}

function decisionWords(outcome: Outcome, process: number): string {
  const decision = outcome.decisions[process];
  if (decision !== undefined) return `decides ${describeDecision(decision)}`;
  return correct(outcome).includes(process) ? 'decides nothing' : '';
}

/** The picture in characters, if the model is small enough for a terminal. */
function picture(outcome: Outcome, { model, sent }: Shown): string {
  const { n, rounds } = model;
  if (n > MOST_DRAWN.n || n * n * rounds > MOST_DRAWN.slots)
    return '  The picture is too large for a terminal; "sameview run … -o FILE.svg" draws it.\n\n';
  const run = sentRun(outcome.execution, rounds, sent);
  const text = renderPicture(outcomePicture(outcome, model, { run }), {
    format: 'text',
    width: { kind: 'plain', value: 78 },
  });
  return `${text.replace(/^(?=.)/gm, '  ')}\n`;
}

function failureWords(execution: Execution, process: number): string {
  const crash = execution.crashes.find((it) => it.process === process);
  return [
    omittingWords(process, execution),
    missingWords(execution, process),
    ...(crash === undefined ? [] : [crashWords(crash)]),
  ]
    .filter((it) => it !== '')
    .join(', ');
}

/** The messages to a process that the network loses. */
function missingWords({ omissions = [] }: Execution, to: number): string {
  const lost = omissions.filter(({ kind, peers }) => !isFault(kind) && peers.includes(to));
  if (lost.length > 1) return `misses ${lost.length} messages`;
  return lost[0] ? `misses p${lost[0].process}'s message of round ${lost[0].round}` : '';
}

function crashWords({ round, reaches }: Crash): string {
  if (reaches.length === 0) return `crashes in round ${round}, reaches no process`;
  return `crashes in round ${round}, reaches ${reaches.map((p) => `p${p}`).join(' ')}`;
}

/** The run of an algorithm that sends only these messages; without them, all are sent. */
export function sentRun(
  execution: Execution,
  rounds: number,
  sent: readonly MessageSlot[] | undefined,
): Run {
  const run = unfold(execution, rounds);
  if (sent === undefined) return run;
  const keyOf = ({ from, to, round }: Partial<MessageSlot>) => `${from} ${to} ${round}`;
  const keys = new Set(sent.map(keyOf));
  const messages = run.messages.filter((it) => keys.has(keyOf(it)));
  const numbers = new Map(messages.map((it, number) => [it, number]));
  const renumbered = (event: Event): readonly Event[] => {
    if (!('message' in event)) return [event];
    const message = numbers.get(run.messages[event.message]!);
    return message === undefined ? [] : [{ ...event, message }];
  };
  return { ...run, messages, events: run.events.map((log) => log.flatMap(renumbered)) };
}
