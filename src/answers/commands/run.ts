import type { Picture } from '../../draw/picture.js';
import { formatExecution } from '../../lower-bound/chain/notation.js';
import { diagnose } from '../../lower-bound/refute/diagnose.js';
import { replayIsolated } from '../../lower-bound/refute/isolate.js';
import { sourceOf } from '../../lower-bound/refute/reference.js';
import type { Replayed } from '../../lower-bound/refute/replay.js';
import { outcomePicture } from '../../present/pictures/outcome-picture.js';
import { PICTURE_FORMATS } from '../../present/pictures/render.js';
import { replayAnswer } from '../../present/refute/answer.js';
import { coinWords } from '../../present/refute/judgement.js';
import type { Context } from '../context.js';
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
} from '../options/algorithm.js';
import { parseArgument } from '../options/execution.js';
import {
  failuresOption,
  faultyOption,
  type ModelOptions,
  refusedModel,
  roundsOption,
} from '../options/model.js';
import { formatOption } from '../options/output.js';
import { anySeed, seedOption } from '../options/random.js';
import type { Declare } from '../question.js';
import { Refusal, usageError } from '../refusal.js';
import { jsonReporterOption, reporterOption } from '../reporters/report.js';
import { performIsolated } from './algorithm/isolated.js';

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
  const { faulty: f, rounds, failures, trace: isTraced, coin, trials } = options;
  if (options.seed !== undefined && trials === undefined)
    throw usageError('--seed is for --trials');
  const coins = { coin, trials, seed: options.seed ?? anySeed() };
  const { execution, refusal } = parseArgument(text, 'the execution');
  const setting = { execution, f, rounds, failures, isTraced, ...coins, ...demandsOf(options) };
  const result = await performIsolated(context, reference, options, (limits) =>
    replayIsolated(reference, context.files.directory, setting, limits),
  );
  switch (result.kind) {
    case 'no-model':
      throw refusedModel(result.fault, {
        n: execution.inputs.length,
        f,
        rounds: rounds ?? 0,
        failures: failures ?? 'crash',
      });
    case 'no-execution':
      throw refusal(result.fault, result.model);
    case 'faulty':
      throw new Refusal(diagnose(result.fault), sourceOf(reference, context.files.directory));
    default:
      if ((coin ?? trials) !== undefined && result.coin === undefined)
        await context.note(TAKES_NO_COIN);
      return result;
  }
}

function drawing(replayed: Replayed): Picture {
  const { algorithm, model, outcome, trace } = replayed;
  const name = `${algorithm} in ${formatExecution(outcome.execution)}${coinWords(replayed)}`;
  return outcomePicture(outcome, model, { name, trace });
}
