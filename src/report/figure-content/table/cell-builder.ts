import { type Diagram, withoutHidden } from '../../../draw/model/diagram.js';
import { type DecisionMarks, executionDiagram } from '../../../draw/model/execution-diagram.js';
import { namedCell } from '../../../draw/model/picture.js';
import type { TableCell } from '../../../draw/table/chain-table.js';
import type { Model } from '../../../kernel/index.js';
import { CausalPast } from '../../../model/causal-past.js';
import { changesBetween } from '../../../similarity/chain/changes-between.js';
import { type Comparison, compare } from '../../../similarity/link/comparison.js';
import { earlyDecision } from '../../../similarity/link/deadline-witness.js';
import { executionTitle } from '../../../similarity/link/execution-summary.js';
import { type LinkMarks, linkMarks } from '../../../similarity/link/link-marks.js';
import { type LinkReason, linkReason } from '../../../similarity/link/link-reason.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { executionClause } from '../execution-clause.js';
import { BroadcastSet, drawnSenders, failingIn } from './drawn-senders.js';
import {
  drawsAllMessages,
  type PlannedRow,
  type PlannedStep,
  type TableOptions,
} from './planned-row.js';

/** A step between two executions that are both visible. */
interface VisibleStep {
  readonly comparison: Comparison;
  readonly reason: LinkReason;
}

/**
 * The diagrams, signs and bands of a row. A blank execution is never compared with its neighbours,
 * so no mark or choice of messages can depend on it.
 */
export class CellBuilder {
  readonly #visible: readonly (VisibleStep | undefined)[];
  /** The broadcasts that each cell draws. */
  readonly senders: readonly BroadcastSet[];

  constructor(
    readonly row: PlannedRow,
    readonly model: Model,
    readonly options: TableOptions,
  ) {
    const { steps } = row;
    this.#visible = steps.map(({ execution }, i) => {
      if (i === 0 || this.#isBlank(i - 1) || this.#isBlank(i)) return undefined;
      const comparison = compare(model, steps[i - 1]!.execution, execution);
      return { comparison, reason: linkReason(comparison) };
    });
    this.senders = this.#chosenSenders();
  }

  get cells(): readonly TableCell[] {
    const { names = DEFAULT_NAMES } = this.options;
    return this.row.steps.map((step, i): TableCell => {
      const { execution, name, isOpened, isGap } = step;
      const isBlank = this.#isBlank(i);
      const relation = this.#isAsked(step) ? ({ kind: 'asked' } as const) : step.relation;
      const drawn = withoutHidden(this.#diagram(i), this.options);
      return {
        ...namedCell({ diagram: isBlank ? emptied(drawn) : drawn, name, relation }, names),
        ...this.#views(i),
        notation: isBlank ? '?' : executionTitle(execution, names),
        summary: isBlank ? undefined : executionClause(execution, this.options),
        isOpened,
        isGap,
      };
    });
  }

  #isBlank(i: number): boolean {
    return this.options.blankIndices?.has(this.row.steps[i]!.index) ?? false;
  }

  /** A step that is drawn to show why it fails has no witness to ask for. */
  #isAsked({ relation, marks }: PlannedStep): boolean {
    const isLink = relation !== undefined && relation.kind !== 'connected' && marks !== 'news';
    return isLink && this.options.blankWitnesses === true;
  }

  #chosenSenders(): readonly BroadcastSet[] {
    const { steps, senders = [] } = this.row;
    const cells = steps.map(({ execution }, i) =>
      this.#isBlank(i) ? undefined : { execution, changes: this.#visible[i]?.reason.changes ?? [] },
    );
    // A sender that fails in no visible execution would say who fails in a blank one.
    const failing = new BroadcastSet(cells.flatMap((it) => (it ? failingIn(it.execution) : [])));
    const known = senders.filter((it) => !this.options.blankIndices || failing.has(it));
    const news = this.#visible.flatMap((it, i) =>
      it && steps[i]!.marks === 'news' ? it.reason.news : [],
    );
    return drawnSenders(cells, [...known, ...news]);
  }

  #diagram(i: number): Diagram {
    const { model, options } = this;
    const { execution, decision } = this.row.steps[i]!;
    const { second: shown, processes } =
      this.#visible[i]?.comparison ?? compare(model, execution, execution);
    const isSparse = !drawsAllMessages(model, options);
    const diagram = executionDiagram({
      model,
      shown,
      viewport: { processes, from: 1, to: model.rounds },
      marks: this.#marks(i),
      past:
        options.highlight === undefined
          ? undefined
          : new CausalPast(shown.delivery, options.highlight),
      decisions: this.#earlyDecisions(i),
      isDrawn: (from, round) => !isSparse || this.senders[i]!.has({ from, round }),
    });
    return { ...diagram, decision, isSparse, hasOneSender: isSparse && hasOneSender(diagram) };
  }

  /** If a step changes no message, the crash that it moves is marked instead. */
  #marks(i: number): LinkMarks | undefined {
    const { marks } = this.row.steps[i]!;
    const step = this.#visible[i];
    if (step === undefined || marks === 'none' || this.options.marks === false) return undefined;
    const { reason, comparison } = step;
    const all = linkMarks(reason, this.model.n);
    const moved = changesBetween(comparison.first.execution, comparison.second.execution).flatMap(
      (it) => (it.kind === 'crash' ? it.process : []),
    );
    // The arrows of a process that is silenced or restored say enough.
    const faults = reason.changes.flatMap((it) => (it.kind === 'fault' ? it.process : []));
    return {
      ...all,
      faults: new Set(reason.changes.length === 0 ? moved : faults),
      silent: new Set(),
      news: marks === 'news' ? all.news : new Set(),
    };
  }

  /** A witness that decides early may have different views afterwards, so it gets no band. */
  #views(i: number): Pick<TableCell, 'band' | 'differ'> {
    const step = this.row.steps[i]!;
    const { marks, highlight } = this.options;
    const compared = this.#visible[i]?.comparison.comparisons;
    if (!compared || !step.relation || this.#isAsked(step) || marks === false) return {};
    const { kind, witness } = step.relation;
    const named = compared.filter((it) => !it.faulty && it.process === (witness ?? it.process));
    if (kind === 'different')
      return { differ: named.filter((it) => it.difference).map((it) => it.process) };
    const hasBand = kind === 'similar' && named.some((it) => !it.difference);
    return hasBand && (highlight ?? witness) === witness ? { band: witness } : {};
  }

  /** Marks the witnesses of a cell's two links, if they count only because they have decided. */
  #earlyDecisions(i: number): DecisionMarks {
    const { steps } = this.row;
    const value = steps[i]!.decision?.value ?? 'v';
    const decisions: DecisionMarks[number][] = [];
    for (const at of this.options.blankWitnesses ? [] : [i, i + 1]) {
      const witness = this.#visible[at]?.comparison.comparisons[steps[at]!.relation?.witness ?? -1];
      if (witness === undefined) continue;
      const round = earlyDecision(
        this.model,
        [steps[at - 1]!.execution, steps[at]!.execution],
        witness,
      );
      if (round !== undefined && round < (decisions[witness.process]?.round ?? Infinity))
        decisions[witness.process] = { value, round };
    }
    return decisions;
  }
}

function hasOneSender({ arrows }: Diagram): boolean {
  const senders = new Map(arrows.map(({ from }) => [from.column, from.row]));
  return arrows.every(({ from }) => senders.get(from.column) === from.row);
}

/** Only the lines, with an empty circle for each input. */
function emptied(diagram: Diagram): Diagram {
  const rows = diagram.rows.map(({ process, value, emphasis }) => ({
    process,
    value: value && '',
    emphasis,
    changed: false,
    lit: undefined,
    crash: undefined,
  }));
  return {
    ...diagram,
    rows,
    arrows: [],
    marks: [],
    decision: undefined,
    hasOneSender: diagram.isSparse,
  };
}
