import type { Execution } from '../../kernel/model/execution.js';
import { lossAt } from '../../model/failures/delivery.js';
import { isFailureFree, lostBy } from '../../model/failures/omissions.js';
import type { Excerpt } from '../../similarity/chain/excerpt.js';
import { stageBreaks } from './chain-picture.js';

/* Finds the shape of a chain's table from its executions alone, so that any proof can get one. */

/** What a link does. Any other link has no phase. */
export type LinkPhase = 'lose' | 'input' | 'restore';

export interface RowShape {
  /** The position in the excerpt of the row's first execution, and its column. */
  readonly start: number;
  readonly column: number;
  /** The only process whose messages are lost in this row. */
  readonly sender: number;
  /** The input that changes, with the position in the row of the first execution that has it. */
  readonly change: { readonly process: number; readonly at: number } | undefined;
  /** One entry for each link. */
  readonly phases: readonly (LinkPhase | undefined)[];
}

/**
 * The rows of an excerpt with one round. Undefined unless each of them changes at most one input,
 * and loses the messages of one sender.
 */
export function rowShapes(excerpt: Excerpt): readonly RowShape[] | undefined {
  const executions = excerpt.steps.map((it) => it.execution);
  const starts = [0, ...stageBreaks(excerpt)];
  const rows = starts.map((start, i) =>
    rowShape(executions.slice(start, (starts[i + 1] ?? Infinity) + 1), start),
  );
  if (!rows.every((it) => it !== undefined)) return undefined;
  const [first, second] = rows;
  if (second === undefined || isFailureFree(executions[0]!)) return rows;
  // A strip that starts in the middle of a row ends that row in the same column as the next one.
  return rows.with(0, {
    ...first!,
    column: Math.max(0, second.phases.length - first!.phases.length),
  });
}

function rowShape(executions: readonly Execution[], start: number): RowShape | undefined {
  const [sender, other] = new Set(executions.flatMap(sendersIn));
  const changes = executions
    .slice(1)
    .flatMap(({ inputs }, i) =>
      inputs.flatMap((input, process) =>
        input === executions[i]!.inputs[process] ? [] : { process, at: i + 1 },
      ),
    );
  if (sender === undefined || other !== undefined || changes.length > 1) return undefined;
  const [change] = changes;
  const lost = executions.map((it) =>
    it.inputs.map(
      (_, to) => to !== sender && lossAt(it, { from: sender, to, round: 1 }) !== undefined,
    ),
  );
  const phases = lost.slice(1).map((after, i) => {
    const happens = {
      lose: after.some((isLost, to) => isLost && !lost[i]![to]),
      input: change?.at === i + 1,
      restore: after.some((isLost, to) => !isLost && lost[i]![to]),
    };
    const [phase, another] = (['lose', 'input', 'restore'] as const).filter((it) => happens[it]);
    return another ? undefined : phase;
  });
  return { start, column: 0, sender, change, phases };
}

function sendersIn({ crashes, omissions = [] }: Execution): readonly number[] {
  return [...crashes.map((it) => it.process), ...omissions.flatMap(lostBy).map(([from]) => from)];
}

export interface PhaseSpan {
  readonly phase: LinkPhase;
  readonly from: number;
  readonly to: number;
}

/** The ranges of columns between which the links of all rows have the same phase. */
export function sharedPhases(rows: readonly RowShape[]): readonly PhaseSpan[] {
  const spans: PhaseSpan[] = [];
  const end = Math.max(...rows.map((it) => it.column + it.phases.length));
  for (let from = 0; from < end; from++) {
    const below = rows
      .filter((it) => from - it.column in it.phases)
      .map((it) => it.phases[from - it.column]);
    const [phase] = below;
    if (phase === undefined || below.some((it) => it !== phase)) continue;
    const isContinued = spans.at(-1)?.phase === phase && spans.at(-1)!.to === from;
    spans.push({ phase, from: isContinued ? spans.pop()!.from : from, to: from + 1 });
  }
  return spans;
}
