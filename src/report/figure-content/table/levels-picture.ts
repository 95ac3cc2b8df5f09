import { decisionSentence } from '../../../draw/model/decision.js';
import type { ProofTable } from '../../../draw/table/table.js';
import type { Execution, Model } from '../../../kernel/index.js';
import { formatExecution } from '../../../model/notation/notation.js';
import {
  crashesUsed,
  failuresUsed,
  textbookCrashes,
  walked,
} from '../../../proof/levels/failures-used.js';
import type { ProofLevel } from '../../../proof/levels/level.js';
import {
  contradictionAt,
  crashPerRound,
  levelAction,
  levelPlan,
  levelTitle,
} from '../../../proof/levels/level-words.js';
import { moreSteps, rowCuts } from '../../../proof/levels/row-cuts.js';
import { DEFAULT_NAMES, type Names } from '../../../support/text/names.js';
import { FILLED_SKETCH_CAPTION } from '../../chain/status.js';
import {
  chainDecisions,
  type DecisionOptions,
  linkReading,
  supposition,
} from '../chain-decisions.js';
import { textbookTitle } from '../step-titles.js';
import { titleValues } from '../title-values.js';
import type { Broadcast } from './drawn-senders.js';
import type { PlannedRow, PlannedStep } from './planned-row.js';
import { type ProofTableOptions, proofTable, relationOf } from './proof-table.js';
import { visibleSteps } from './visible-steps.js';

export interface LevelsOptions extends ProofTableOptions {
  readonly isSketch?: boolean;
  /** Whether the chain is the textbook's for crashes, so that they can be counted at any size. */
  readonly isTextbook?: boolean;
  /** The author's labels, of any length, by their executions' notation. */
  readonly ownLabels?: ReadonlyMap<string, string> | undefined;
}

/** The levels of a valid chain from the top down to one of its links. */
export function levelsPicture(link: ProofLevel, options: LevelsOptions): ProofTable {
  const { names = DEFAULT_NAMES, isSketch } = options;
  const whole = link.path[0]!;
  const { model } = whole.chain;
  const rows = shownRows(link).map((row, i): PlannedRow => {
    const level = row.part.parent ?? row.part;
    const theorem = i === 0 && options.decisions !== false ? theoremText(whole, names) : undefined;
    const steps = stepsOf(row, options);
    return {
      role: 'step',
      label: `Level ${i + 1}: ${levelTitle(level, names)}`,
      askedLabel: `Level ${i + 1}`,
      cost: options.isTextbook
        ? crashesUsed(textbookCrashes(level))
        : failuresUsed(walked(level), model),
      explanation: [theorem, levelPlan(level, names)].filter(Boolean).join(' '),
      steps: i === 0 ? withDecisions(steps, model, options) : steps,
    };
  });
  const labelled = shownRows(link)
    .flatMap((it) => it.shown)
    .map((execution) => ({ execution, name: options.ownLabels?.get(formatExecution(execution)) }));
  const values = titleValues(model, labelled, names);
  const reading =
    'A ≈ is a chain of links, and each level opens the marked ≈ of the level above.' +
    (values ? ` The diagrams are shown for ${values}.` : '');
  const lead = `${isSketch ? `${FILLED_SKETCH_CAPTION} ` : ''}${linkReading(model)} ${reading}`;
  const titleFor = (subject: string): string =>
    `${isSketch ? 'A sketch of ' : ''}${subject}, level by level`;
  return proofTable(
    {
      kind: 'levels',
      model,
      title: titleFor(levelTitle(whole, names)),
      lead: [lead],
      asked: { title: titleFor('the chain'), reading },
      rows: withInheritedSenders(rows, model),
      mentionsRelay: link.path.some((level) => hidesChange(level) && levelPlan(level, names)),
      caption: crashPerRound(link, names),
      sketchNote: isSketch ? FILLED_SKETCH_CAPTION : undefined,
    },
    options,
  );
}

/** Whether a level changes an input or a message, which someone could pass on. */
function hidesChange({ action }: ProofLevel): boolean {
  return action.kind === 'input' || 'to' in action;
}

/**
 * A row keeps the senders of every row above with which it shares an execution, because a message
 * that disappeared from one row to the next would seem to be lost.
 */
export function withInheritedSenders(
  rows: readonly PlannedRow[],
  model: Model,
): readonly PlannedRow[] {
  const drawnAbove = new Map<string, readonly Broadcast[]>();
  return rows.map((row) => {
    const keys = row.steps.map((it) => formatExecution(it.execution));
    const planned = { ...row, senders: keys.flatMap((it) => drawnAbove.get(it) ?? []) };
    for (const { execution, senders } of visibleSteps(planned, model, {}))
      drawnAbove.set(formatExecution(execution), senders.all);
    return planned;
  });
}

/** A row of the figure: the part that it opens, its steps, and the executions around them. */
interface ShownRow {
  readonly part: ProofLevel;
  readonly runs: readonly PartRun[];
  readonly shown: readonly Execution[];
}

export function shownRows({ path }: ProofLevel): readonly ShownRow[] {
  return (path.length > 1 ? path.slice(1) : path).map((part) => {
    const runs = runsAround(part);
    return { part, runs, shown: [(part.parent ?? part).first, ...runs.map((it) => it[1].last)] };
  });
}

/** The maximum number of parts of one level that are searched for labels. */
const MAX_SEARCHED = 20;

/** The link whose rows show the most of the author's labels. The deepest one wins a tie. */
export function mostLabelled(level: ProofLevel, labels: ReadonlyMap<string, string>): ProofLevel {
  if (level.isLink || labels.size === 0) return level.deepest;
  const labelsOf = ({ deepest }: ProofLevel): number => {
    const shown = shownRows(deepest).flatMap((row) => row.shown.map((it) => formatExecution(it)));
    return new Set(shown.filter((it) => labels.has(it))).size;
  };
  const parts = Array.from({ length: Math.min(level.size, MAX_SEARCHED) }, (_, i) => level.part(i));
  const best = parts.reduce((a, b) => (labelsOf(b) > labelsOf(a) ? b : a), level);
  return best === level ? level.deepest : mostLabelled(best, labels);
}

/** The witness of a step that is a single link. */
export function witnessOfRun([first, last]: PartRun): number | undefined {
  return first.index === last.index ? first.witness : undefined;
}

/** The proof by contradiction, if validity forces different decisions at the ends. */
export function theoremText(
  whole: Parameters<typeof contradictionAt>[0],
  names: Names,
): string | undefined {
  const forced = contradictionAt(whole, names);
  return (
    forced &&
    `${supposition(whole.chain.model)} Validity forces the decision ${forced[0]} in the first ` +
      `execution and ${forced[1]} in the last. But a chain (≈) of links between them ` +
      'makes them decide the same value, which is a contradiction.'
  );
}

/** Consecutive parts that are drawn as one step. */
type PartRun = readonly [first: ProofLevel, last: ProofLevel];

/** Divides a part and its siblings into runs. The part and the first few stay on their own. */
function runsAround(part: ProofLevel): readonly PartRun[] {
  const { parent, index } = part;
  if (parent === undefined) return [[part, part]];
  const cuts = rowCuts(parent.size, [index]);
  return cuts.slice(1).map((end, i) => [parent.part(cuts[i]!), parent.part(end - 1)]);
}

function stepsOf(
  { part: opened, runs, shown }: ShownRow,
  options: LevelsOptions,
): readonly PlannedStep[] {
  const { names = DEFAULT_NAMES, ownLabels, definitions } = options;
  const { model, ownNames = {} } = opened.chain;
  // The links that fill an author's gaps do not bring in a second system of names.
  const hasOwnNames = Object.keys(ownNames).length > 0;
  return shown.map((execution, i): PlannedStep => {
    const key = formatExecution(execution);
    const name =
      ownLabels?.get(key) ??
      (hasOwnNames ? opened.nameOf(execution) : textbookTitle({ model, definitions }, execution));
    const run = runs[i - 1];
    if (run === undefined) return { execution, name, index: (opened.parent ?? opened).from };
    const [first, last] = run;
    const parts = last.index - first.index + 1;
    const isOpened = first.index === opened.index && !opened.isLink;
    const action = parts > 1 ? moreSteps(parts) : levelAction(first, names);
    return {
      execution,
      name,
      index: last.to,
      relation: relationOf(first, last, options),
      words: action,
      // Marks would cover the whole diagram if more than one process changed.
      marks: parts === 1 && (first.isLink || 'process' in first.action) ? 'changes' : 'none',
      isOpened,
    };
  });
}

/** Adds the decisions that validity forces along a row, and states them at its two ends. */
export function withDecisions(
  row: readonly PlannedStep[],
  model: Model,
  options: DecisionOptions,
): readonly PlannedStep[] {
  const steps = row.map((it) => ({ ...it, witness: undefined, gap: 'connected' as const }));
  const { decisions } = chainDecisions({ model, steps }, { ...options, blank: false });
  return row.map((step, i) => {
    const decision = decisions[i];
    const isEnd = decisions[i - 1] === undefined || i === row.length - 1;
    return {
      ...step,
      decision,
      outcome: decision && isEnd ? decisionSentence(decision, step.name) : undefined,
    };
  });
}
