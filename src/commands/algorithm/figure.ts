import type { Answer } from '../../report/answer.js';
import type { DrawnOutcome } from '../../report/refute/figure.js';
import { usageError } from '../framework/command-error.js';
import type { Reply } from '../framework/question.js';
import { namingOf } from '../options/naming.js';
import { highlighted, type OptionalPicture } from '../options/picture.js';
import type { Reporter } from '../reporters/report.js';

/** The options of `run` and `refute` that select and style a figure. */
export interface FigureOptions extends OptionalPicture {
  readonly reporter: Reporter;
  readonly first?: number | undefined;
  readonly trace?: true | undefined;
}

/**
 * Whether the options ask for a figure.
 * @throws CommandError if it would be mixed with a report for programs
 */
export function isDrawn({ format, output, reporter }: FigureOptions): boolean {
  if ((format ?? output) === undefined) return false;
  if (reporter === 'human' || (output ?? '-') !== '-') return true;
  throw usageError('the diagram and the report cannot both go to standard output', 'add -o FILE');
}

/** The figure of an algorithm's execution, in the form that the options select. */
export async function figureReply(
  outcome: Answer['outcome'],
  drawn: DrawnOutcome,
  options: FigureOptions,
): Promise<Reply> {
  const { executionFigure } = await import('../../report/refute/figure.js');
  const { format, output, title, caption, legend, standalone, width, scale, theme } = options;
  const { lost, messages, labels, marks, trace: isDetailed } = options;
  const highlight = highlighted(options, drawn.model.n);
  // The figure is renamed while it is built, which leaves the algorithm's own texts alone.
  const naming = namingOf({ ...options, firstProcess: options.firstProcess ?? options.first });
  const style = { highlight, lost, messages, labels, marks, isDetailed, naming };
  return {
    outcome,
    picture: () => executionFigure(drawn, style),
    form: { format, output, title, caption, legend, standalone, width, scale, theme },
  };
}
