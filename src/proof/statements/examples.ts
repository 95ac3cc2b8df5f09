import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { executionFault } from '../../model/failures/execution-fault.js';
import { modelValues } from '../../model/notation/index-expression.js';
import { formatPattern } from '../../model/notation/pattern.js';
import { isSame } from '../../model/notation/same-execution.js';
import { withClauseSigns } from '../../model/notation/signs.js';
import { compare } from '../../similarity/link/comparison.js';
import { linkReason } from '../../similarity/link/link-reason.js';
import type { Position } from '../../support/input/diagnostic.js';
import type { Reading } from '../../support/input/reading.js';
import { list } from '../../support/text/list.js';
import { runToEnd, type Work } from '../../support/work.js';
import { LabelReader } from '../read/labels.js';
import { titleOf } from '../read/markup/markup.js';
import type { ReadStep } from '../read/step.js';
import { StepBuilder } from '../read/step-builder.js';
import { locateIn } from '../read/step-text.js';
import { exampleAt, type FileInstances } from './file-instances.js';
import { type InstanceList, type StatementInstance, stepsOf } from './instances.js';
import type { StatementText } from './read-statements.js';
import { type ChainStatement, placeOf } from './statement.js';
import { type StatementValues, valuesOf } from './values.js';

/* Picks the instance by which a figure or a page shows a statement. */

/** A statement as its author wrote it. */
export interface StatementWords {
  readonly line: number;
  /** Such as `Lemma 2`. */
  readonly title: string | undefined;
  readonly text: string;
  readonly comment: string | undefined;
}

export interface StatementExample extends StatementWords {
  /** The value of each variable. That of a series has several, in the order of the steps. */
  readonly values: Readonly<Record<string, readonly number[]>>;
  readonly steps: readonly ExampleStep[];
}

export interface ExampleStep {
  readonly execution: Execution;
  /** What the statement calls the execution. There are several names if it equates them. */
  readonly names: readonly string[];
  /** Undefined for the first step. A `gap` is a ≈ that the file's chain needs but lacks. */
  readonly relation: 'link' | 'chain' | 'gap' | 'false equation' | undefined;
  readonly witness: number | undefined;
  /** The position of its sign, unless the file does not state it. */
  readonly at?: Position;
}

/** The number of instances near the middle among which the most telling one is chosen. */
const CANDIDATES = 12;

/**
 * An instance with middle values in which as many steps as possible change something, or one with a
 * gap. A single step that its neighbouring instances continue is shown with all of them.
 * @param gaps the positions of the gaps in the file's chain
 */
function* exampleOf(
  own: InstanceList,
  { builder, text }: Pick<FileInstances, 'builder' | 'text'>,
  gaps: readonly Position[] = [],
): Work<StatementExample> {
  const { statement } = own;
  const { model } = text.definitions;
  const read = (instance: StatementInstance): readonly ReadStep[] =>
    [...stepsOf(instance, builder({ labels: 'none' }))].filter((it) => it.kind === 'step');
  const gapKeys = new Set(gaps.map(keyOf));
  const shown = (instance: StatementInstance) => exampleSteps(read(instance), gapKeys);
  const lines = new Set(statement.terms.map((it) => placeOf(it).line));
  const withGap = new Set(gaps.filter((it) => lines.has(it.line)).map(valuesKey));
  const gapped = own.instances.filter((it) => withGap.has(valuesKey(it)));
  const candidates = nearestToMiddle(gapped.length > 0 ? gapped : own.instances);
  const along = statement.variables.find(
    (it) => seriesOf(candidates[0]!, it, own, read).length > 1,
  );
  const rated = [];
  for (const instance of candidates) {
    const series = along ? seriesOf(instance, along, own, read) : [instance];
    const steps = series.flatMap((it, i) => shown(it).slice(i === 0 ? 0 : 1));
    rated.push({ series, steps, changes: yield* countVisibleChanges(steps, model) });
  }
  const { series, steps } = rated.reduce((best, it) => (it.changes > best.changes ? it : best));
  const values = Object.fromEntries(
    statement.variables.map((it) => [
      it,
      [...new Set(series.map(({ variables }) => variables![it]!))],
    ]),
  );
  return { ...wordsOf(statement), values, steps };
}

/**
 * One step of the statement or definition at a position, with the execution before it. If the
 * position has values for the variables, it is that step of that instance, and else a typical one.
 */
export function* stepShownFor(
  text: StatementText,
  reading: Reading,
  at: Position,
): Work<ShownStep | undefined> {
  const { definitions } = text;
  const found = (yield* exampleAt(text, at.line)) ?? (yield* exampleAt(text, Infinity));
  if (found === undefined) return undefined;
  const { statement } = found.instance;
  const all = found.list?.instances ?? [found.instance];
  const wanted = at.variables && all.find((it) => valuesKey(it) === valuesKey(at));
  const builder: FileInstances['builder'] = (consumer) =>
    new StepBuilder(definitions, reading, new LabelReader(consumer), () => false);
  const own = { statement, instances: wanted ? [wanted] : all, capped: [] };
  const { steps, line } = yield* exampleOf(own, { builder, text });
  const index = wanted
    ? steps.findLastIndex((it) => (it.at!.line - at.line || it.at!.column - at.column) <= 0)
    : steps.findIndex(
        (_, i) =>
          i > 0 && runToEnd(countVisibleChanges(steps.slice(i - 1, i + 1), definitions.model)),
      );
  const equation = wanted && equationAt(wanted, at, definitions.model);
  const ends = equation ?? steps.slice(Math.max(0, index - 1)).slice(0, 2);
  return { line, ends, values: found.list && valuesOf(found.list, definitions) };
}

/** Both sides of the = at a position. A false equation gives no step, so they are not read. */
function equationAt(
  { statement: { terms, patterns }, executions, variables }: StatementInstance,
  { line, column }: Position,
  model: Model,
): readonly ExampleStep[] | undefined {
  const signs = terms.map((it) => locateIn(it, [], undefined));
  const right = signs.findIndex((it) => it.line === line && it.column === column);
  if (terms[right]?.sign !== '=' || !executions[right - 1] || !executions[right]) return undefined;
  return [right - 1, right].map((i) => ({
    execution: executions[i]!,
    names: [formatPattern(patterns[i]!, { ...modelValues(model), ...variables })],
    relation: i === right ? 'false equation' : undefined,
    witness: undefined,
  }));
}

interface ShownStep {
  readonly line: number;
  readonly ends: readonly ExampleStep[];
  readonly values: StatementValues | undefined;
}

/** The text of a statement or definition, without any markup. */
export function wordsOf({ terms, patterns, clauses, comments }: ChainStatement): StatementWords {
  const steps = terms.map(({ sign, witness, text }, i) => {
    const process = witness && (/^\d+$/.test(witness.text) ? witness.text : `_{${witness.text}}`);
    const pattern = patterns[i];
    const execution = pattern ? formatPattern(pattern) : text.trim();
    // A line that repeats the last execution of the line above adds nothing.
    if (sign === undefined) return i === 0 ? execution : '';
    return ` ${sign}${process ? `p${process}` : ''} ${execution}`;
  });
  const comment = comments.map((it) => it.trim()).join(' ');
  return {
    line: placeOf(terms[0]!).line,
    title: titleOf(terms[0]!.line),
    text: [steps.join(''), ...clauses.map((it) => withClauseSigns(it.text.trim()))].join(' '),
    comment: comment.trim() || undefined,
  };
}

/** The instance of a single step, between the instances that lead to it and on from it. */
function seriesOf(
  typical: StatementInstance,
  variable: string,
  { statement, instances }: InstanceList,
  read: (instance: StatementInstance) => readonly ReadStep[],
): readonly StatementInstance[] {
  if (statement.terms.length !== 2) return [];
  const others = statement.variables.filter((it) => it !== variable);
  const family = instances
    .filter(({ variables }) => others.every((it) => variables![it] === typical.variables![it]))
    .map((instance) => ({ instance, names: read(instance).map((it) => it.text!.name) }));
  const at = family.findIndex((it) => it.instance === typical);
  const continues = (from: number, to: number): boolean => {
    const name = family[from]?.names.at(-1);
    return name !== undefined && name === family[to]?.names[0];
  };
  const step = continues(at, at + 1) || continues(at - 1, at) ? 1 : -1;
  let first = at;
  while (continues(first - step, first)) first -= step;
  const series = [family[first]!.instance];
  for (let i = first; continues(i, i + step); i += step) series.push(family[i + step]!.instance);
  return series;
}

function nearestToMiddle(instances: readonly StatementInstance[]): readonly StatementInstance[] {
  const middles = Object.keys(instances[0]!.variables ?? {}).map((variable) => {
    const values = [...new Set(instances.map((it) => it.variables![variable]!))];
    return { variable, middle: values.sort((a, b) => a - b)[(values.length - 1) >> 1]! };
  });
  const distance = ({ variables }: StatementInstance): number =>
    middles.reduce((sum, it) => sum + Math.abs(variables![it.variable]! - it.middle), 0);
  return instances
    .map((instance) => ({ instance, distance: distance(instance) }))
    .sort((a, b) => a.distance - b.distance)
    .slice(0, CANDIDATES)
    .map((it) => it.instance);
}

function* countVisibleChanges(
  steps: readonly Pick<ExampleStep, 'execution'>[],
  model: Model,
): Work<number> {
  if (steps.some((it) => executionFault(model, it.execution))) return 0;

  let count = 0;
  for (const [i, { execution }] of steps.entries()) {
    const before = steps[i - 1]?.execution;
    if (before && linkReason(compare(model, before, execution)).changes.length > 0) count++;
    yield 0;
  }
  return count;
}

function exampleSteps(read: readonly ReadStep[], gaps: ReadonlySet<string>): ExampleStep[] {
  const relationOf = (gap: ReadStep['gap']): ExampleStep['relation'] =>
    gap ? (gaps.has(keyOf(gap.at)) ? 'gap' : 'chain') : 'link';
  const steps: ExampleStep[] = [];
  for (const { execution, witness, sign, gap, text, locate } of read) {
    const names = text?.name === undefined ? [] : [text.name];
    const last = steps.at(-1);
    if (last && (sign === '=' || sign === undefined))
      steps[steps.length - 1] = { ...last, names: [...new Set([...last.names, ...names])] };
    else
      steps.push({ execution, witness, names, relation: last && relationOf(gap), at: locate([]) });
  }
  return steps;
}

function keyOf(at: Position): string {
  return `${at.line}:${at.column} ${valuesKey(at)}`;
}

function valuesKey({ variables = {} }: Pick<StatementInstance | Position, 'variables'>): string {
  return Object.entries(variables).sort().join();
}

/** The statements of a valid file. The one that says what its chain connects, if any, is apart. */
export function* examplesOf(
  file: FileInstances,
  ends: readonly [Execution, Execution],
  gaps: readonly Position[],
): Work<{
  readonly theorem: StatementExample | undefined;
  readonly others: readonly StatementExample[];
}> {
  const { rounds } = file.text.definitions.model;
  const all: StatementExample[] = [];
  for (const instances of file.lists) all.push(yield* exampleOf(instances, file, gaps));
  const theorem = all.findLast(
    ({ steps }, i) =>
      file.lists[i]!.instances.length === 1 &&
      ends.every((end) =>
        [steps[0]!, steps.at(-1)!].some((it) => isSame(it.execution, end, rounds)),
      ),
  );
  return { theorem, others: all.filter((it) => it !== theorem) };
}

/** `k=2 and j=0…3`, or nothing for a statement without variables. */
export function valuesText({ values }: StatementExample): string {
  return list(
    Object.entries(values).map(([variable, all]) => {
      return `${variable}=${all[0]}${all.length > 1 ? `…${all.at(-1)}` : ''}`;
    }),
  );
}
