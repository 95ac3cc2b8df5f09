import type { LevelCell, LevelRow, ProofLevels } from '../../draw/levels/proof-levels.js';
import { type Arrow, type Diagram, diagram } from '../../draw/model/diagram.js';
import {
  type DrawnStep,
  namedCell,
  type PictureOptions,
  stripCell,
} from '../../draw/model/picture.js';
import { silencedIn } from '../../draw/model/silenced.js';
import type { Execution, Model } from '../../kernel/index.js';
import { unfold } from '../../model/events/unfold.js';
import { formatExecution } from '../../model/notation/notation.js';
import type { ProofLevel } from '../../proof/levels/level.js';
import {
  contradictionAt,
  crashPerRound,
  failureCount,
  levelAction,
  levelPlan,
  levelTitle,
} from '../../proof/levels/level-words.js';
import { moreSteps, rowCuts } from '../../proof/levels/row-cuts.js';
import { hasMoreWitnesses } from '../../similarity/link/deadline-witness.js';
import { executionTitle } from '../../similarity/link/execution-summary.js';
import { DEFAULT_NAMES, type Names } from '../../support/text/names.js';
import { FILLED_SKETCH_CAPTION } from '../chain/status.js';
import { chainDecisions, type DecisionOptions, supposition } from './chain-decisions.js';
import { withShownMessages } from './level-messages.js';
import { titleValues } from './title-values.js';

export interface LevelsOptions extends PictureOptions, DecisionOptions {
  readonly isSketch?: boolean;
  /** The author's labels, of any length, by their executions' notation. */
  readonly ownLabels?: ReadonlyMap<string, string> | undefined;
}

/** The levels of a valid chain from the top down to one of its links. */
export function levelsPicture(link: ProofLevel, options: LevelsOptions): ProofLevels {
  const { names = DEFAULT_NAMES, isSketch } = options;
  const whole = link.path[0]!;
  const rows = shownRows(link).map(({ part, runs, shown }, i): LevelRow => {
    const level = part.parent ?? part;
    const theorem = i === 0 && options.decisions !== false ? theoremText(whole, names) : undefined;
    return {
      heading: `Level ${i + 1}: ${levelTitle(level, names)}`,
      cost: costOf(shown),
      explanation: [theorem, levelPlan(level, names)].filter(Boolean).join(' '),
      cells: cellsOf(shown, runs, part, i === 0 ? options : { ...options, decisions: false }),
    };
  });
  const caption = crashPerRound(link, names);
  const labelled = shownRows(link)
    .flatMap((it) => it.shown)
    .map((execution) => ({ execution, name: options.ownLabels?.get(formatExecution(execution)) }));
  const values = titleValues(whole.chain.model, labelled, names);
  return {
    kind: 'levels',
    title: `${isSketch ? 'A sketch of ' : ''}${levelTitle(whole, names)}, level by level`,
    ...withShownMessages(rows, options),
    lead:
      `${isSketch ? `${FILLED_SKETCH_CAPTION} ` : ''}${linkReading(whole.chain.model)} ` +
      'A ≈ is a chain of links, and each level opens the shaded ≈ of the level above.' +
      (values ? ` The diagrams are shown for ${values}.` : ''),
    caption,
    sketchNote: isSketch ? FILLED_SKETCH_CAPTION : undefined,
  };
}

export function costOf(row: readonly Execution[]): string {
  const costliest = row.reduce((a, b) => (failuresIn(b) > failuresIn(a) ? b : a));
  const varies = row.some((it) => failuresIn(it) < failuresIn(costliest));
  return `${varies ? 'up to ' : ''}${failureCount(costliest)} here`;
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

export function linkReading(model: Model): string {
  const witness = hasMoreWitnesses(model)
    ? 'has the same view on both sides until it decides'
    : 'is correct and has the same view (input and received messages) on both sides';
  return (
    `In a link ∼, the process named there ${witness}. ` +
    'So it decides the same value, and the others must agree.'
  );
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

function failuresIn({ crashes, omissions = [] }: Execution): number {
  return crashes.length + omissions.flatMap((it) => it.peers).length;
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

function cellsOf(
  executions: readonly Execution[],
  runs: readonly PartRun[],
  opened: ProofLevel,
  options: LevelsOptions,
): readonly LevelCell[] {
  const { names = DEFAULT_NAMES, ownLabels } = options;
  const steps = executions.map((execution, i): LevelStep => {
    const name = ownLabels?.get(formatExecution(execution)) ?? opened.nameOf(execution);
    const run = runs[i - 1];
    if (run === undefined) return { execution, name };
    const [first, last] = run;
    const parts = last.index - first.index + 1;
    return {
      execution,
      name,
      witness: witnessOfRun(run),
      step: parts > 1 ? moreSteps(parts) : levelAction(first, names),
      // Marks would cover the whole diagram if more than one message changed.
      isMarked:
        parts === 1 && (first.isLink || first.action.kind === 'input' || 'to' in first.action),
      isOpened: first.index === opened.index && !opened.isLink,
    };
  });
  return levelCells(steps, opened.chain.model, options);
}

/** An execution in a row. Without a witness, a ≈ leads to it. */
export interface LevelStep extends Partial<Pick<LevelCell, 'step' | 'isOpened' | 'isGap'>> {
  readonly execution: Execution;
  readonly name: string | undefined;
  readonly witness?: number | undefined;
  /** Whether to mark what differs from the previous execution. */
  readonly isMarked?: boolean;
}

/** The diagrams of a row with all their messages, from which `withShownMessages` then chooses. */
export function levelCells(
  row: readonly LevelStep[],
  model: Model,
  options: LevelsOptions,
): readonly LevelCell[] {
  const { names = DEFAULT_NAMES } = options;
  const connected = row.map(({ execution }, i) => ({
    execution,
    index: BigInt(i),
    name: undefined,
    witness: undefined,
    gap: 'connected' as const,
  }));
  const { decisions } = chainDecisions({ model, steps: connected }, { ...options, blank: false });
  const steps = row.map(({ execution, name, witness }, i): DrawnStep => {
    const kind = witness === undefined ? 'connected' : 'similar';
    const relation = i === 0 ? undefined : ({ kind, witness } as const);
    return { run: unfold(execution, model.rounds), name, decision: decisions[i], relation };
  });
  return row.map(({ execution, step, isMarked = false, isOpened = false, isGap = false }, i) => {
    const marks = isMarked && options.marks;
    const cell = stripCell(steps[i]!, steps[i - 1], steps[i + 1], {
      ...options,
      marks,
      messages: 'all',
    });
    return {
      ...namedCell({ ...cell, diagram: withFaintMessages(cell.diagram) }, names),
      ...{ notation: executionTitle(execution, names), step, isOpened, isGap },
      silenced: silencedIn(diagram(steps[i]!.run)),
    };
  });
}

/** In so small a diagram, the messages that arrive would hide the few that do not. */
function withFaintMessages(drawn: Diagram): Diagram {
  const arrows = drawn.arrows.map(
    (it): Arrow =>
      it.fate === 'received' && it.emphasis === 'plain' ? { ...it, emphasis: 'muted' } : it,
  );
  return { ...drawn, arrows };
}
