import { usageError } from '../../../commands/framework/command-error.js';
import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { withTable } from '../../../commands/framework/declare/option.js';
import type { OptionTable } from '../../../commands/framework/declare/option-spec.js';
import { reportFields } from '../../../commands/framework/declare/result.js';
import { perform } from '../../../commands/framework/host/perform.js';
import { numberBetween } from '../../../commands/options/number.js';
import { formatsAmong, OUTPUT } from '../../../commands/options/specs/output.js';
import { REPORTER } from '../../../commands/options/specs/reporter.js';
import type { Run } from '../../../model/events/run.js';
import { quote } from '../../../support/text/json.js';
import { type Checkpoint, patternOf } from '../pattern.js';
import { cutAnswer, cutThrough, zigzagAnswer } from '../report/consistency.js';
import { findZigzagPaths } from '../zigzag.js';
import { checkpointNamed } from './names.js';
import { logsAndCheckpoints, readRunFiles, runFileCommand, SAMPLE_RUN } from './run-file.js';
import { withOrder } from './send-order.js';

const FORMATS = ['text', 'json'] as const;

const CUT_HELP = `
Exit codes: 0 if the cut is consistent, 1 if not, 2 for invalid input or usage.`;

const CUT_EXAMPLES: readonly HelpExample[] = [
  SAMPLE_RUN,
  ['Check the cut through two checkpoints', 'recover cut demo.run p0.1 p1.1'],
];

const CUT_OPTIONS = {
  format: formatsAmong(FORMATS),
  reporter: { ...REPORTER, conflicts: ['format'] },
  output: OUTPUT,
} as const satisfies OptionTable;

export const declareCut: Declare = (recover, context, toAction) => {
  withTable(withExamples(runFileCommand(recover, 'cut'), CUT_EXAMPLES), CUT_OPTIONS)
    .summary('check whether a cut is consistent')
    .description(
      'Checks whether a cut is consistent, and lists orphan and in-transit messages. The cut ' +
        'consists of the given checkpoints and the current state of every other process.',
    )
    .argument(
      '<checkpoints...>',
      "checkpoints such as p0.2 (p0's second checkpoint), or their labels",
    )
    .addHelpText('after', CUT_HELP)
    .action(
      toAction(
        reportFields('consistency', 'orphans', 'inTransit'),
        async (file, words, options) => {
          const [paths, checkpoints] = await logsAndCheckpoints(context, [file, ...words], options);
          const named = await readRunFiles(context, paths, options);
          const through = checkpoints.map((word) => checkpointNamed(named, word));
          assertOnePerProcess(through, checkpoints);
          const other = named.otherOrder?.();
          const [own, otherwise] = [named.run, other].map(
            (run) => run && cutThrough({ ...named, run }, through).verdict,
          );
          const answer = cutAnswer(named.source, named, through);
          return withOrder(
            answer,
            options,
            other && own !== otherwise && `the cut is ${otherwise}`,
          );
        },
      ),
    );
};

function assertOnePerProcess(through: readonly Checkpoint[], words: readonly string[]): void {
  const lastOf = new Map(through.map(({ process }, i) => [process, i]));
  for (const [i, { process, checkpoint }] of through.entries()) {
    const last = lastOf.get(process)!;
    if (through[last]!.checkpoint !== checkpoint)
      throw usageError(
        `${quote(words[i]!)} and ${quote(words[last]!)} are checkpoints of the same process`,
        'give at most one checkpoint per process',
      );
  }
}

/** Limits the number of paths, which are all kept in memory until they are written. */
const MAX_PATHS = 100_000;

const ZIGZAG_HELP = `
Exit codes: 0 if there is no such path, 1 if there is one, 2 for invalid input or usage.`;

const ZIGZAG_EXAMPLES: readonly HelpExample[] = [
  SAMPLE_RUN,
  ['Check whether a checkpoint is useless', 'recover zigzag demo.run p0.1 --limit 3'],
];

const ZIGZAG_OPTIONS = {
  limit: {
    flags: '--limit <paths>',
    description: 'maximum number of paths to list',
    group: 'search',
    parse: numberBetween(1, MAX_PATHS),
    default: 100,
  },
  ...CUT_OPTIONS,
} as const satisfies OptionTable;

export const declareZigzag: Declare = (recover, context, toAction) => {
  withTable(withExamples(runFileCommand(recover, 'zigzag'), ZIGZAG_EXAMPLES), ZIGZAG_OPTIONS)
    .summary('list the zigzag paths between two checkpoints')
    .description(
      'Lists the zigzag paths from one checkpoint to another, or from a checkpoint back to ' +
        'itself. No consistent cut contains two checkpoints with a zigzag path between them, or ' +
        'a checkpoint on a zigzag cycle.',
    )
    .argument(
      '<checkpoints...>',
      "one checkpoint or two, such as p0.2 (p0's second checkpoint), or their labels",
    )
    .addHelpText('after', ZIGZAG_HELP)
    .action(
      toAction(reportFields('paths', 'complete'), async (file, words, options) => {
        const [paths, checkpoints] = await logsAndCheckpoints(context, [file, ...words], options);
        const [from = '', to = from, surplus] = checkpoints;
        if (surplus !== undefined) throw usageError('a zigzag path has at most two checkpoints');
        const named = await readRunFiles(context, paths, options);
        const ends = { from: checkpointNamed(named, from), to: checkpointNamed(named, to) };
        const pathsIn = (run: Run, limit: number) =>
          perform(
            context,
            { doing: 'tried', unit: 'messages' },
            findZigzagPaths(patternOf(run), ends, limit),
          );
        const found = await pathsIn(named.run, options.limit);
        const other = named.otherOrder?.();
        const hasPath = found.paths.length > 0;
        const differs = other && (await pathsIn(other, 1)).paths.length > 0 !== hasPath;
        const otherwise = differs && `there is ${hasPath ? 'no' : 'a'} zigzag path`;
        return withOrder(zigzagAnswer(named.source, named, found), options, otherwise);
      }),
    );
};
