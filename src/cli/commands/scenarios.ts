import { Argument } from '@commander-js/extra-typings';
import type { Context } from '../../answers/context.js';
import { numberBetween } from '../../answers/options/number.js';
import { offering } from '../../answers/options/offered.js';
import type { Declare } from '../../answers/question.js';
import { type Reporter, reporterOption } from '../../answers/reporters/report.js';
import type { Answer } from '../../present/answer.js';
import { type ReplayedScenario, scenariosAnswer } from '../../scenario/answer.js';
import { type FoundScenario, replayAll } from '../../scenario/replay-all.js';
import { brokenText, scenarioText } from '../../scenario/text.js';
import type { Io } from '../io.js';
import { assertNoScenario } from '../scenario-guard.js';
import { styleFor } from '../style.js';
import { bundledScenarios, findScenarios, MANIFEST } from './scenarios/find.js';

const EXAMPLE = `
Example:
  sameview scenarios
`;

export const question =
  (io: Io): Declare =>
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
      .action(answering((paths, options) => replay(io, context, paths, options)));
  };

interface ReplayOptions {
  readonly timeout: number;
  readonly trust?: true | undefined;
  readonly reporter: Reporter;
}

async function replay(
  io: Io,
  context: Context,
  paths: readonly string[],
  { timeout, trust, reporter }: ReplayOptions,
): Promise<Answer> {
  assertNoScenario(io);
  const { found, broken } = await findScenarios(context, paths, trust);
  const isHuman = reporter === 'human';
  const tell = async (text: string): Promise<void> => {
    if (isHuman) await io.stdout.write(text);
  };
  const style = await styleFor(io, io.stdout);
  for (const it of broken) await tell(brokenText(it, style));
  // Each command leads a process group of its own, which Ctrl-C at a terminal does not reach.
  const release = io.holdInterrupts();
  const replayed = await replayEach(io, found, timeout, tell).finally(release);
  return scenariosAnswer(replayed, broken);
}

/** Tells each outcome as soon as all before it are known. */
async function replayEach(
  io: Io,
  scenarios: readonly FoundScenario[],
  timeout: number,
  tell: (text: string) => Promise<void>,
): Promise<readonly ReplayedScenario[]> {
  const width = Math.max(...scenarios.map((it) => it.name.length));
  const replayed: ReplayedScenario[] = [];
  for (const [i, pending] of replayAll(scenarios, timeout, io.signal).entries()) {
    const [found, outcome] = [scenarios[i]!, await pending];
    io.signal.throwIfAborted();
    replayed.push({ found, outcome });
    await tell(scenarioText(found, outcome, width, await styleFor(io, io.stdout)));
  }
  return replayed;
}
