import { Option } from '@commander-js/extra-typings';
import { MOST_PROCESSES } from '../../lower-bound/similarity-graph/survey.js';
import type { Answer } from '../../present/answer.js';
import { grouped } from '../../words/grouped.js';
import type { Context } from '../context.js';
import { modelOf, withModel } from '../options/model.js';
import { wholeNumber } from '../options/number.js';
import { jsonOption, outputOption } from '../options/output.js';
import type { Declare } from '../question.js';
import { usageError } from '../refusal.js';
import { figures } from './graph/figures.js';
import { EXPORTS, type GraphOptions, LIMITS, limitOf } from './graph/options.js';

const EXAMPLES = `
Examples:
  sameview graph -n 4 -f 2
  sameview graph -n 3 -f 2 --export algorithm
  sameview graph -n 3 -f 1 --export dimacs
  sameview graph -n 4 -f 2 --failures general-omission
`;

export const declare: Declare = (command, context, answering) => {
  withModel(command)
    .description(
      'Counts the whole similarity graph: executions, facets (what the correct processes see ' +
        'of an execution) and components, and finds how short a chain from α^0 to α^n can be.',
    )
    .option(
      '--symmetry',
      'search executions once that differ only in the names of processes (default if possible)',
    )
    .option('--no-symmetry', 'search every execution')
    .option('--eccentricity', 'also find the distance from α^0 to the farthest execution')
    .option(
      '--limit <states>',
      `give up beyond this many states in memory (default: ${LIMITS.figures}; with --export ` +
        `${LIMITS.export})`,
      wholeNumber,
    )
    .addOption(
      new Option(
        '--export <format>',
        'write the graph, or what follows from it, instead of the figures',
      ).choices(EXPORTS),
    )
    .addOption(jsonOption())
    .addOption(outputOption())
    .addHelpText('after', EXAMPLES)
    .action(
      answering(async (options) => {
        const answer = await graph(context, options);
        const error = () =>
          `incomplete: there are more than ${grouped(limitOf(options))} states (--limit).\n`;
        return answer.outcome === 'incomplete' ? { ...answer, error } : answer;
      }),
    );
};

async function graph(context: Context, options: GraphOptions): Promise<Answer> {
  const model = modelOf(options);
  if (model.n > MOST_PROCESSES)
    throw usageError(
      `-n ${model.n}: a similarity graph can have at most ${MOST_PROCESSES} processes`,
    );
  if (options.export === undefined) return figures(context, model, options);
  const { graphExport } = await import('./graph/graph-export.js');
  return graphExport(context, model, options.export, options);
}
