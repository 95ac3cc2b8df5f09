import { Argument } from '@commander-js/extra-typings';
import { usageError } from '../../commands/framework/command-error.js';
import type { Declare } from '../../commands/framework/declare/declaration.js';
import { option } from '../../commands/framework/declare/option.js';
import { NO_RESULT } from '../../commands/framework/declare/result.js';
import { type HelpExample, withExamples } from '../../commands/framework/help/examples.js';
import type { Stream } from '../../commands/framework/host/host.js';
import { withCompletions } from '../../commands/options/completions.js';
import { numberBetween } from '../../commands/options/number.js';
import { reporterOption } from '../../commands/reporters/report.js';
import {
  brokenText,
  type ReplayedScenario,
  scenariosAnswer,
  scenarioText,
} from '../../scenario/answer.js';
import { type FoundScenario, replayAll } from '../../scenario/replay.js';
import type { Io } from '../io.js';
import { assertNoScenario } from '../scenario-guard.js';
import { bundledScenarios, findScenarios, MANIFEST } from './scenarios/find.js';
import { DEFAULT_TIMEOUT, updateScenario } from './scenarios/save.js';

const HELP = `
Record a scenario with "sameview new scenario FOLDER -- COMMAND".
A scenario can read any file that you can read.
Run "sameview schema scenario" for the format of ${MANIFEST}.`;

const EXAMPLES: readonly HelpExample[] = [
  ['Replay all bundled scenarios', 'scenarios'],
  ['Replay one bundled scenario', 'scenarios drawn-omission'],
];

export const declareScenarios =
  (io: Io, stdout: Stream): Declare =>
  (command, context, toAction) => {
    withExamples(command, EXAMPLES)
      .description(
        'Replays scenarios and checks their results. A scenario is a folder whose ' +
          `${MANIFEST} file holds a command line and its expected result.`,
      )
      .addArgument(
        withCompletions(
          new Argument(
            '[path...]',
            `folders, ${MANIFEST} files or names of bundled scenarios (default: all bundled ones)`,
          ),
          bundledScenarios,
        ),
      )
      .addOption(
        option('--timeout <seconds>', 'time limit per scenario', { group: 'algorithm' })
          .argParser(numberBetween(1, 86_400))
          .default(DEFAULT_TIMEOUT),
      )
      .addOption(
        option('--trust', 'allow scenarios to run code and write files in their folders', {
          group: 'other',
        }),
      )
      .addOption(
        option(
          '--update',
          'record the changed results in the scenarios, and show what has changed',
          { group: 'other' },
        ),
      )
      .addOption(reporterOption())
      .addHelpText('after', HELP)
      .action(
        toAction(NO_RESULT, async (paths, { timeout, trust, update, reporter }) => {
          assertNoScenario(io);
          if (update && paths.length === 0)
            throw usageError('--update requires a folder', 'name the folder with your scenarios');
          const { found, broken } = await findScenarios(context, paths, trust);
          const liveOutput = reporter === 'human' ? stdout : undefined;
          for (const it of broken) await liveOutput?.write(brokenText(it, liveOutput.screen.style));
          // Each command leads its own process group, which Ctrl-C at a terminal does not reach.
          const release = io.holdInterrupts();
          const options = { timeout, update, liveOutput };
          const replayed = await replayEach(io, found, options).finally(release);
          return scenariosAnswer(replayed, broken, update);
        }),
      );
  };

interface ReplayOptions {
  readonly timeout: number;
  readonly update: true | undefined;
  readonly liveOutput: Stream | undefined;
}

/** Prints the outcomes in order, each as early as possible. */
async function replayEach(
  io: Io,
  scenarios: readonly FoundScenario[],
  { timeout, update, liveOutput }: ReplayOptions,
): Promise<readonly ReplayedScenario[]> {
  const width = Math.max(...scenarios.map((it) => it.name.length));
  const replayed: ReplayedScenario[] = [];
  for (const [i, pending] of replayAll(scenarios, timeout, io.signal).entries()) {
    const [found, first] = [scenarios[i]!, await pending];
    io.signal.throwIfAborted();
    const outcome = update ? await updateScenario(io, found, first) : first;
    replayed.push({ found, outcome });
    await liveOutput?.write(scenarioText(found, outcome, width, liveOutput.screen.style));
  }
  return replayed;
}
