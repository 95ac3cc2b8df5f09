import type { Execution } from '../../kernel/model/execution.js';
import type { IndexSum, IndexValues } from './index-expression.js';

/**
 * An execution whose numbers may be indices, as in `C_{k-1} p_k@1:p_1..p_j`: a name or the inputs,
 * followed by failures. `Definitions` turns it into an execution, given its variables' values.
 */
export interface ExecutionPattern {
  readonly start: NamePattern | InputsPattern | LiteralStart;
  readonly failures: readonly FailureTemplate[];
  /** In the order in which they first occur. */
  readonly variables: readonly string[];
  /** The offset in its line. */
  readonly at: number;
}

export interface NamePattern {
  readonly kind: 'name';
  /** A capital or Greek letter, with its primes. */
  readonly letter: string;
  readonly lower: readonly IndexSum[];
  readonly upper: readonly IndexSum[];
}

/** Inputs such as `1^k 0^{n-k}`. A run without a length is one input. */
interface InputsPattern {
  readonly kind: 'inputs';
  readonly runs: readonly { readonly value: number; readonly length: IndexSum | undefined }[];
}

/** An execution in plain notation, where a pattern is needed. */
interface LiteralStart {
  readonly kind: 'literal';
  readonly execution: Execution;
  readonly text: string;
}

/** One number, or the numbers from `from` to `to`. */
export interface IndexRange {
  readonly from: IndexSum;
  readonly to?: IndexSum | undefined;
  /** Set if no second term has shown the direction of the range, so that it was guessed. */
  readonly hasOneTerm?: boolean;
  /** Set if it was guessed to count down, so that its author wrote `to` first. */
  readonly isReversed?: boolean;
  /** The term before an ellipsis that suggests a larger step, as the 1 does in `1, 3, …, n`. */
  readonly skipsFrom?: IndexSum;
}

export interface FailureTemplate {
  readonly process: IndexSum;
  /** `@` for a crash, or the sign of an omission. */
  readonly sign: string;
  readonly rounds: IndexRange;
  /** Whether the failure reaches the listed processes (`:`), all others (`-`), or none. */
  readonly listSign: string;
  readonly listed: readonly IndexRange[];
}

/** The indices in each part of a pattern: in its start, and in each failure. */
export function indicesByPart({
  start,
  failures,
}: Pick<ExecutionPattern, 'start' | 'failures'>): readonly (readonly IndexSum[])[] {
  const ends = ({ from, to }: IndexRange): readonly IndexSum[] => (to ? [from, to] : [from]);
  const runs = start.kind === 'inputs' ? start.runs.flatMap((it) => it.length ?? []) : [];
  return [
    start.kind === 'name' ? [...start.lower, ...start.upper] : runs,
    ...failures.map((it) => [it.process, ...ends(it.rounds), ...it.listed.flatMap(ends)]),
  ];
}

/** Writes a pattern with the indices that its author wrote, or else with their values. */
export function formatPattern({ start, failures }: ExecutionPattern, values?: IndexValues): string {
  const text = (index: IndexSum): string => (values ? String(index.valueIn(values)) : index.text);
  const script = (sign: string, indices: readonly IndexSum[]): string =>
    indices.length === 0 ? '' : sign + braced(indices.map(text).join(','));
  const process = (index: IndexSum): string =>
    /\D/.test(text(index)) ? `p${script('_', [index])}` : `p${text(index)}`;
  const round = (index: IndexSum): string => script('', [index]);
  const size = ({ from, to }: IndexRange): number | undefined =>
    values && to && to.valueIn(values) - from.valueIn(values) + 1;
  const range = (it: IndexRange, write: (index: IndexSum) => string): string =>
    it.to && size(it) !== 1 ? `${write(it.from)}..${write(it.to)}` : write(it.from);
  const written = failures.flatMap(({ process: own, sign, rounds, listSign, listed }) => {
    // A range skips the failing process.
    const isOwn = (it: IndexRange): boolean => size(it) === 1 && text(it.from) === text(own);
    const peers = listed.filter((it) => size(it) !== 0 && !isOwn(it));
    const list = peers.map((it) => range(it, process)).join(',');
    const before = list === '' && listSign === ':' ? '' : listSign;
    return size(rounds) === 0
      ? []
      : `${process(own)}${sign}${range(rounds, round)}${before}${list}`;
  });
  if (start.kind === 'literal') return start.text;
  const head =
    start.kind === 'name'
      ? start.letter + script('_', start.lower) + script('^', start.upper)
      : start.runs
          .map(({ value, length }) => (length ? `${value}^${runLength(text(length))} ` : value))
          .join('')
          .trimEnd();
  return [head, ...written].join(' ');
}

/** The name that a pattern consists of, unless it also has failures. */
export function bareNameOf(pattern: ExecutionPattern | undefined): NamePattern | undefined {
  return pattern?.start.kind === 'name' && pattern.failures.length === 0
    ? pattern.start
    : undefined;
}

export function formatName(name: NamePattern): string {
  return formatPattern({ start: name, failures: [], variables: [], at: 0 });
}

function braced(indices: string): string {
  return /[+,-]/.test(indices) ? `{${indices}}` : indices;
}

function runLength(index: string): string {
  return index.length > 1 ? `{${index}}` : index;
}
