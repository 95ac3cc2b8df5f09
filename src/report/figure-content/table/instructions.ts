import type { TableCell, TableRow } from '../../../draw/table/table.js';
import type { Model } from '../../../kernel/index.js';
import { list } from '../../../support/text/list.js';
import { hides, isBlank } from '../hidden-parts.js';
import type { NameScope } from '../step-titles.js';
import { type AskedStep, isOpenBlank, mustRuleOutCopies } from './copied-neighbour.js';
import type { TableOptions } from './planned-row.js';
import { hasLinks, witnessMeaning } from './question-setting.js';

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
  const inputs = asksForInputs(steps, options) ? 'write the inputs, and ' : '';
  const executions =
    hasEmptyCells && `In each empty diagram, ${inputs}draw the messages and any failure.`;
  const tasks = [
    executions,
    ...blankRules(rows, steps, scope, options),
    witnessTask(cells, scope.model),
    noneRule(rows),
  ];
  return tasks.filter(Boolean).join(' ');
}

/** Whether students must write the inputs of some blank execution. */
export function asksForInputs(steps: readonly AskedStep[], options: TableOptions): boolean {
  const hasEmptyInputs = steps.some((step) => isBlank(step.index, options) && !step.showsInputs);
  return hasEmptyInputs && options.values !== false;
}

/** Says which executions may fill the blanks whose names do not determine them. */
export function blankRules(
  rows: readonly TableRow[],
  steps: readonly AskedStep[],
  scope: NameScope,
  options: TableOptions,
): readonly string[] {
  const open = steps.filter((step) => isOpenBlank(step, scope, options));
  const showsInputs = open.some((step) => step.showsInputs) && options.values !== false;
  const rules = [
    showsInputs && 'Keep the inputs that are shown.',
    open.length > 0 && hasLinks(rows) && 'Choose executions whose links have a witness.',
    mustRuleOutCopies(steps, scope, options) && `${NO_COPIES}.`,
  ];
  return rules.flatMap((rule) => rule || []);
}

/**
 * Offers the answer "none" if a box is between two given executions. It does so whether or not that
 * link is valid, so the task does not give a mistake away.
 */
export function noneRule(rows: readonly TableRow[]): string | undefined {
  const cells = rows.flatMap((row) => row.cells);
  const isGiven = (cell: TableCell | undefined): boolean => cell?.summary !== undefined;
  const areBetweenGiven = cells.flatMap((cell, i) => {
    const hasBox = cell.relation?.kind === 'asked' && !cell.relation.isSignBlank;
    return hasBox ? isGiven(cells[i - 1]) && isGiven(cell) : [];
  });
  if (!areBetweenGiven.includes(true)) {
    return undefined;
  }

  const link = areBetweenGiven.includes(false) ? 'a link between two given executions' : 'a link';
  return `If ${link} has no witness, write “none”.`;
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

  return `In the blank of each link, name a witness: ${meaning}. Any one will do.`;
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

  const titles = [...new Set(open.flatMap(({ name }) => name ?? []))];
  const which = open.length === blanks.length ? 'each blank execution' : list(titles);
  const sentences = [
    `For ${which}, another execution in the model is also right if its links hold`,
    'The witnesses next to it depend on that choice',
    mustRuleOutCopies(steps, scope, options) && NO_COPIES,
  ];
  return sentences.filter(Boolean).join('. ');
}
