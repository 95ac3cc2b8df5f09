import type { Model } from '../../kernel/model/model.js';
import type { ExcerptRequest, ReadExcerpt } from '../../proof/check/read-excerpt.js';
import { hides } from '../../report/figure-content/hidden-parts.js';
import { grouped } from '../../support/text/count.js';
import type { CommandError } from '../framework/command-error.js';
import {
  assertChainDrawable,
  MAX_EXECUTIONS,
  tooLarge,
  tooManyExecutions,
} from '../framework/output/figure-limits.js';
import type { DrawRequest } from './request.js';
import type { ChosenFigure } from './stages.js';

/*
 * A chain file meets two limits. The first bounds the memory for reading it. The second applies
 * once a figure is chosen, and counts only the executions in that figure.
 */

/** Says how many executions of a file to keep, which depends on the figures that are possible. */
export function readingLimit(
  request: DrawRequest,
): Pick<ExcerptRequest, 'limit' | 'needsOnlyEnds'> {
  if (maySummarise(request)) {
    return { limit: maxSummarised };
  }
  return { limit: MAX_EXECUTIONS, needsOnlyEnds: request.figure === 'ends' };
}

/** Whether a long file may be drawn as its plan, statements, outline or first invalid link. */
export function maySummarise({ selection, figure, style }: DrawRequest): boolean {
  // The choice of a shorter figure would itself reveal whether the chain is valid.
  const isQuestion = hides(style, 'mistakes') || hides(style, 'contents');
  return selection === undefined && figure === undefined && !isQuestion;
}

const MAX_SUMMARISED = 100_000;
/** The number of inputs and receivers that all kept executions together may list. */
const MAX_KEPT_ENTRIES = 5_000_000;

function maxSummarised({ n, f }: Model): number {
  const fitting = Math.floor(MAX_KEPT_ENTRIES / (n * (f + 1)));
  return Math.max(MAX_EXECUTIONS, Math.min(fitting, MAX_SUMMARISED));
}

/** The error for a file that exceeds the limit for reading. */
export function tooLongError(
  { limit, invalidLink }: Extract<ReadExcerpt, { kind: 'too-long' }>,
  request: DrawRequest,
): CommandError {
  if (!maySummarise(request)) {
    return tooManyExecutions();
  }
  return tooLarge(
    `cannot summarise a chain of more than ${grouped(limit)} executions in this model`,
    invalidLink === undefined
      ? 'draw its ends with --ends, or select a part with --strip or --link'
      : `link ${invalidLink} is invalid; draw it with --link ${invalidLink}`,
  );
}

/** @throws CommandError if the figure for a file has too many executions or messages */
export function assertFileFigureFits(figure: ChosenFigure): void {
  const { subject } = figure;
  if (subject.kind === 'file') {
    assertChainDrawable(subject.model, executionsIn(figure, subject.excerpt.steps.length));
  }
}

function executionsIn(figure: ChosenFigure, selected: number): number {
  switch (figure.kind) {
    case 'table':
      return figure.part?.steps.length ?? selected;
    case 'ends':
      return Math.min(selected, 2);
    case 'outline':
      return 0;
    case 'summary': {
      // A plan has limits of its own, within which it always fits.
      const examples = 'statements' in figure.content ? figure.content.statements.others : [];
      return examples.flatMap(({ steps }) => steps).length;
    }
    default:
      return selected;
  }
}
