import type { MessageSlot } from '../../model/failures/delivery.js';
import type { Comparison } from '../../similarity/link/comparison.js';
import { DEFAULT_NAMES, type Names, processName, valueName } from '../../support/text/names.js';
import type { Arrow, Diagram, Mark } from '../model/diagram.js';
import type { Spot } from '../model/grid.js';

/**
 * The interactive space-time diagram of one execution, as the lesson and the explorer show it. It
 * marks the differences from the previous execution, and has handles that the reader can tap.
 */
export interface Board {
  /** Compares the previous execution (`first`) with the one that is drawn (`second`). */
  readonly comparison: Comparison;
  readonly names?: Names | undefined;
  /** The names of the values from 0, if only the legend has room for them. */
  readonly valueLegend?: readonly string[] | undefined;
  /**
   * What orange marks: nothing, who notices the last change (`step`), or who learns of the only
   * input 0 (`zero`). With `zero`, the first execution is the same one with all inputs 1, so a
   * process knows the 0 exactly if its two views differ.
   */
  readonly marks: 'none' | 'step' | 'zero';
  /** What each process decides; `?` if only the algorithm knows. */
  readonly decisions: readonly string[];
  readonly wrong?: WrongDecisions | undefined;
  /**
   * What an algorithm does in the execution, with a column for every round. The board then shows
   * this diagram's messages, decisions and marks.
   */
  readonly run?: Diagram | undefined;
  /** The witness whose line is highlighted. Defaults to every witness. */
  readonly viewer?: number | undefined;
  /** Set if the faulty processes are Byzantine. Returns undefined for a correct sender. */
  readonly tampering?: ((message: MessageHandle) => Tampering | undefined) | undefined;
  /** The reader is at the end of this round, and later messages are faint. 0 is the start. */
  readonly round?: number;
  readonly handles?: readonly Handle[];
  /** A label that points the reader to one handle. */
  readonly cue?: { readonly handle: Handle; readonly words: string } | undefined;
}

/** What a Byzantine process sends, and how that differs from the algorithm's own message. */
export type Tampering = Pick<Arrow, 'label' | 'tampered'>;

/** The processes whose decision violates a rule, and the value that the rule requires. */
export interface WrongDecisions {
  readonly processes: readonly number[];
  readonly demanded: string;
}

/** A part of the board that can be touched. */
export type Handle =
  { readonly kind: 'input' | 'decision'; readonly process: number } | MessageHandle;

export interface MessageHandle {
  readonly kind: 'message';
  /** The sender. */
  readonly process: number;
  readonly to: number;
  readonly round: number;
}

/** A short name: `i0` is p0's input, `d1` p1's decision, `031` goes from p0 to p3 in round 1. */
export function handleName(handle: Handle): string {
  return handle.kind === 'message'
    ? `${handle.process}${handle.to}${handle.round}`
    : `${handle.kind[0]}${handle.process}`;
}

/** Where a message's arrow starts and ends in the diagram's grid. */
export function spotsOf({ process, to, round }: MessageHandle): Record<'from' | 'to', Spot> {
  const column = round - 1;
  return { from: { row: process, column, side: 'start' }, to: { row: to, column, side: 'end' } };
}

export function handleOf({ from, to, round }: MessageSlot): MessageHandle {
  return { kind: 'message', process: from, to, round };
}

export function slotOf({ process, to, round }: MessageHandle): MessageSlot {
  return { from: process, to, round };
}

export function messageOf({ from, to }: Arrow): MessageHandle {
  return { kind: 'message', process: from.row, to: to.row, round: from.column + 1 };
}

/** A message on the board. `isNews` is set if it differs from the previous execution's. */
export interface BoardMessage extends MessageHandle {
  readonly arrives: boolean;
  readonly isNews: boolean;
}

/**
 * The messages to processes that are still running. A crash shows lost messages only in the round
 * in which it happens, unless a later loss is news.
 */
export function boardMessages({ comparison, marks, run }: Board): readonly BoardMessage[] {
  if (run)
    return run.arrows
      .filter(({ fate }) => fate !== 'unseen')
      .map((it) => ({ ...messageOf(it), arrives: it.fate === 'received', isNews: false }));
  const { model, processes, first, second, viewsDiffer } = comparison;
  const between = (process: number, to: number, round: number): readonly BoardMessage[] => {
    if (process === to || !second.pattern.computes(to, round)) return [];
    const arrives = second.pattern.hears(to, process, round);
    const isChanged = arrives !== first.pattern.hears(to, process, round);
    const carriesDifference = arrives && viewsDiffer(process, round - 1);
    const alreadyKnowsZero = marks === 'zero' && viewsDiffer(to, round - 1);
    const isCompared = marks !== 'none' && first.pattern.computes(to, round);
    // A message is news if it arrives in only one execution, or if its sender's view already
    // differs. When tracing the 0, only messages to processes that do not know it yet count.
    const isNews = isCompared && !alreadyKnowsZero && (isChanged || carriesDifference);
    const senderCrashedEarlier = (second.crashOf(process)?.round ?? round) < round;
    return senderCrashedEarlier && !isNews
      ? []
      : [{ kind: 'message', process, to, round, arrives, isNews }];
  };
  return Array.from({ length: model.rounds }, (_, k) =>
    processes.flatMap((from) => processes.flatMap((to) => between(from, to, k + 1))),
  ).flat();
}

/** The mark of a process's decision in an algorithm's run. */
export function decisionOf({ run }: Board, p: number): Mark | undefined {
  return run?.marks.find(({ kind, at }) => kind === 'decide' && at.row === p);
}

/** The round after which a process decides, if that is before the last round. It can be 0. */
export function earlyDecisionRound(board: Board, p: number): number | undefined {
  const at = decisionOf(board, p)?.at;
  const round = at && at.column + Number(at.side === 'end');
  return round === board.comparison.model.rounds ? undefined : round;
}

export function byzantineOn({ comparison: { processes, second }, tampering }: Board): number[] {
  return tampering ? processes.filter((p) => second.pattern.isFaulty(p)) : [];
}

/** The label at the end of a process's line. */
export interface LineEnd {
  /** Shown only in a table of views. */
  readonly sign: '' | '=' | '≠';
  readonly words: string;
}

export function lineEnd({ comparison, marks, wrong, tampering }: Board, p: number): LineEnd {
  const { first, second, comparisons } = comparison;
  const { faulty, witness } = comparisons[p]!;
  if (second.pattern.isFaulty(p))
    return { sign: '', words: second.crashOf(p) ? 'crashed' : tampering ? 'Byzantine' : 'faulty' };
  if (wrong?.processes.includes(p)) return { sign: '', words: `must be ${wrong.demanded}` };
  if (marks === 'none') return { sign: '', words: '' };
  if (marks === 'zero') return { sign: '', words: witness ? 'knows only 1' : 'knows the 0' };
  // The process is correct in this execution, so it was faulty in the previous one.
  if (faulty)
    return { sign: '', words: first.crashOf(p) ? 'no crash this time' : 'correct this time' };
  return witness ? { sign: '=', words: 'same view' } : { sign: '≠', words: 'notices' };
}

/** Describes the board for a screen reader. */
export function boardText(board: Board): string {
  const { processes, second } = board.comparison;
  const { names = DEFAULT_NAMES } = board;
  const lines = processes.map((p) => {
    const value = board.decisions[p] === '–' ? 'nothing' : board.decisions[p];
    const decides = value === '?' ? 'decision unknown' : `decides ${value}`;
    const [crash, round] = [second.crashOf(p), earlyDecisionRound(board, p)];
    const early = round === undefined ? '' : `${decides} after round ${round}`;
    const end = crash
      ? [early, `crashes in round ${crash.round}`]
      : [early || decides, lineEnd(board, p).words];
    const name = processName(names, p);
    const input = valueName(names, second.execution.inputs[p]!);
    return `${name} has input ${input}, ${end.filter(Boolean).join(', ')}.`;
  });
  const messages = boardMessages(board);
  const lost = messages
    .filter(({ arrives }) => !arrives)
    .map((it) => `Lost: ${messageText(it, names)}.`);
  const path = (board.run?.arrows ?? [])
    .filter((it) => board.run?.violation && (it.changed || it.tampered || it.emphasis === 'lit'))
    .map((it) => messageText(messageOf(it), names));
  const pathSentences = path.length > 0 ? [`Led to the violation: ${path.join(', ')}.`] : [];
  return [...lines, ...lost, ...pathSentences].join(' ');
}

export function messageText(
  { process, to, round }: MessageHandle,
  names: Names = DEFAULT_NAMES,
): string {
  return `${processName(names, process)}’s round-${round} message to ${processName(names, to)}`;
}
