import { Option } from '@commander-js/extra-typings';
import type { Picture } from '../draw/model/picture.js';
import { replayIsolated } from '../isolation/isolate.js';
import { sourceOf } from '../isolation/load/reference.js';
import { formatExecution } from '../lower-bound/chain/notation.js';
import type { Replayed } from '../refute/replay.js';
import { outcomePicture } from '../report/pictures/outcome-picture.js';
import { PICTURE_FORMATS } from '../report/pictures/render.js';
import { replayAnswer } from '../report/refute/answer.js';
import { sentRun } from '../report/refute/decisions.js';
import { coinWords } from '../report/refute/judgement.js';
import { performIsolated, refusedAlgorithm, refusedSetting } from './algorithm/judgement.js';
import type { Context } from './framework/context.js';
import { needsShell } from './framework/host.js';
import type { Declare } from './framework/question.js';
import { usageError } from './framework/refusal.js';
import {
  algorithmArgument,
  coinOption,
  demandsOf,
  type LimitOptions,
  type ProblemOptions,
  TAKES_NO_COIN,
  trialsOption,
  withLimits,
  withProblem,
} from './options/algorithm.js';
import { parseArgument } from './options/execution.js';
import { failuresOption, faultyOption, type ModelOptions, roundsOption } from './options/model.js';
import { numberBetween } from './options/number.js';
import { formatOption } from './options/output.js';
import { anySeed, seedOption } from './options/random.js';
import { jsonReporterOption, reporterOption } from './reporters/report.js';

const HELP = `
The algorithm can do everything that you can do.

Exit codes: 0 it breaks no property, 1 it breaks one.

Examples:
  sameview run floodset '0111 p0@1:p1 p1@2:p2' -f 2 -r 2
  sameview run floodset '0111 p0@1:p1' -f 1 --trace
  sameview run floodset '0111 p0!1 p0!2-p3' -f 1 --failures send-omission
  sameview run random-threshold 01 -f 1 --trials 1000 --seed 1
`;

export const declare: Declare = (command, context, answering) => {
  const ofAlgorithm = command
    .description(
      'Runs an algorithm in one execution, and shows what each process decides and which ' +
        'properties that breaks.',
    )
    .addArgument(algorithmArgument())
    .argument('<execution>', 'as in "0000 p0@1-p3"')
    .addOption(faultyOption().makeOptionMandatory())
    .addOption(roundsOption('stop it after this many rounds (default: as many as it takes)'))
    .addOption(failuresOption());
  withLimits(withProblem(ofAlgorithm))
    .option('--trace', 'show the messages and the state of each process, round by round')
    .option('--why', 'say why a property breaks; this also runs similar executions')
    .addOption(
      new Option('--inspect', 'wait for a debugger, and stop at the first call of init').conflicts(
        'trials',
      ),
    )
    .addOption(
      new Option(
        '--inspect-port <port>',
        'its port on 127.0.0.1; 0 is any free one (default: 9229)',
      )
        .argParser(numberBetween(0, 65_535))
        .conflicts('trials')
        .implies({ inspect: true }),
    )
    .addOption(coinOption('0.5'))
    .addOption(trialsOption('in this execution'))
    .addOption(seedOption())
    .addOption(reporterOption())
    .addOption(jsonReporterOption())
    .addOption(formatOption(PICTURE_FORMATS))
    .option('-o, --output <file>', 'draw the execution into this file; - is standard output')
    .addHelpText('after', HELP)
    .action(
      answering(async (reference, text, options) => {
        const { format, output, reporter } = options;
        const isDrawn = (format ?? output) !== undefined;
        const isReported = !isDrawn || reporter !== 'human';
        if (isDrawn && isReported && (output ?? '-') === '-')
          throw usageError(
            'the picture and the report cannot both go to standard output',
            'add -o FILE',
          );
        const replayed = await replay(context, reference, text, options);
        const answer = replayAnswer(replayed, sourceOf(reference, context.files.directory));
        const picture = () => drawing(replayed);
        const drawn = { outcome: answer.outcome, picture, form: { format, output } };
        if (!isReported) return drawn;
        return { ...answer, form: { reporter }, ...(isDrawn && { attachment: drawn }) };
      }),
    );
};

interface RunOptions
  extends Omit<ModelOptions, 'processes' | 'values'>,
    LimitOptions,
    ProblemOptions {
  readonly why?: true | undefined;
  readonly inspect?: true | undefined;
  readonly inspectPort?: number | undefined;
  readonly trace?: true | undefined;
  readonly coin?: number | undefined;
  readonly trials?: number | undefined;
  readonly seed?: number | undefined;
}

async function replay(
  context: Context,
  reference: string,
  text: string,
  options: RunOptions,
): Promise<Replayed> {
  const { faulty: f, rounds, failures, coin, trials, inspectPort = 9229 } = options;
  if (options.seed !== undefined && trials === undefined)
    throw usageError('--seed is for --trials');
  const shown = { isTraced: options.trace, explain: options.why };
  const coins = { coin, trials, seed: options.seed ?? anySeed() };
  const { execution, refusal } = parseArgument(text, 'the execution');
  const setting = { execution, f, rounds, failures, ...shown, ...coins, ...demandsOf(options) };
  if (options.inspect) {
    if (!context.developerTools) throw needsShell('--inspect');
    await context.developerTools.inspect(reference, execution, setting, inspectPort);
  }
  const result = await performIsolated(context, reference, options, (limits) =>
    replayIsolated(reference, context.files.directory, setting, limits),
  );
  switch (result.kind) {
    case 'no-model':
      throw refusedSetting(result, { ...setting, n: execution.inputs.length });
    case 'no-execution':
      throw refusal(result.fault, result.model);
    case 'faulty':
      throw refusedAlgorithm(context, reference, result, options);
    default:
      if ((coin ?? trials) !== undefined && result.coin === undefined)
        await context.note(TAKES_NO_COIN);
      return result;
  }
}

function drawing(replayed: Replayed): Picture {
  const { algorithm, model, outcome, trace } = replayed;
  const name = `${algorithm} in ${formatExecution(outcome.execution)}${coinWords(replayed)}`;
  return outcomePicture(outcome, model, {
    name,
    trace,
    run: sentRun(outcome.execution, model.rounds, replayed.sent),
  });
}
