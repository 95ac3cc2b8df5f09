import { Argument } from '@commander-js/extra-typings';
import type { Stream } from '../../commands/framework/host.js';
import type { Declare } from '../../commands/framework/question.js';
import { numberBetween } from '../../commands/options/number.js';
import { offering } from '../../commands/options/offered.js';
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

const EXAMPLE = `
Example:
  sameview scenarios
`;

export const question =
  (io: Io, stdout: Stream): Declare =>
  (command, context, answering) => {
    command
      .description(
        'Replays every scenario in the given folders; without a folder, those that come with ' +
          `sameview. A scenario is a folder with a file ${MANIFEST}; "sameview schema scenario" ` +
          'describes its format. What it runs may read every file that you can read.',
      )
      .addArgument(
        offering(
          new Argument(
            '[path...]',
            `folders to search, files called ${MANIFEST}, or names of scenarios of sameview`,
          ),
          bundledScenarios,
        ),
      )
      .option(
        '--timeout <seconds>',
        'the longest time for one scenario',
        numberBetween(1, 86_400),
        120,
      )
      .option('--trust', 'let scenarios run programs, and write files in their folders')
      .addOption(reporterOption())
      .addHelpText('after', EXAMPLE)
      .action(
        answering(async (paths, { timeout, trust, reporter }) => {
          assertNoScenario(io);
          const { found, broken } = await findScenarios(context, paths, trust);
          const told = reporter === 'human' ? stdout : undefined;
          for (const it of broken) await told?.write(brokenText(it, told.screen.style));
          // Each command leads its own process group, which Ctrl-C at a terminal does not reach.
          const release = io.holdInterrupts();
          const replayed = await replayEach(found, timeout, io.signal, told).finally(release);
          return scenariosAnswer(replayed, broken);
        }),
      );
  };

/** Writes each outcome as soon as all before it are known. */
async function replayEach(
  scenarios: readonly FoundScenario[],
  timeout: number,
  signal: AbortSignal,
  told: Stream | undefined,
): Promise<readonly ReplayedScenario[]> {
  const width = Math.max(...scenarios.map((it) => it.name.length));
  const replayed: ReplayedScenario[] = [];
  for (const [i, pending] of replayAll(scenarios, timeout, signal).entries()) {
    const [found, outcome] = [scenarios[i]!, await pending];
    signal.throwIfAborted();
    replayed.push({ found, outcome });
    await told?.write(scenarioText(found, outcome, width, told.screen.style));
  }
  return replayed;
}
