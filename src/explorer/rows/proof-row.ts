import type { Execution } from '../../kernel/model/execution.js';
import type { ProofLevel } from '../../proof/levels/level.js';
import { levelAction } from '../../proof/levels/level-words.js';
import { moreSteps, rowCuts } from '../../proof/levels/row-cuts.js';
import type { Names } from '../../support/text/names.js';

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
  /** Why the step holds, such as `step 1`. */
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

/** The parts of a ≈. `describe` can give a sign a basis and a peak. */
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
      return { isLink, witness, words: levelAction(part, names), opens: part, ...describe(part) };
    },
  };
}

export function listedRow({ executions, signs }: ShownRow): ProofRow {
  return { size: signs.length, execution: (i) => executions[i]!, sign: (i) => signs[i]! };
}

/** A longer row leaves out its middle. */
const MAX_SIGNS = 5;

/** Keeps the key steps of a long row, and the one at `focus`. */
export function shownPart(row: ProofRow, focus = 0): ShownRow {
  const { size } = row;
  const cuts =
    size <= MAX_SIGNS
      ? rowCuts(size, [], size)
      : rowCuts(size, [focus, ...keySteps(size, (i) => row.execution(i).execution)]);
  const signs = cuts.slice(1).map((end, i): RowSign => {
    const start = cuts[i]!;
    if (end === start + 1) return row.sign(start);
    return { isLink: false, words: moreSteps(end - start), hides: (start + end - 1) >> 1 };
  });
  return { executions: cuts.map((i) => row.execution(i)), signs };
}

/** The first and last step of a row, and the one that changes the inputs, if only one does. */
export function keySteps(size: number, executionAt: (index: number) => Execution): number[] {
  const inputsAt = (index: number): string => executionAt(index).inputs.join();
  const first = inputsAt(0);
  // Bisection avoids building every execution of the row.
  let before = 0;
  let after = size;
  while (after > before + 1) {
    const middle = (before + after) >> 1;
    if (inputsAt(middle) === first) before = middle;
    else after = middle;
  }
  return inputsAt(after) === inputsAt(size) ? [0, before, size - 1] : [0, size - 1];
}
