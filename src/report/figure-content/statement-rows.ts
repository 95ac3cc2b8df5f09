import { similarity } from '../../kernel/chain/similarity.js';
import type { Execution, Model } from '../../kernel/index.js';
import { actionBetween } from '../../proof/levels/level-action.js';
import {
  examplesOf,
  type StatementExample,
  type StatementWords,
  valuesText,
  wordsOf,
} from '../../proof/statements/examples.js';
import type { FileInstances } from '../../proof/statements/file-instances.js';
import { changesBetween } from '../../similarity/chain/changes-between.js';
import type { StepAction } from '../../similarity/chain/step-action.js';
import { actionTitle } from '../../similarity/chain/step-titles.js';
import { compare } from '../../similarity/link/comparison.js';
import { linkReason } from '../../similarity/link/link-reason.js';
import type { Position } from '../../support/input/diagnostic.js';
import { list } from '../../support/text/list.js';
import { type Names, processName } from '../../support/text/names.js';
import type { Work } from '../../support/work.js';
import { briefChanges, isStaleLabel } from './step-titles.js';

/* Shows each statement of a file as a row of executions, in `draw --levels` and in the explorer. */

/** What a valid file defines and states. */
export interface FileStatements {
  readonly definitions: readonly StatementWords[];
  readonly theorem: StatementExample | undefined;
  /** In the file's order. Their numbers count from 1. */
  readonly others: readonly StatementExample[];
}

/**
 * Undefined if the file only names the executions of one chain.
 * @param ends the first and last execution of the file's chain
 * @param gaps the positions of the gaps in that chain
 */
export function* fileStatements(
  file: FileInstances | undefined,
  ends: readonly [Execution, Execution],
  gaps: readonly Position[],
): Work<FileStatements | undefined> {
  const [one, another] = file?.lists ?? [];
  if (!file || !(another || one?.statement.variables.length)) return undefined;
  return { ...(yield* examplesOf(file, ends, gaps)), definitions: definitionsIn(file) };
}

export function definitionsIn(file: FileInstances | undefined): readonly StatementWords[] {
  return (file?.text.groups.flat() ?? []).filter((it) => it.definition).map(wordsOf);
}

/** A definition, followed by its author's comment. */
export function definitionText({ text, comment }: StatementWords): string {
  return comment ? `${mathematics(text)} (${comment})` : mathematics(text);
}

/** The author's comment, any `remark`, and the values for which the statement is shown. */
export function exampleText(example: StatementExample, model: Model, remark?: string): string {
  const { comment } = example;
  const values = valuesText(example);
  const sentence = comment && (/[.!?]$/.test(comment) ? comment : `${comment}.`);
  const idle = list([...idleInstances(example, model).values()]);
  const skipped = idle && `The row skips ${idle}, where the same messages arrive on both sides.`;
  return [sentence, remark, values && `Shown for ${values}.`, skipped].filter(Boolean).join(' ');
}

/** Explains the forms of a crash that these statements and definitions use. */
export function crashNotationIn(texts: readonly string[]): readonly string[] {
  const all = texts.join(' ');
  return CRASH_NOTATION.flatMap(([form, meaning]) => (form.test(all) ? meaning : []));
}

const CRASH_NOTATION: readonly (readonly [form: RegExp, meaning: string])[] = [
  [/@/, 'The notation p@2 means that p crashes in round 2 before it sends anything.'],
  [/@\S+:/, 'With a colon, p first reaches the other processes in the list that follows.'],
  [/@\S+-(?![^{]*\})/, 'With a dash, p first reaches all except the processes that follow.'],
];

/** Says so if the diagrams number the processes differently from the file. */
export function renumberingText(first: number, names: Names): string | undefined {
  const firstName = processName(names, 0);
  return firstName === processName({ first }, 0)
    ? undefined
    : `The statements count from p${first}, which the diagrams call ${firstName}.`;
}

/** An execution in a row. Without a witness, a ≈ leads to it. */
export interface LevelStep {
  readonly execution: Execution;
  readonly name: string | undefined;
  readonly witness?: number | undefined;
  /** Whether the author has named that witness. */
  readonly hasOwnWitness?: boolean;
  /** What the step changes. */
  readonly step?: string | undefined;
  /** Whether the step is a ≈ for which the author states no links. */
  readonly isGap?: boolean;
}

/** @param first the number of the first process in the file */
export function exampleRow(
  example: StatementExample,
  model: Model,
  first: number,
  names: Names,
): readonly LevelStep[] {
  const idle = idleInstances(example, model);
  const start = example.steps.findIndex((_, i) => !idle.has(i));
  const steps = example.steps.filter((_, i) => i === start || (i > start && !idle.has(i - 1)));
  return steps.map(({ execution, relation, ...step }, i): LevelStep => {
    const before = steps[i - 1]?.execution;
    const own = step.names.filter((it) => !isStaleLabel(it, names, first));
    const name = mathematics(own.join(' = ')) || undefined;
    if (before === undefined) return { execution, name };
    const isLink = relation === 'link';
    const compared = similarity(model, before, execution);
    const witnesses = isLink && compared.kind === 'compared' ? compared.witnesses : [];
    return {
      execution,
      name,
      witness: step.witness ?? witnesses[0],
      step: relation === 'gap' ? 'gap' : stepText(model, [before, execution], isLink, names),
      hasOwnWitness: step.witness !== undefined,
      isGap: relation === 'gap',
    };
  });
}

/**
 * The instances of a series whose two diagrams would look the same, unless all of them would. Each
 * has its position in the series and its value, such as `j=1`.
 */
function idleInstances(
  { steps, values }: StatementExample,
  model: Model,
): ReadonlyMap<number, string> {
  const [variable, series = []] = Object.entries(values).find(([, all]) => all.length > 1) ?? [];
  const idle = series.flatMap((value, i) => {
    const step = steps[i + 1];
    if (step === undefined || step.relation === 'gap') return [];
    const { changes } = linkReason(compare(model, steps[i]!.execution, step.execution));
    return changes.length > 0 ? [] : [[i, `${variable}=${value}`] as const];
  });
  return new Map(idle.length < series.length ? idle : []);
}

/** What a step changes. A link also says so if its two diagrams look the same. */
function stepText(
  model: Model,
  ends: readonly [Execution, Execution],
  isLink: boolean,
  names: Names,
): string | undefined {
  const action = actionBetween(model, ...ends);
  if (action.kind === 'input') return `change ${processName(names, action.process)}’s input`;
  if ('round' in action && (!isLink || 'to' in action)) return actionTitle(action, names);
  if (isLink) return briefChanges(linkReason(compare(model, ...ends)), model, names);
  const silencing = silencingBetween(...ends);
  return silencing && actionTitle(silencing, names);
}

/** A process that crashes at both ends, but is silent earlier at the second, is silenced too. */
function silencingBetween(first: Execution, last: Execution): StepAction | undefined {
  const [change, other] = changesBetween(first, last);
  if (other || change?.kind !== 'crash' || !change.from || !change.to) return undefined;
  const { process, round, reaches } = change.to;
  const isSilenced = reaches.length === 0 && round <= change.from.round;
  return isSilenced ? { kind: 'silence', process, round } : undefined;
}

/** Marks inputs such as `1^k 0^{n-k}` as a formula, and writes ~ as the relation that it is. */
export function mathematics(text: string): string {
  return text
    .replace(/(?<![\w^{,+-])\d+(?:\^(?:\w|\{[^{}]*\}) ?\d*)+(?<! )/g, (inputs) => `$${inputs}$`)
    .replace(/~(?!p)/g, '∼');
}
