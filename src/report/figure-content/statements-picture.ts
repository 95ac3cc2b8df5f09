import type { LevelRow, ProofLevels } from '../../draw/levels/proof-levels.js';
import type { Execution } from '../../kernel/index.js';
import { briefExecution } from '../../model/notation/notation.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import type { ProofLevel } from '../../proof/levels/level.js';
import type { ExampleStep, StatementExample } from '../../proof/statements/examples.js';
import { DEFAULT_NAMES } from '../../support/text/names.js';
import { impossibility } from '../chain/conclusion.js';
import { withShownMessages } from './level-messages.js';
import {
  costOf,
  type LevelsOptions,
  levelCells,
  linkReading,
  theoremText,
} from './levels-picture.js';
import {
  crashNotationIn,
  definitionText,
  exampleRow,
  exampleText,
  type FileStatements,
  mathematics,
  renumberingText,
} from './statement-rows.js';

/** What a valid file states, and how it stands. */
export interface DrawnStatements extends FileStatements {
  readonly status: keyof typeof STATUS_NOTES;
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

/** The author's proof: the theorem, and then one instance of each statement in the file's order. */
export function statementsPicture(
  whole: ProofLevel,
  file: DrawnStatements,
  given: LevelsOptions,
): ProofLevels {
  const { status, definitions, others, first } = file;
  const { names = DEFAULT_NAMES } = given;
  const { model } = whole.chain;
  const rowOf = (example: StatementExample, title: string, isTheorem: boolean): LevelRow => {
    const { steps } = example;
    const decisions = isTheorem && given.decisions;
    const ends = { chain: whole.chain, first: steps[0]!.execution, last: steps.at(-1)!.execution };
    const why = decisions === false ? undefined : theoremText(ends, names);
    return {
      heading: `${example.title ?? title}: ${mathematics(example.text)}`,
      cost: costOf(steps.map((it) => it.execution)),
      explanation: exampleText(example, model, why),
      cells: levelCells(exampleRow(example, model, first, names), model, { ...given, decisions }),
    };
  };
  const theorem = file.theorem ?? impliedTheorem(whole, first);
  const rows = [
    rowOf(theorem, status === 'unfinished' ? 'Result' : 'Theorem', true),
    ...others.map((it, i) => rowOf(it, `Statement ${i + 1}`, false)),
  ];
  const notation = crashNotationIn([...definitions, theorem, ...others].map((it) => it.text));
  const note = STATUS_NOTES[status];
  const reading = 'A ≈ is a chain of links. Each frame shows an example of one statement.';
  return {
    kind: 'levels',
    title: `${status === 'sketch' ? 'A sketch of ' : ''}${theorem.text}, statement by statement`,
    lead: [note, linkReading(model), reading, ...notation, renumberingText(first, names)]
      .filter(Boolean)
      .join(' '),
    definitions: definitions.map(definitionText),
    ...withShownMessages(rows, given),
    caption: status === 'proof' ? `${TOGETHER} So ${impossibility(model)}` : undefined,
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
