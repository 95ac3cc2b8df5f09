import type { Execution } from '../../kernel/model/execution.js';
import type { ProofLevel } from '../../proof/levels/level.js';
import { grouped } from '../../support/text/count.js';
import type { Names } from '../../support/text/names.js';
import { actionOf } from '../views/level-reasons.js';

/** Executions with a sign between each two. They are built on demand, as there may be thousands. */
export interface ProofRow {
  /** The number of signs. */
  readonly size: number;
  readonly execution: (index: number) => RowExecution;
  /** The sign after the execution with the same index. */
  readonly sign: (index: number) => RowSign;
}

export interface RowExecution {
  readonly execution: Execution;
  readonly name: string | undefined;
  /** Its number in the chain, if the row shows what it must decide. */
  readonly index?: bigint | undefined;
}

/** The links between two executions of the chain. */
export type ChainSpan = Pick<ProofLevel, 'from' | 'to' | 'isLink'>;

export interface RowSign {
  readonly isLink: boolean;
  readonly witness?: number | undefined;
  /** What the step changes. */
  readonly words: string;
  /** Why the step holds, such as `move 2`. */
  readonly basis?: string | undefined;
  /** The most crashes in one execution of a ≈, if its ends do not show that many. */
  readonly peak?: number | undefined;
  /** The part of the chain that the sign opens. */
  readonly opens?: ProofLevel | undefined;
  /** The step's own links, if the part that it opens may have others too. */
  readonly span?: ChainSpan | undefined;
  /** Whether the author states no links for this ≈. */
  readonly isGap?: boolean | undefined;
  /** If the sign stands for steps that are left out, the index of the middle one. */
  readonly hides?: number;
}

/** The part of a row that is drawn. It has one more execution than signs. */
export interface ShownRow {
  readonly executions: readonly RowExecution[];
  readonly signs: readonly RowSign[];
}

/** The parts of a ≈. `describe` can give a sign other words, or a basis. */
export function rowOf(
  level: ProofLevel,
  names: Names,
  describe: (part: ProofLevel) => Partial<RowSign> = () => ({}),
): ProofRow {
  return {
    size: level.size,
    execution(i: number): RowExecution {
      const part = level.part(Math.max(0, i - 1));
      const [execution, index] = i === 0 ? [part.first, part.from] : [part.last, part.to];
      return { execution, name: level.nameOf(execution), index: level.parent ? undefined : index };
    },
    sign(i: number): RowSign {
      const part = level.part(i);
      const { isLink, witness } = part;
      return { isLink, witness, words: actionOf(part, names), opens: part, ...describe(part) };
    },
  };
}

export function listedRow({ executions, signs }: ShownRow): ProofRow {
  return { size: signs.length, execution: (i) => executions[i]!, sign: (i) => signs[i]! };
}

/** A longer row leaves out its middle. */
const MAX_SIGNS = 5;

/** Keeps the steps at both ends of a long row, and the one at `focus`. */
export function shownPart(row: ProofRow, focus = 0): ShownRow {
  const { size } = row;
  const wanted =
    size <= MAX_SIGNS
      ? Array.from({ length: size + 1 }, (_, i) => i)
      : [0, 1, focus, focus + 1, size - 1, size, ...(focus < 2 ? [2] : [])];
  const cuts = [...new Set(wanted)].sort((a, b) => a - b);
  const signs = cuts.slice(1).map((end, i): RowSign => {
    const start = cuts[i]!;
    if (end === start + 1) return row.sign(start);
    return { isLink: false, words: moreSteps(end - start), hides: (start + end - 1) >> 1 };
  });
  return { executions: cuts.map((i) => row.execution(i)), signs };
}

export function moreSteps(count: number): string {
  return `${grouped(count)} more steps`;
}
