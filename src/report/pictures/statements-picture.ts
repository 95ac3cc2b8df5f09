import type { LevelCell, LevelRow, ProofLevels } from '../../draw/levels/proof-levels.js';
import { similarity } from '../../kernel/chain/similarity.js';
import type { Execution, Model } from '../../kernel/index.js';
import { actionTitle } from '../../lower-bound/chain/step-titles.js';
import type { ProofLevel } from '../../lower-bound/levels/level.js';
import { actionBetween } from '../../lower-bound/levels/level-action.js';
import { compare } from '../../lower-bound/link/comparison.js';
import { linkReason } from '../../lower-bound/link/link-reason.js';
import {
  type ExampleStep,
  type StatementExample,
  type StatementWords,
  valuesText,
} from '../../lower-bound/statements/examples.js';
import { briefExecution } from '../../model/notation/notation.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import { DEFAULT_NAMES, type Names, processName } from '../../text/names.js';
import { impossibility } from '../chain/conclusion.js';
import {
  costOf,
  type LevelStep,
  type LevelsOptions,
  levelCells,
  linkReading,
  messagesOf,
  theoremText,
} from './levels-picture.js';
import { briefChanges, isStaleLabel } from './step-titles.js';

/** What a valid file states, and how it stands. */
export interface DrawnStatements {
  readonly status: keyof typeof STATUS_NOTES;
  readonly definitions: readonly StatementWords[];
  readonly theorem: StatementExample | undefined;
  readonly others: readonly StatementExample[];
  /** The number of the first process in the file. */
  readonly first: number;
}

const STATUS_NOTES = {
  proof: undefined,
  sketch: 'This is a sketch and not a finished proof, because it states no links for its gaps.',
  unfinished: 'This chain is unfinished, because its ends do not prove the lower bound.',
} as const;

const TOGETHER =
  'Each statement holds for all values for which its executions exist, and the stated links form ' +
  'the theorem’s chain.';

/** The forms of a crash. A figure explains those that its statements use. */
const CRASH_NOTATION: readonly (readonly [form: RegExp, meaning: string])[] = [
  [/@/, 'The notation p@2 means that p crashes in round 2 before it sends anything.'],
  [/@\S+:/, 'With a colon, p first reaches the other processes in the list that follows.'],
  [/@\S+-(?![^{]*\})/, 'With a dash, p first reaches all except the processes that follow.'],
];

/** The author's proof: the theorem, and then one instance of each statement in the file's order. */
export function statementsPicture(
  whole: ProofLevel,
  file: DrawnStatements,
  given: LevelsOptions,
): ProofLevels {
  const { status, definitions, others, first } = file;
  const { names = DEFAULT_NAMES } = given;
  const { model } = whole.chain;
  // An execution may appear in several statements, and should look the same in each.
  const { messages, messagesNote } = messagesOf(given, 'silenced');
  const rowOf = (example: StatementExample, title: string, isTheorem: boolean): LevelRow => {
    const { steps, comment } = example;
    const decisions = isTheorem && given.decisions;
    const ends = { chain: whole.chain, first: steps[0]!.execution, last: steps.at(-1)!.execution };
    const why = decisions === false ? undefined : theoremText(ends, names);
    const values = valuesText(example);
    const sentence = comment && (/[.!?]$/.test(comment) ? comment : `${comment}.`);
    return {
      heading: `${example.title ?? title}: ${mathematics(example.text)}`,
      cost: costOf(steps.map((it) => it.execution)),
      explanation: [sentence, why, values && `Shown for ${values}.`].filter(Boolean).join(' '),
      cells: cellsOf(steps, model, first, { ...given, messages, decisions }),
    };
  };
  const theorem = file.theorem ?? impliedTheorem(whole, first);
  const texts = [...definitions, theorem, ...others].map((it) => it.text).join(' ');
  const notation = CRASH_NOTATION.flatMap(([form, meaning]) => (form.test(texts) ? meaning : []));
  const firstName = processName(names, 0);
  const isRenumbered = firstName !== processName({ first }, 0);
  const renumbering = `The statements count from p${first}, which the diagrams call ${firstName}.`;
  const note = STATUS_NOTES[status];
  const reading = 'A ≈ is a chain of links. Each frame shows an example of one statement.';
  return {
    kind: 'levels',
    title: `${status === 'sketch' ? 'A sketch of ' : ''}${theorem.text}, statement by statement`,
    lead: [note, linkReading(model), reading, ...notation, isRenumbered && renumbering]
      .filter(Boolean)
      .join(' '),
    definitions: definitions.map(({ text, comment }) =>
      comment ? `${mathematics(text)} (${comment})` : mathematics(text),
    ),
    rows: [
      rowOf(theorem, status === 'unfinished' ? 'Result' : 'Theorem', true),
      ...others.map((it, i) => rowOf(it, `Statement ${i + 1}`, false)),
    ],
    caption: status === 'proof' ? `${TOGETHER} So ${impossibility(model)}` : undefined,
    messagesNote,
    sketchNote: note,
  };
}

/** The theorem of a file that does not state what its chain connects. */
function impliedTheorem(whole: ProofLevel, first: number): StatementExample {
  const nameOf = (it: Execution): string =>
    whole.nameOf(it) ?? textbookNameOf(it) ?? briefExecution(it, first);
  const steps = [whole.first, whole.last].map(
    (execution, i): ExampleStep => ({
      execution,
      names: [nameOf(execution)],
      relation: i === 0 ? undefined : 'chain',
      witness: undefined,
    }),
  );
  const text = steps.map((it) => it.names[0]).join(' ≈ ');
  return { line: 0, title: undefined, comment: undefined, text, values: {}, steps };
}

function cellsOf(
  steps: readonly ExampleStep[],
  model: Model,
  first: number,
  options: LevelsOptions,
): readonly LevelCell[] {
  const { names = DEFAULT_NAMES } = options;
  const shown = steps.map(({ execution, relation, ...step }, i): LevelStep => {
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
      isMarked: isLink,
      isGap: relation === 'gap',
    };
  });
  return levelCells(shown, model, options);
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
  return isLink ? briefChanges(linkReason(compare(model, ...ends)), model, names) : undefined;
}

/** Marks inputs such as `1^k 0^{n-k}` as a formula, and writes ~ as the relation that it is. */
function mathematics(text: string): string {
  return text
    .replace(/(?<![\w^{,+-])\d+(?:\^(?:\w|\{[^{}]*\}) ?\d*)+(?<! )/g, (inputs) => `$${inputs}$`)
    .replace(/~(?!p)/g, '∼');
}
