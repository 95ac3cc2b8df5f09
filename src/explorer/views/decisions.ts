import type { Board, WrongDecisions } from '../../draw/board/board.js';
import type { Decisions } from '../../draw/execution-diagram.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { RefutedAlgorithm } from '../subject/subject.js';

/** What the processes decide in an execution, and which decisions break a rule. */
export type ShownDecisions = Pick<Board, 'decisions' | 'wrong'>;

/**
 * The user chooses what all decide in α^0. Along the chain this never changes, so it is wrong at
 * one of the ends: validity demands 0 at the first one and 1 at the last one.
 */
export function forcedDecisions(
  choice: '0' | '1',
  { inputs }: Execution,
  end: 'first' | 'last' | undefined,
): ShownDecisions {
  const decisions = inputs.map(() => choice);
  const demanded = end === undefined ? choice : end === 'first' ? '0' : '1';
  if (demanded === choice) return { decisions };
  const processes = [...inputs.keys()];
  return { decisions, wrong: { processes, demanded } };
}

/** What an algorithm decides in execution `index` of the chain, as far as that is known. */
export function algorithmDecisions(
  { samples, tipping }: RefutedAlgorithm,
  { inputs, crashes }: Execution,
  index: bigint,
  witness: number | undefined,
): ShownDecisions {
  const faulty = new Set(crashes.map(({ process }) => process));
  const exact = tipping && decisionsAt(tipping, index);
  if (exact !== undefined) {
    const decisions = exact.map((it) => (it === null ? '–' : String(it.value)));
    return { decisions, wrong: wrongDecisions(decisions, faulty, witness) };
  }
  const decides = samples.find((sample) => sample.index === String(index))?.decides ?? 'broken';
  return { decisions: inputs.map(() => (decides === 'broken' ? '?' : decides)) };
}

function decisionsAt(
  { link, before, after }: NonNullable<RefutedAlgorithm['tipping']>,
  index: bigint,
): Decisions | undefined {
  if (index === BigInt(link)) return after;
  return index === BigInt(link) - 1n ? before : undefined;
}

/** The correct processes that decide otherwise than the witness, or not at all. */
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
