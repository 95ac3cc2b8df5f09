import type {
  TracedMessage,
  TracedRound,
  TracedStep,
} from '../../refute/runtime/simulator/trace.js';
import { count } from '../../text/count.js';
import { columns } from '../table.js';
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
export function renderTrace(rounds: readonly TracedRound[], first = 0): string {
  const n = rounds[0]?.steps.length ?? 0;
  const isMarked = rounds.some(({ steps }) => steps.some((it) => it.marks));
  return [
    ...shownTrace(rounds, first).map((it) => roundText(numberedFrom(first, withMarks(it)), n)),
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

/** Shifts the numbers of the processes and their peers for display. */
function numberedFrom(first: number, { round, steps }: TracedRound): TracedRound {
  const shift = (messages: readonly TracedMessage[]) =>
    messages.map((it) => ({ ...it, peers: it.peers.map((p) => p + first) }));
  return {
    round,
    steps: steps.map((it) => ({
      ...it,
      process: it.process + first,
      sends: shift(it.sends),
      receives: shift(it.receives),
    })),
  };
}

function roundText({ round, steps }: TracedRound, n: number): string {
  const shown = steps.slice(0, MAX_ROWS);
  const table = asTable(shown, n);
  const fits = table.split('\n').every((line) => line.length <= WIDTH);
  const rest = steps.length - MAX_ROWS;
  return (
    `${round === 0 ? 'Initial states' : `Round ${round}`}\n${fits ? table : asList(shown, n)}` +
    (rest > 0 ? `  and ${count(rest, 'more process', 'more processes')}\n` : '')
  );
}

/** Omits empty columns. */
function asTable(steps: readonly TracedStep[], n: number): string {
  const shown = PARTS.filter(([, textsOf]) => steps.some((step) => textsOf(step, n).length > 0));
  const rows = steps.map((step) => [
    `p${step.process}`,
    ...shown.map(([, textsOf]) => textsOf(step, n).join('; ')),
  ]);
  return columns([['', ...shown.map(([heading]) => heading)], ...rows]);
}

/** Puts each message and state on separate lines. */
function asList(steps: readonly TracedStep[], n: number): string {
  const wrapped = (text: string) =>
    (text.match(LINE) ?? []).map((line, i) => (i === 0 ? line : `  ${line}`));
  const rowsOf = (step: TracedStep) =>
    PARTS.flatMap(([heading, textsOf]) =>
      textsOf(step, n)
        .flatMap(wrapped)
        .map((line, i) => [i === 0 ? heading : '', line]),
    ).map((row, i) => [i === 0 ? `p${step.process}` : '', ...row]);
  return columns(steps.flatMap(rowsOf));
}

const PARTS: readonly (readonly [
  head: string,
  textsOf: (step: TracedStep, n: number) => readonly string[],
])[] = [
  ['sends', ({ sends }, n) => messageTexts(sends, n)],
  ['receives', ({ receives }, n) => messageTexts(receives, n)],
  ['decides', ({ decides }) => (decides === undefined ? [] : [decides])],
  ['state', ({ state = 'crashes' }) => [state]],
];

/** For example, "p0: [ 0 ]", "p2 p3: [ 1 ]", or "all: [ 1 ]" for all other processes. */
export function messageTexts(messages: readonly TracedMessage[], n: number): readonly string[] {
  return messages.map(({ message, peers }) => {
    const isAll = peers.length === n - 1 && n > 2;
    return `${isAll ? 'all' : peers.map((p) => `p${p}`).join(' ')}: ${message}`;
  });
}
