import { FIGURE_FORMATS } from '../draw/output/formats.js';
import type { Model } from '../kernel/model/model.js';
import { FAILURES } from '../model/failures/failure-kinds.js';
import { isBinaryCrashModel } from '../model/variant.js';
import type { Answer } from '../report/answer.js';
import { graphJson, graphText, sizesJson, sizesText } from '../report/similarity-graph.js';
import type { Style } from '../report/style.js';
import {
  canUseSymmetry,
  estimate,
  MAX_PROCESSES,
  MAX_RENAMED,
  type Survey,
  sizesOf,
  survey,
} from '../similarity/graph/survey.js';
import { grouped } from '../support/text/count.js';
import { LimitReached } from '../support/work.js';
import { usageError } from './framework/command-error.js';
import type { Declare } from './framework/declare/declaration.js';
import { type HelpExample, withExamples } from './framework/declare/examples.js';
import { onFigure } from './framework/declare/ignored-options.js';
import { withTable } from './framework/declare/option.js';
import { type OptionTable, oneOf, type ParsedOptions } from './framework/declare/option-spec.js';
import { reportFields } from './framework/declare/result.js';
import type { Context } from './framework/host/context.js';
import { performWithinLimit } from './framework/host/perform.js';
import { algorithmModelOf, modelArguments } from './model/model-of.js';
import { figureNames } from './options/figure-names.js';
import { implyingProcesses } from './options/model.js';
import { parseWholeNumber } from './options/number.js';
import { pictureOptions } from './options/picture.js';
import {
  FIRST,
  failuresAmong,
  REQUIRED_SIZE,
  SIZE_OPTIONS,
  VALUES,
} from './options/specs/model.js';
import { formatOf, JSON_OUTPUT } from './options/specs/output.js';

/** The formats of `--export`. */
const EXPORTS = ['dot', 'graphml', 'csv', 'dimacs', 'algorithm'] as const;

/** The statistics, or a figure. */
const FORMATS = ['text', ...FIGURE_FORMATS] as const;

const HELP = `
With a diagram format, such as -o FILE.svg, the output is a figure of the graph instead of the
statistics. It shows α^0, α^n and a shortest chain, and is only available for small models.
`;

/**
 * Default state limits for the statistics (`figures`) and for an export. A search of this size
 * needs a few gigabytes.
 */
const LIMITS = { figures: 40_000_000, export: 2_000_000 };

function limitOf(options: GraphOptions): number {
  return options.limit ?? (options.export === undefined ? LIMITS.figures : LIMITS.export);
}

const EXAMPLES: readonly HelpExample[] = [
  ['Show graph statistics and the length of a shortest chain', 'graph -n 4 -f 2'],
  ['Do the same for omission failures', 'graph -n 4 -f 2 --failures general-omission'],
  ['Draw the graph of a small model', 'graph -n 3 -f 1 -o graph.svg'],
  ['Export an algorithm for a model that has no chain', 'graph -n 3 -f 2 --export algorithm'],
  ['Export the problem for a SAT solver', 'graph -n 3 -f 1 --export dimacs'],
];

const RESULT = reportFields(
  'verdict',
  'model',
  'executions',
  'facets',
  'views',
  'components',
  'shortest',
  'eccentricity',
);

const OPTIONS = {
  ...REQUIRED_SIZE,
  rounds: SIZE_OPTIONS.rounds,
  failures: failuresAmong([...FAILURES, 'clean-crash']),
  values: VALUES,
  symmetry: {
    flags: '--symmetry',
    description: 'search executions up to process renaming (default where supported)',
    group: 'search',
    whyIgnored: onFigure,
  },
  noSymmetry: {
    flags: '--no-symmetry',
    description: 'search every execution',
    group: 'search',
    field: 'symmetry',
  },
  eccentricity: {
    flags: '--eccentricity',
    description: 'also find the distance from α^0 to the farthest execution',
    group: 'search',
    whyIgnored: onFigure,
  },
  why: {
    flags: '--why',
    description: 'also print the corollaries and the size of the search',
    group: 'output',
    whyIgnored: (use) => (use.options['export'] ? 'with --export' : onFigure(use)),
  },
  limit: {
    flags: '--limit <states>',
    description:
      `maximum number of states in memory (default: ${LIMITS.figures}, or ${LIMITS.export} ` +
      'with --export)',
    group: 'search',
    whyIgnored: onFigure,
    parse: parseWholeNumber,
  },
  export: {
    flags: '--export <format>',
    description: 'export the graph, a SAT problem or an algorithm instead of the statistics',
    group: 'output',
    common: true,
    ...oneOf(EXPORTS),
  },
  first: FIRST,
  json: JSON_OUTPUT,
  ...pictureOptions(FORMATS),
} as const satisfies OptionTable;

type GraphOptions = ParsedOptions<typeof OPTIONS>;

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES).description(
    'Counts the executions, facets and components of the similarity graph, and finds the ' +
      'length of a shortest chain from α^0 to α^n. A facet groups the executions in which ' +
      'the correct processes have the same views.',
  );
  implyingProcesses(withTable(baseCommand, OPTIONS))
    .addHelpText('after', HELP)
    .action(
      toAction(RESULT, async (options) => {
        const answer = await graph(context, options);
        const stderr = () =>
          `incomplete: the graph has more than ${grouped(limitOf(options))} states (--limit)\n`;
        return answer.outcome === 'incomplete' ? { ...answer, stderr } : answer;
      }),
    );
};

async function graph(context: Context, options: GraphOptions): Promise<Answer> {
  const model = algorithmModelOf(options);
  if (model.n > MAX_PROCESSES)
    throw usageError(
      `-n ${model.n}: a similarity graph can have at most ${MAX_PROCESSES} processes`,
    );
  if (isDrawn(options)) {
    const { graphDrawing } = await import('./graph/graph-drawing.js');
    return graphDrawing(context, model, figureNames(options));
  }
  if (options.export === undefined) return statistics(context, model, options);
  const option = options.json ? '--json' : options.eccentricity ? '--eccentricity' : undefined;
  if (option !== undefined) throw usageError(`${option} cannot be used with --export`);
  const { graphExport } = await import('./graph/graph-export.js');
  const search = graphExport(model, options.export, options.symmetry ?? true, limitOf(options), {
    first: options.first,
  });
  const chunks = await performWithinLimit(context, { doing: 'searching' }, search);
  if (chunks instanceof LimitReached) return { outcome: 'incomplete' };
  return { outcome: 'holds', document: { task: { doing: 'written', unit: 'lines' }, chunks } };
}

/** Whether a figure is wanted. `--json` and `--export` take precedence over the file extension. */
function isDrawn(options: GraphOptions): boolean {
  const other = options.json ? '--json' : options.export && '--export';
  if (other === undefined) return formatOf(FORMATS, options) !== 'text';
  if (options.format !== undefined) throw usageError(`--format cannot be used with ${other}`);
  return false;
}

/**
 * The statistics of a similarity graph. If the limit is exceeded, only those that need no search
 * are reported.
 */
async function statistics(context: Context, model: Model, options: GraphOptions): Promise<Answer> {
  const { eccentricity = false } = options;
  const limit = limitOf(options);
  const isRenamed = usesSymmetry(model, options);
  await printMemoryEstimate(context, model, isRenamed);
  const search = survey(model, { isRenamed, eccentricity, limit });
  const found = await performWithinLimit(context, { doing: 'searching' }, search);
  if (!(found instanceof LimitReached))
    return {
      outcome: 'holds',
      text: ({ style }) => textOf(found, style, options.why),
      documents: { json: () => graphJson(found) },
    };
  const sizes = sizesOf(model);
  return {
    outcome: 'incomplete',
    text: () => sizesText(sizes),
    documents: { json: () => sizesJson(model, sizes) },
  };
}

/** Whether executions that are equal up to renaming are searched only once. */
function usesSymmetry(model: Model, { symmetry }: GraphOptions): boolean {
  const isPossible = canUseSymmetry(model);
  if (symmetry !== true || isPossible) return symmetry ?? isPossible;
  throw usageError(
    isBinaryCrashModel(model)
      ? `--symmetry supports at most ${MAX_RENAMED} processes`
      : '--symmetry requires crash failures and binary inputs',
  );
}

/** Prints a memory estimate before a long search. */
async function printMemoryEstimate(
  context: Context,
  model: Model,
  isRenamed: boolean,
): Promise<void> {
  const { states, bytes } = estimate(model, isRenamed);
  if (states < 200_000 || !(states <= Number.MAX_SAFE_INTEGER)) return;
  const size = bytes < 1e9 ? `${Math.ceil(bytes / 1e6)} MB` : `${(bytes / 1e9).toPrecision(2)} GB`;
  await context.note(`about ${grouped(Math.ceil(states))} states, about ${size} of memory\n`);
}

/** The statistics and, if consensus is solvable, the command that exports an algorithm. */
function textOf(found: Survey, style: Style, why = false): string {
  const text = graphText(found, style, why);
  if (found.shortest !== undefined) return text;
  const command = `sameview graph ${modelArguments(found.model)} --export algorithm`;
  return `${text}\nExport an algorithm with: ${command}\n`;
}
