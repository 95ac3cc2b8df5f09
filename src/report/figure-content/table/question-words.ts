import type { ChainTable, TableRow } from '../../../draw/table/table.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { SKETCH_CAPTION } from '../../chain/status.js';
import type { AskedStep } from './copied-neighbour.js';
import { asksForInputs, blankRules, noneRule } from './instructions.js';
import type { TableOptions } from './planned-row.js';
import { hasLinks, settingOf, witnessDefinition } from './question-setting.js';

/*
 * The sentences of a question about a chain. None of them depends on whether a link holds, so the
 * question for a wrong chain reads like that for a right one.
 */

type QuestionWords = Pick<ChainTable, 'lead' | 'task' | 'otherAnswers'>;

/** Returns a question's setting and its task, and the first line of its key. */
export function questionWords(
  excerpt: Excerpt,
  steps: readonly AskedStep[],
  rows: readonly TableRow[],
  options: TableOptions,
): QuestionWords {
  const { model, isSketch } = excerpt;
  const setting = [
    isSketch && SKETCH_CAPTION,
    settingOf(model),
    hasLinks(rows) && witnessDefinition(model),
  ];

  const cells = rows.flatMap((row) => row.cells);
  const hasBoxes = cells.some(({ relation }) => relation?.kind === 'asked');
  const hasFrames = cells.some(({ isAnswer }) => isAnswer);
  const inputs = asksForInputs(steps, options) ? 'the inputs, ' : '';
  const tasks = [
    hasFrames && `In each heavy frame, fill in ${inputs}the messages and any failure.`,
    ...blankRules(rows, steps, excerpt, options),
    hasBoxes && 'In each box, name one witness.',
    noneRule(rows),
  ];

  const grading = hasBoxes ? ' Any one witness in a box is right.' : '';
  return {
    lead: [setting.filter(Boolean).join(' ')],
    task: tasks.filter(Boolean).join(' '),
    otherAnswers: options.solution ? `Answers are shaded.${grading}` : undefined,
  };
}
