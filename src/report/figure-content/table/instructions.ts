import type { ChainTable, TableCell, TableRow } from '../../../draw/table/table.js';
import type { Model } from '../../../kernel/index.js';
import { list } from '../../../support/text/list.js';
import { hides } from '../hidden-parts.js';
import type { NameScope } from '../step-titles.js';
import { type AskedStep, askedTitle, isOpenBlank, mustRuleOutCopies } from './copied-neighbour.js';
import type { TableOptions } from './planned-row.js';

/* What a figure with blanks tells students to do, and what its key tells the grader to accept. */

const OTHER_WITNESSES = 'Any other witness of a link is also right.';
const NO_COPIES = 'A copy of a neighbouring execution does not count';

/** Says what students put into each kind of blank in these rows. */
export function taskOf(
  rows: readonly TableRow[],
  steps: readonly AskedStep[],
  scope: NameScope,
  options: TableOptions,
): string {
  const cells = rows.flatMap((row) => row.cells);
  const hasEmptyCells = cells.some(({ summary }) => summary === undefined);
  const inputs = options.values === false ? '' : 'write the inputs, and ';
  const executions =
    hasEmptyCells && `In each empty diagram, ${inputs}draw the messages and any failure.`;
  const tasks = [executions, copyRule(steps, scope, options), witnessTask(cells, scope.model)];
  return tasks.filter(Boolean).join(' ');
}

/** Says that a blank must not repeat its neighbour, if that could otherwise be a right answer. */
export function copyRule(
  steps: readonly AskedStep[],
  scope: NameScope,
  options: TableOptions,
): string | undefined {
  return mustRuleOutCopies(steps, scope, options) ? `${NO_COPIES}.` : undefined;
}

function witnessTask(cells: readonly TableCell[], model: Model): string | undefined {
  const blanks = cells.flatMap(({ relation }) => (relation?.kind === 'asked' ? relation : []));
  if (blanks.length === 0) {
    return undefined;
  }

  const meaning = witnessMeaning(model);
  if (blanks.some(({ isSignBlank }) => isSignBlank)) {
    return (
      'In the blank, write whether the two executions are similar. ' +
      `If so, name a witness: ${meaning}.`
    );
  }

  // Every question allows for a link without a witness, so the task does not give one away.
  return (
    `In the blank of each link, name a witness: ${meaning}. ` +
    'Any one will do. If a link has no witness, write “none”.'
  );
}

/** Defines a witness. With uniform agreement or a deadline, more processes are witnesses. */
export function witnessMeaning({ problem }: Model): string {
  const view = 'the same view (input and received messages)';
  const role = problem?.uniform
    ? 'is correct in at least one execution, decides in both'
    : 'is correct in both executions (it does not fail)';
  const until = problem?.deadline ? ' until it decides' : '';
  return `a process that ${role}, and has ${view} in both${until}`;
}

/** Says which other answers are right, for a key that names only one witness of each link. */
export function otherAnswers(
  steps: readonly AskedStep[],
  scope: NameScope,
  options: TableOptions,
): string {
  const executions = otherExecutions(steps, scope, options);
  const sentences = [executions && `${executions}.`, options.blankWitnesses && OTHER_WITNESSES];
  return sentences.filter(Boolean).join(' ');
}

/**
 * Says that a blank has other right answers, in sentences without the last full stop. It returns
 * undefined if each blank has a title that determines its execution.
 */
export function otherExecutions(
  steps: readonly AskedStep[],
  scope: NameScope,
  options: TableOptions,
): string | undefined {
  const blanks = steps.filter(({ index }) => options.blankIndices?.has(index));
  const open = blanks.filter((step) => isOpenBlank(step, scope, options));
  if (open.length === 0 || hides(options, 'contents')) {
    return undefined;
  }

  const titles = [...new Set(open.map(askedTitle))];
  const which = open.length === blanks.length ? 'each blank execution' : list(titles);
  const usesValidity = open.some(
    ({ decision }) => decision?.reason === 'validity' || decision?.required !== undefined,
  );
  const validity = usesValidity ? ', and the argument from validity still applies' : '';
  const sentences = [
    `For ${which}, another execution in the model is also right if its links hold${validity}`,
    'The witnesses next to it depend on that choice',
    mustRuleOutCopies(steps, scope, options) && NO_COPIES,
  ];
  return sentences.filter(Boolean).join('. ');
}

/** Adds a task, or the words of a key, to a table and to its versions for slides and for text. */
export function withInstructions(
  table: ChainTable,
  instructions: Pick<ChainTable, 'task' | 'otherAnswers'>,
): ChainTable {
  const { scenes, inText } = table;
  const instructed = <Version>(version: Version): Version => ({ ...version, ...instructions });
  return {
    ...instructed(table),
    scenes: scenes && (() => instructed(scenes())),
    inText: inText && (() => instructed(inText())),
  };
}
