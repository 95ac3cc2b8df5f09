import type { ChainTable, TableCell, TableRow } from '../../../draw/table/table.js';
import { areForcedApart } from '../../../kernel/chain/problem.js';
import type { Model } from '../../../kernel/index.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { hasMoreWitnesses } from '../../../similarity/link/deadline-witness.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { SKETCH_CAPTION } from '../../chain/status.js';
import { supposition } from '../chain-decisions.js';
import { isDefinedName } from './blank-names.js';
import type { AskedStep } from './copied-neighbour.js';
import { copyRule, witnessMeaning } from './instructions.js';
import type { TableOptions } from './planned-row.js';

/*
 * The sentences of a question about a chain. None of them depends on whether a link holds, so the
 * question for a wrong chain reads like that for a right one.
 */

type QuestionWords = Pick<ChainTable, 'lead' | 'task' | 'caption' | 'otherAnswers'>;

/** Returns a question's setting, its task and its last sentence, and the first line of its key. */
export function questionWords(
  excerpt: Excerpt,
  steps: readonly AskedStep[],
  rows: readonly TableRow[],
  options: TableOptions,
): QuestionWords {
  const { model, isSketch } = excerpt;
  const cells = rows.flatMap((row) => row.cells);
  const hasBoxes = cells.some(({ relation }) => relation?.kind === 'asked');
  const hasLinks = cells.some(({ relation }) => relation && relation.kind !== 'connected');
  const isChain = rows.every((row) => row.cells.slice(1).every(({ relation }) => relation));
  const argues = isChain && hasLinks && options.decisions !== false && options.values !== false;

  const setting = [
    isSketch && SKETCH_CAPTION,
    argues && supposition(model),
    hasLinks && witnessDefinition(model),
  ];
  const blanks = cells.filter(({ isAnswer }) => isAnswer);
  const hasOpenBlank = blanks.some(({ name = '' }) => !isDefinedName(name, excerpt));
  const contents = `${options.values === false ? '' : 'the inputs, '}the messages and any failure`;
  const tasks = [
    blanks.length > 0 && `In each heavy frame, fill in ${contents}.`,
    // Unless its name says which execution a blank is, any that fits is right.
    hasLinks && hasOpenBlank && 'Choose executions whose links have a witness.',
    copyRule(steps, excerpt, options),
    // Every question allows for a link without a witness, so the task does not give one away.
    hasBoxes && 'In each box, name one witness, or write “none”.',
  ];
  const grading = hasBoxes ? ' Any one witness in a box is right.' : '';
  return {
    lead: [setting.filter(Boolean).join(' ')],
    task: tasks.filter(Boolean).join(' '),
    caption: argues ? conditionalConclusion(excerpt, cells) : undefined,
    otherAnswers: options.solution ? `Answers are shaded.${grading}` : undefined,
  };
}

function witnessDefinition(model: Model): string {
  const usual =
    'a process that fails in neither and has the same view (input and received messages) in both';
  const meaning = hasMoreWitnesses(model) ? witnessMeaning(model) : usual;
  return `A witness of a link ∼ between two executions is ${meaning}.`;
}

/** Says what follows if the chain is right. */
function conditionalConclusion({ model, steps }: Excerpt, cells: readonly TableCell[]): string {
  const [first, last] = [itemAt(cells, 0), itemAt(cells, -1)];
  // A label that has several words may be a sentence, and not a name.
  const areNamed = [first, last].every(({ name }) => name && !name.includes(' '));
  const ends = areNamed ? `${first.name} and ${last.name}` : 'the first and the last execution';

  const hasGaps = cells.some(({ relation }) => relation?.kind === 'connected');
  const condition = `every link has a witness${hasGaps ? ' and every ≈ holds' : ''}`;

  // The contradiction would say what the inputs of a blank end are.
  const [start, end] = [itemAt(steps, 0).execution, itemAt(steps, -1).execution];
  const areApart = areForcedApart(model, start, end) || areForcedApart(model, end, start);
  const contradicts = areApart && !first.isAnswer && !last.isAnswer;
  const outcome = contradicts ? ', which contradicts validity' : '';
  return `If ${condition}, ${ends} decide the same value${outcome}.`;
}
