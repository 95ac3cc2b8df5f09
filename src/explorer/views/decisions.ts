import type { Board, WrongDecisions } from '../../draw/board/board.js';
import type { Decisions } from '../../draw/model/execution-diagram.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { ComparedExecution, Comparison } from '../../similarity/link/comparison.js';
import { groupBy } from '../../support/collections/groups.js';
import { plural } from '../../support/text/count.js';
import { processNames } from '../../support/text/list.js';
import { DEFAULT_NAMES, type Names, processName, valueName } from '../../support/text/names.js';
import type { RefutedAlgorithm } from '../subject/subject.js';

/** What the processes decide in an execution, and which decisions break a rule. */
export type ShownDecisions = Pick<Board, 'decisions' | 'wrong'>;

/**
 * The user chooses what all processes decide in α^0. The decision never changes along the chain, so
 * it is wrong at one end, because validity requires 0 in the first execution and 1 in the last.
 */
export function forcedDecisions(
  choice: '0' | '1',
  { inputs }: Execution,
  end: 'first' | 'last' | undefined,
): ShownDecisions {
  const decisions = inputs.map(() => choice);
  const required = end === undefined ? choice : end === 'first' ? '0' : '1';
  if (required === choice) return { decisions };
  const processes = [...inputs.keys()];
  return { decisions, wrong: { processes, demanded: required } };
}

/** What an algorithm decides in execution `index` of the chain, as far as that is known. */
export function algorithmDecisions(
  { samples, tipping }: RefutedAlgorithm,
  { inputs, crashes }: Execution,
  index: bigint,
  witness: number | undefined,
  names: Names = DEFAULT_NAMES,
): ShownDecisions {
  const faulty = new Set(crashes.map(({ process }) => process));
  const exact = tipping && decisionsAt(tipping, index);
  if (exact !== undefined) {
    const decisions = exact.map((it) => (it === null ? '–' : valueName(names, it.value)));
    return { decisions, wrong: wrongDecisions(decisions, faulty, witness) };
  }
  const decides = samples.find((sample) => sample.index === String(index))?.decides ?? 'broken';
  const decision = decides === 'broken' ? '?' : valueName(names, Number(decides));
  return { decisions: inputs.map(() => decision) };
}

function decisionsAt(
  { link, before, after }: NonNullable<RefutedAlgorithm['tipping']>,
  index: bigint,
): Decisions | undefined {
  if (index === BigInt(link)) return after;
  return index === BigInt(link) - 1n ? before : undefined;
}

/** The correct processes that disagree with the witness or do not decide. */
function wrongDecisions(
  decisions: readonly string[],
  faulty: ReadonlySet<number>,
  witness: number | undefined,
): WrongDecisions | undefined {
  const right = decisions[witness ?? 0]!;
  const processes = decisions.flatMap((it, p) => (it === right || faulty.has(p) ? [] : [p]));
  if (processes.length === 0) return undefined;
  return { processes, demanded: right };
}

/** One execution of a link: its display name, and what each process decides in it. */
export interface DecidedExecution {
  readonly name: string;
  readonly decisions: Decisions;
}

/** What follows from a link for every algorithm that solves consensus. */
export function conclusion(witness: number, names: Names): string {
  const name = processName(names, witness);
  return `So ${name} decides the same value in both, and all correct processes agree with it.`;
}

/**
 * What follows from a link for an algorithm that does not solve consensus. The witness decides the
 * same value in both executions, so in one execution another process fails to agree with it.
 */
export function brokenConclusion(
  { first, second }: Comparison,
  witness: number,
  [before, after]: readonly [DecidedExecution, DecidedExecution],
  names: Names,
): string {
  const decided = before.decisions[witness]?.value;
  const violations = [
    ...describeViolations(first, before, witness, names),
    ...describeViolations(second, after, witness, names),
  ];
  const same = `${processName(names, witness)} is correct in both and has the same view`;
  if (decided === undefined) return `${same}, but it never decides, which violates termination.`;
  return [`${same}, so it decides ${valueName(names, decided)} in both.`, ...violations].join(' ');
}

/** Describes the processes that are correct in an execution but do not agree with the witness. */
function describeViolations(
  { pattern }: ComparedExecution,
  { name, decisions }: DecidedExecution,
  witness: number,
  names: Names,
): readonly string[] {
  const decided = (p: number) => decisions[p]?.value;
  const others = [...decisions.keys()].filter(
    (p) => !pattern.isFaulty(p) && decided(p) !== decided(witness),
  );
  return [...groupBy(others, decided)].map(([value, processes]) => {
    const one = processes.length;
    const [outcome, property] =
      value === undefined
        ? [`${plural(one, 'does', 'do')} not decide`, 'termination']
        : [`${plural(one, 'decides', 'decide')} ${valueName(names, value)}`, 'agreement'];
    const who = processNames(processes, names);
    return `But ${who} ${outcome} in ${name}, which violates ${property}.`;
  });
}
