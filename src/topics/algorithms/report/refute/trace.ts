import { columns } from '../../../../report/table.js';
import { count } from '../../../../support/text/count.js';
import { type Names, processName } from '../../../../support/text/names.js';
import { abbreviatedNames } from '../../../../support/text/spans.js';
import type {
  TracedMessage,
  TracedRound,
  TracedStep,
} from '../../engine/runtime/simulator/trace.js';
import { shownTrace } from './shown-trace.js';

/*
 * The text of `--trace`. A step's marks say which of its messages, state and decision led to the
 * violation. A message's `peers` are its receivers if it is sent, and its senders if it is
 * received.
 */

/** Maximum number of processes shown per round. */
const MAX_ROWS = 20;

const WIDTH = 100;

const MARK = '←';

/** Up to 80 characters that end before a space, or else any 80. */
const LINE = /\S.{0,79}(?= |$)|\S{80}/gu;

/** Renders one table per round with the messages and state of each process. */
export function renderTrace(rounds: readonly TracedRound[], names: Names): string {
  const n = rounds[0]?.steps.length ?? 0;
  const isMarked = rounds.some(({ steps }) => steps.some((it) => it.marks));
  return [
    ...shownTrace(rounds, names).map((it) => roundText(withMarks(it), n, names)),
    ...(isMarked ? [`${MARK} marks what led to the violation.\n`] : []),
  ].join('\n');
}

/** Adds the marks to the texts, and lists the marked messages that are missing. */
function withMarks({ round, steps }: TracedRound): TracedRound {
  const marked = (text: string | undefined, isMarked: boolean) =>
    text !== undefined && isMarked ? `${text} ${MARK}` : text;
  return {
    round,
    steps: steps.map(({ marks, ...step }) => {
      if (marks === undefined) return step;
      return {
        ...step,
        sends: markedMessages(step.sends, marks.sends),
        receives: markedMessages(step.receives, marks.receives),
        state: marked(step.state, marks.state),
        decides: marked(step.decides, marks.decides),
      };
    }),
  };
}

function markedMessages(
  all: readonly TracedMessage[],
  marks: readonly number[],
): readonly TracedMessage[] {
  return splitByMarks(all, marks).map(({ message, peers, isMarked }) => ({
    message: isMarked ? `${message} ${MARK}` : message,
    peers,
  }));
}

/** Separates each message's marked peers from the others, and adds the marked missing messages. */
export function splitByMarks(
  all: readonly TracedMessage[],
  marks: readonly number[],
): readonly (TracedMessage & { readonly isMarked: boolean })[] {
  const missing = marks.filter((p) => !all.some(({ peers }) => peers.includes(p)));
  return [...all, { message: '(missing)', peers: missing }]
    .flatMap(({ message, peers }) =>
      [false, true].map((isMarked) => ({
        message,
        peers: peers.filter((p) => marks.includes(p) === isMarked),
        isMarked,
      })),
    )
    .filter(({ peers }) => peers.length > 0)
    .sort((a, b) => a.peers[0]! - b.peers[0]!);
}

function roundText({ round, steps }: TracedRound, n: number, names: Names): string {
  const shown = steps.slice(0, MAX_ROWS);
  const table = asTable(shown, n, names);
  const fits = table.split('\n').every((line) => line.length <= WIDTH);
  const rest = steps.length - MAX_ROWS;
  return (
    `${round === 0 ? 'Initial states' : `Round ${round}`}\n` +
    (fits ? table : asList(shown, n, names)) +
    (rest > 0 ? `  and ${count(rest, 'more process', 'more processes')}\n` : '')
  );
}

/** Omits empty columns. */
function asTable(steps: readonly TracedStep[], n: number, names: Names): string {
  const shown = PARTS.filter(([, textsOf]) =>
    steps.some((step) => textsOf(step, n, names).length > 0),
  );
  const rows = steps.map((step) => [
    processName(names, step.process),
    ...shown.map(([, textsOf]) => textsOf(step, n, names).join('; ')),
  ]);
  return columns([['', ...shown.map(([heading]) => heading)], ...rows]);
}

/** Puts each message and state on separate lines. */
function asList(steps: readonly TracedStep[], n: number, names: Names): string {
  const wrapped = (text: string) =>
    (text.match(LINE) ?? []).map((line, i) => (i === 0 ? line : `  ${line}`));
  const rowsOf = (step: TracedStep) =>
    PARTS.flatMap(([heading, textsOf]) =>
      textsOf(step, n, names)
        .flatMap(wrapped)
        .map((line, i) => [i === 0 ? heading : '', line]),
    ).map((row, i) => [i === 0 ? processName(names, step.process) : '', ...row]);
  return columns(steps.flatMap(rowsOf));
}

const PARTS: readonly (readonly [
  head: string,
  textsOf: (step: TracedStep, n: number, names: Names) => readonly string[],
])[] = [
  ['sends', ({ sends }, n, names) => messageTexts(sends, n, names)],
  ['receives', ({ receives }, n, names) => messageTexts(receives, n, names)],
  ['decides', ({ decides }) => (decides === undefined ? [] : [decides])],
  ['state', ({ state = 'crashes' }) => [state]],
];

/** For example, "p0: [ 0 ]", "p2 p3: [ 1 ]", or "all: [ 1 ]" for all other processes. */
export function messageTexts(
  messages: readonly TracedMessage[],
  n: number,
  names: Names,
): readonly string[] {
  return messages.map(({ message, peers }) => {
    const isAll = peers.length === n - 1 && n > 2;
    return `${isAll ? 'all' : abbreviatedNames(peers, names).join(' ')}: ${message}`;
  });
}
