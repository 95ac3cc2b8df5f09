import { render } from '../../../../draw/output/render.js';
import type { Crash, Execution } from '../../../../kernel/model/execution.js';
import type { Model } from '../../../../kernel/model/model.js';
import { byzantineIn } from '../../../../model/failures/adversary.js';
import { lossAt, type SentMessage } from '../../../../model/failures/delivery.js';
import { isFault } from '../../../../model/failures/omissions.js';
import { truncatedNotation } from '../../../../model/notation/notation.js';
import { namesFor } from '../../../../model/problem/describe.js';
import type { Style } from '../../../../report/style.js';
import { type Cell, columns } from '../../../../report/table.js';
import { omittingText } from '../../../../similarity/link/explain-difference.js';
import { count } from '../../../../support/text/count.js';
import {
  DEFAULT_NAMES,
  type Names,
  processName,
  valueName,
} from '../../../../support/text/names.js';
import { abbreviatedNames } from '../../../../support/text/spans.js';
import { describeDecision, type Outcome } from '../../algorithm/outcome.js';
import {
  type Counterexample,
  correctProcesses,
  involvedProcesses,
  type Violation,
} from '../../algorithm/property.js';
import { outcomePicture } from '../outcome-picture.js';
import { describeByzantineSends } from './byzantine-sends.js';
import { sentRun, withLabelNote } from './sent-run.js';

/** Above this many processes, the table lists only those involved in the violation. */
const MAX_ROWS = 20;

/**
 * Size limits for a text diagram, so that a round fits on a line and the diagram on a few screens.
 * `slots` limits the number of possible messages, n² per round.
 */
const MAX_DRAWN = { n: 20, slots: 4000 };

/** The model of an outcome, and the messages that were sent if they are known. */
interface OutcomeContext {
  readonly model: Model;
  readonly sent?: readonly SentMessage[] | undefined;
  readonly names?: Names | undefined;
}

/** Renders an execution as a diagram and a table of decisions, highlighting the violation. */
export function renderDecisions(
  outcome: Outcome,
  context: OutcomeContext,
  violation: Violation | undefined,
  style: Style,
): string {
  const diagram = picture(outcome, context) ?? TOO_LARGE;
  return renderExecution(outcome, context, [diagram, table(outcome, context, violation, style)]);
}

/** Like `renderDecisions`, but the table only replaces a diagram that is too large. */
export function renderCounterexample(
  found: Counterexample,
  context: OutcomeContext,
  style: Style,
): string {
  const diagram = picture(found, context);
  const parts = diagram ? [diagram] : [TOO_LARGE, table(found, context, found.violation, style)];
  return renderExecution(found, context, parts);
}

const TOO_LARGE = '  The diagram is too large for a terminal. Use "sameview run … -o FILE.svg".\n';

function renderExecution(
  { execution }: Outcome,
  { sent, names = DEFAULT_NAMES }: OutcomeContext,
  parts: readonly string[],
): string {
  const byzantineSends = describeByzantineSends(execution, sent, names).map(
    (line) => `  ${line}\n`,
  );
  const all = [`  ${truncatedNotation(execution, names)}\n`, ...parts, byzantineSends.join('')];
  return all.filter((it) => it !== '').join('\n');
}

function table(
  outcome: Outcome,
  context: OutcomeContext,
  violation: Violation | undefined,
  style: Style,
): string {
  const { inputs } = outcome.execution;
  const names = namesFor(context.model, context.names ?? DEFAULT_NAMES);
  const marked = violation === undefined ? [] : involvedProcesses(violation);
  const shown = inputs.length <= MAX_ROWS ? [...inputs.keys()] : marked;
  const rows = shown.map((p): Cell[] => {
    const words = decisionText(outcome, p, names);
    const decision: Cell = marked.includes(p) ? { words, meaning: 'bad' } : words;
    return [
      processName(names, p),
      `input ${valueName(names, inputs[p]!)}`,
      failureText(outcome.execution, p, context),
      decision,
    ];
  });
  const rest = inputs.length - shown.length;
  const more = rest === 0 ? '' : `  and ${count(rest, 'more process', 'more processes')}\n`;
  return columns(rows, style) + more;
}

function decisionText(outcome: Outcome, process: number, names: Names): string {
  const decision = outcome.decisions[process];
  if (decision !== undefined) return `decides ${describeDecision(decision, names.values)}`;
  return correctProcesses(outcome).includes(process) ? 'decides nothing' : '';
}

/** The text diagram, if the model is small enough for a terminal. */
function picture(outcome: Outcome, { model, sent, names }: OutcomeContext): string | undefined {
  const { n, rounds } = model;
  if (n > MAX_DRAWN.n || n * n * rounds > MAX_DRAWN.slots) return undefined;
  const run = sentRun(outcome.execution, rounds, sent);
  const drawn = outcomePicture(outcome, model, {
    run,
    names: namesFor(model, names ?? DEFAULT_NAMES),
  });
  const text = render(sent ? withLabelNote(drawn, run) : drawn, {
    format: 'text',
    width: { kind: 'plain', value: 78 },
  });
  return text.replace(/^(?=.)/gm, '  ');
}

function failureText(execution: Execution, process: number, context: OutcomeContext): string {
  const crash = execution.crashes.find((it) => it.process === process);
  return [
    byzantineIn(execution).has(process) ? 'Byzantine' : omittingText(process, execution),
    missingText(execution, process, context),
    ...(crash === undefined ? [] : [crashText(execution, crash, context)]),
  ]
    .filter((it) => it !== '')
    .join(', ');
}

/** The messages to a process that were sent, but lost by the network. */
function missingText({ omissions = [] }: Execution, to: number, context: OutcomeContext): string {
  const { sent, names = DEFAULT_NAMES } = context;
  const incoming = sent?.filter((it) => it.to === to);
  const lost = omissions.filter(
    ({ kind, peers, process, round }) =>
      !isFault(kind) &&
      peers.includes(to) &&
      (incoming?.some((it) => it.from === process && it.round === round) ?? true),
  );
  if (lost[0] === undefined) return '';
  const misses = sent === undefined ? 'may miss' : 'misses';
  return lost.length > 1
    ? `${misses} ${lost.length} messages`
    : `${misses} ${processName(names, lost[0].process)}'s round-${lost[0].round} message`;
}

/** A crash lists the processes it could still reach, but the algorithm may send to fewer. */
function crashText(
  execution: Execution,
  crash: Crash,
  { sent, names = DEFAULT_NAMES }: OutcomeContext,
): string {
  const { process, round, reaches } = crash;
  const delivered = sent?.filter(
    (it) => it.from === process && it.round === round && !lossAt(execution, it),
  );
  const reached = delivered ? reaches.filter((p) => delivered.some(({ to }) => to === p)) : reaches;
  if (reached.length === 0) return `crashes in round ${round}, reaches no process`;
  const receivers = abbreviatedNames(reached, names).join(' ');
  return `crashes in round ${round}, ${delivered ? 'reaches' : 'can reach'} ${receivers}`;
}
