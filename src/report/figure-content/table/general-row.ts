import type { TableCell, TableRow } from '../../../draw/table/table.js';
import { tableWords } from '../../../draw/table/table.js';
import type { Execution, Model } from '../../../kernel/index.js';
import { textbookNameIn } from '../../../model/notation/parse.js';
import { resolvePattern } from '../../../proof/read/execution.js';
import { compare } from '../../../similarity/link/comparison.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { list } from '../../../support/text/list.js';
import { type Names, processName, valueName } from '../../../support/text/names.js';
import { isWordless } from '../wordless.js';
import type { PlannedRow, PlannedStep, TableOptions } from './planned-row.js';
import { tableRow } from './table-row.js';

/** A row of a figure for any n. Its executions have one round and at most one crash. */
export interface GeneralRow extends Pick<PlannedRow, 'role' | 'label' | 'explanation' | 'remark'> {
  /**
   * The indices of the processes, counted from 0, as in `0..i-1 i i+1..n-1`. A range has a line for
   * each of its ends. Its processes must behave alike, and it may have one of them or none.
   */
  readonly lines: string;
  /** The number of lines that miss p_i's message in α_j^i and β_j^i. */
  readonly j?: number;
  /** The textbook's names, with one of the `SIGNS` and a space on each side of it between two. */
  readonly chain: string;
  /** The case that the diagrams show, as a formula. It stays in a figure without sentences. */
  readonly condition?: string;
  /** Additions to the steps, by their positions in the row. */
  readonly steps?: Readonly<Record<number, Partial<PlannedStep & Pick<TableCell, 'brace'>>>>;
}

const CONNECTED = { kind: 'connected', witness: undefined } as const;

/** No fixed process is a witness for every n, i and j, so a link names none. */
const SIGNS: Readonly<Record<string, Partial<PlannedStep>>> = {
  '∼': { relation: { kind: 'similar', witness: undefined }, marks: 'changes' },
  ',': { marks: 'changes' },
  '≈': { relation: CONNECTED },
  '≈⋯≈': { relation: CONNECTED },
};

/**
 * Draws a row from a stand-in that has one process for each line. The kernel checks each ∼ on that
 * stand-in, and chooses every = and ≠.
 */
export function generalRow(row: GeneralRow, options: TableOptions): TableRow {
  const names = lineNames(row.lines, options.names);
  const indices = row.lines.split(/ |\.\./);
  const model: Model = { n: indices.length, f: 1, rounds: 1 };
  const variables = { i: indices.indexOf('i'), j: row.j ?? 0 };

  const words = row.chain.split(' ');
  const signs = ['', ...words.filter((_, at) => at % 2 === 1)];
  const steps = signs.map((sign, at): PlannedStep => {
    const name = itemAt(words, 2 * at);
    const execution = standIn(name, model, variables);
    return {
      execution,
      index: BigInt(at),
      name,
      marks: 'none',
      ...SIGNS[sign],
      ...row.steps?.[at],
    };
  });
  assertLinksHold(steps, model);

  const hasCrash = steps.some(({ execution }) => execution.crashes.length > 0);
  const { messages = hasCrash ? 'silenced' : 'all' } = options;
  const built = tableRow({ ...row, steps }, model, { ...options, messages, names });
  const cells = built.cells.map((cell, at) => ({
    ...cell,
    diagram: { ...cell.diagram, hasRanges: true },
    summary: summaryOf(itemAt(steps, at).execution, names, options),
    ellipsis: signs[at]?.includes('⋯') ? signs[at] : undefined,
    brace: row.steps?.[at]?.brace,
  }));

  if (options.caption !== false && !isWordless(options)) {
    return { ...built, cells };
  }
  const remark = row.condition === undefined ? undefined : tableWords(row.condition);
  return { ...built, cells, explanation: undefined, remark };
}

/** Returns a process's index in the reader's numbering. k is whatever number its process has. */
export function shiftedIndex(index: string, { first = 0 }: Names = {}): string {
  const [, variables = '', constant = '0'] = /^(.*?)([+-]?\d+)?$/.exec(index) ?? [];
  const sum = Number(constant) + (variables === 'k' ? 0 : first);
  if (variables === '') {
    return `${sum}`;
  }
  return sum === 0 ? variables : `${variables}${sum > 0 ? '+' : ''}${sum}`;
}

/** Names the process with an index such as `i-1`, which is counted from 0. */
export function generalProcess(index: string, names: Names | undefined): string {
  const shifted = shiftedIndex(index, names);
  return shifted.length > 1 ? `p_{${shifted}}` : `p_${shifted}`;
}

function lineNames(lines: string, names: Names | undefined): Names {
  const ends = lines.split(/ |(?<=\.\.)/);
  return {
    ...names,
    processes: ends.map((end) => generalProcess(end.replace('..', ''), names)),
    dots: ends.flatMap((end, line) => (end.endsWith('..') ? line : [])),
  };
}

function standIn(name: string, model: Model, variables: Record<'i' | 'j', number>): Execution {
  const start = textbookNameIn(name);
  const pattern = start && { start, failures: [], variables: [], at: 0 };
  const resolved = pattern && resolvePattern(pattern, model, 0, variables);
  if (resolved?.kind !== 'execution') {
    throw new Error(`${name} has no stand-in`);
  }
  return resolved.execution;
}

function assertLinksHold(steps: readonly PlannedStep[], model: Model): void {
  for (const [at, { relation, execution, name }] of steps.entries()) {
    const before = relation?.kind === 'similar' ? itemAt(steps, at - 1) : undefined;
    if (before && compare(model, before.execution, execution).witnesses.length === 0) {
      throw new Error(`the kernel rejects the link to ${name}`);
    }
  }
}

/** Describes an execution by ranges of processes, for readers who cannot see it. */
function summaryOf({ inputs, crashes }: Execution, names: Names, { values }: TableOptions): string {
  const ranges = inputs.flatMap((input, line) => {
    const ends = names.dots?.includes(line) ? [line, line + 1] : [line];
    const name = ends.map((end) => processName(names, end)).join(' to ');
    return names.dots?.includes(line - 1) ? [] : { line, name, input: valueName(names, input) };
  });
  const given = ranges.map(({ name, input }) => `${input} for ${name}`);

  const failures = crashes.map(({ process, reaches }) => {
    const reached = ranges.filter(({ line }) => reaches.includes(line)).map(({ name }) => name);
    return `${processName(names, process)} crashes after reaching ${list(reached) || 'nobody'}`;
  });
  const failure = failures[0] ?? 'nothing fails';
  return values === false ? failure : `the input is ${list(given)}, and ${failure}`;
}
