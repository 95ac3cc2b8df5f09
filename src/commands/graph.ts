import { Option } from '@commander-js/extra-typings';
import type { Model } from '../kernel/model/model.js';
import { isBinaryCrashModel } from '../lower-bound/chain/variant.js';
import {
  canBeRenamed,
  estimate,
  MOST_PROCESSES,
  MOST_RENAMED,
  type Survey,
  sizesOf,
  survey,
} from '../lower-bound/similarity-graph/survey.js';
import type { Answer } from '../report/answer.js';
import { graphJson, graphText, sizesJson, sizesText } from '../report/similarity-graph.js';
import type { Style } from '../report/style.js';
import { grouped } from '../text/count.js';
import { LimitReached } from '../work.js';
import type { Context } from './framework/context.js';
import { performWithin } from './framework/perform.js';
import type { Declare } from './framework/question.js';
import { usageError } from './framework/refusal.js';
import { type ModelOptions, modelArguments, modelOf, withModel } from './options/model.js';
import { wholeNumber } from './options/number.js';
import { jsonOption, outputOption } from './options/output.js';

/** What can be written instead of the figures. */
const EXPORTS = ['dot', 'graphml', 'csv', 'dimacs', 'algorithm'] as const;

interface GraphOptions extends ModelOptions {
  readonly symmetry?: boolean | undefined;
  readonly eccentricity?: true | undefined;
  readonly limit?: number | undefined;
  readonly export?: (typeof EXPORTS)[number] | undefined;
  readonly json?: true | undefined;
  readonly output: string;
}

/** Default limits of states. The figures take some gigabytes there, and so does an export. */
const LIMITS = { figures: 40_000_000, export: 2_000_000 };

function limitOf(options: GraphOptions): number {
  return options.limit ?? (options.export === undefined ? LIMITS.figures : LIMITS.export);
}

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
  const option = options.json ? '--json' : options.eccentricity ? '--eccentricity' : undefined;
  if (option !== undefined)
    throw usageError(`${option} is for the figures, and --export writes none`);
  const { graphExport } = await import('./graph/graph-export.js');
  const search = graphExport(model, options.export, options.symmetry ?? true, limitOf(options));
  const pieces = await performWithin(context, { doing: 'searching' }, search);
  if (pieces instanceof LimitReached) return { outcome: 'incomplete' };
  return { outcome: 'holds', document: { task: { doing: 'written', unit: 'lines' }, pieces } };
}

/** The figures of a similarity graph; beyond the limit only those that need no search. */
export async function figures(
  context: Context,
  model: Model,
  options: GraphOptions,
): Promise<Answer> {
  const { eccentricity = false } = options;
  const limit = limitOf(options);
  const isRenamed = isRenamedIn(model, options);
  await announceSize(context, model, isRenamed);
  const search = survey(model, { isRenamed, eccentricity, limit });
  const found = await performWithin(context, { doing: 'searching' }, search);
  if (!(found instanceof LimitReached))
    return {
      outcome: 'holds',
      text: ({ style }) => textOf(found, style),
      documents: { json: () => graphJson(found) },
    };
  const sizes = sizesOf(model);
  return {
    outcome: 'incomplete',
    text: () => sizesText(sizes),
    documents: { json: () => sizesJson(model, sizes) },
  };
}

/** Whether executions that are renamings of each other are searched once. */
function isRenamedIn(model: Model, { symmetry }: GraphOptions): boolean {
  const isPossible = canBeRenamed(model);
  if (symmetry !== true || isPossible) return symmetry ?? isPossible;
  throw usageError(
    isBinaryCrashModel(model)
      ? `--symmetry: more than ${MOST_RENAMED} processes have too many renamings`
      : '--symmetry is for crashes and the inputs 0 and 1',
  );
}

/** Says how much memory a long search takes. */
async function announceSize(context: Context, model: Model, isRenamed: boolean): Promise<void> {
  const { states, bytes } = estimate(model, isRenamed);
  if (states < 200_000 || !(states <= Number.MAX_SAFE_INTEGER)) return;
  const size = bytes < 1e9 ? `${Math.ceil(bytes / 1e6)} MB` : `${(bytes / 1e9).toPrecision(2)} GB`;
  await context.note(`about ${grouped(Math.ceil(states))} states, about ${size} of memory\n`);
}

/** The figures; where consensus can be solved, also how to get the algorithm. */
function textOf(found: Survey, style: Style): string {
  const text = graphText(found, style);
  if (found.shortest !== undefined) return text;
  const command = `sameview graph ${modelArguments(found.model)} --export algorithm`;
  return `${text}"${command}" writes that algorithm.\n`;
}
