import { Argument } from '@commander-js/extra-typings';
import { usageError } from '../../../commands/framework/command-error.js';
import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { option } from '../../../commands/framework/declare/option.js';
import { NO_RESULT } from '../../../commands/framework/declare/result.js';
import type { Context } from '../../../commands/framework/host/context.js';
import type { Stream } from '../../../commands/framework/host/host.js';
import { withCompletions } from '../../../commands/options/completions.js';
import { numberBetween } from '../../../commands/options/number.js';
import { reporterOption } from '../../../commands/options/output.js';
import type { Reporter } from '../../../commands/options/specs/reporter.js';
import type { Answer } from '../../../report/answer.js';
import type { Warning } from '../../../report/warning.js';
import {
  brokenText,
  bundledNotice,
  type ReplayedScenario,
  scenariosAnswer,
} from '../../../scenario/answer.js';
import { SCENARIO_GROUPS } from '../../../scenario/groups.js';
import { byGroup, byScenario, listAnswer, type ProgressText } from '../../../scenario/listing.js';
import { updatedExpectation } from '../../../scenario/record.js';
import { type FoundScenario, replayAll, type ScenarioOutcome } from '../../../scenario/replay.js';
import { scenarioWarnings } from '../../../scenario/warnings.js';
import { visible } from '../../../support/text/escape.js';
import type { Io } from '../io.js';
import { assertNoScenario } from '../scenario-guard.js';
import { bundledScenarios } from './scenarios/bundled.js';
import { findScenarios, projectFolders } from './scenarios/find.js';
import { DEFAULT_TIMEOUT, saveScenario } from './scenarios/save.js';
import { MANIFEST } from './scenarios/search.js';

const HELP = `
Record a scenario with "sameview new scenario FOLDER -- COMMAND".
A scenario can read any file that you can read.
Run "sameview schema scenario" for the format of ${MANIFEST}.`;

const EXAMPLES: readonly HelpExample[] = [
  [
    'Replay your proofs that start with "# expect: accepted" or "rejected"',
    'scenarios ./proofs --strict',
  ],
  ['Replay all bundled scenarios', 'scenarios'],
  ['Replay the lecture, slide by slide', 'scenarios slides'],
  ['List the bundled groups and their scenarios', 'scenarios --list'],
  ['Replay one bundled scenario', 'scenarios drawn-omission'],
];

export const declareScenarios =
  (io: Io, stdout: Stream): Declare =>
  (command, context, toAction) => {
    withExamples(command, EXAMPLES)
      .description(
        'Replays scenarios and checks their results. A scenario is a .chain or .proof file ' +
          'that starts with a comment such as "# expect: accepted", or a JSON file with a ' +
          'command line and its expected result.',
      )
      .addArgument(
        withCompletions(
          new Argument(
            '[path...]',
            'folders, files, or names of bundled scenarios or groups ' +
              '(default: all bundled scenarios)',
          ),
          () => [...SCENARIO_GROUPS, ...bundledScenarios()].map(({ name }) => name),
        ),
      )
      .addOption(
        option('--timeout <seconds>', 'time limit per scenario', { group: 'other' })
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
          'record the changed results in JSON scenarios; a proof is never rewritten',
          { group: 'other', common: true },
        ),
      )
      .addOption(
        option('--list', 'show the titles without running anything', {
          group: 'output',
          common: true,
        }).conflicts('update'),
      )
      .addOption(
        option('--strict', 'fail on any warning, and then update nothing', {
          common: true,
          group: 'other',
        }).conflicts('list'),
      )
      .addOption(reporterOption())
      .addHelpText('after', HELP)
      .action(
        toAction(NO_RESULT, (paths, options) => answerTo({ io, stdout, context }, paths, options)),
      );
  };

interface ScenariosOptions {
  readonly timeout: number;
  readonly trust?: true;
  readonly update?: true;
  readonly strict?: true;
  readonly list?: true;
  readonly reporter: Reporter;
}

async function answerTo(
  { io, stdout, context }: { readonly io: Io; readonly stdout: Stream; readonly context: Context },
  paths: readonly string[],
  { timeout, trust, update, strict, list, reporter }: ScenariosOptions,
): Promise<Answer> {
  assertNoScenario(io);
  if (update && paths.length === 0)
    throw usageError('--update requires a folder', 'name the folder with your scenarios');
  const {
    found,
    broken,
    warnings: skipped,
  } = await findScenarios(context, paths, {
    isTrusted: trust,
    isUpdating: update,
  });
  // A list in a format for CI could be taken for a report of success.
  if (list && reporter !== 'human' && reporter !== 'json')
    throw usageError(`--list cannot be used with --reporter ${reporter}`);
  if (list) return { ...listAnswer(found, broken), warnings: skipped };
  const ownFolders =
    found.length > 0 && found.every((it) => it.group) ? await projectFolders() : [];
  const liveOutput = reporter === 'human' ? stdout : undefined;
  const notice = bundledNotice(found, ownFolders);
  if (notice) await (liveOutput ? liveOutput.write(notice) : context.note(notice));
  for (const it of broken) await liveOutput?.write(brokenText(it, liveOutput.screen.style));
  // Each command leads its own process group, which Ctrl-C at a terminal does not reach.
  const release = io.holdInterrupts();
  const mode = { isUpdating: update === true, isStrict: strict === true };
  const progressText = paths.length === 0 ? byGroup(found) : byScenario(found);
  const options = { ...mode, timeout, liveOutput, progressText, skipped };
  const { replayed, warnings } = await replayEach(io, found, options).finally(release);
  await noteOmissions(context, replayed);
  const answer = scenariosAnswer(replayed, { ...mode, broken, warnings, ownFolders });
  return notice && !liveOutput ? { ...answer, error: () => notice } : answer;
}

async function noteOmissions(
  context: Context,
  replayed: readonly ReplayedScenario[],
): Promise<void> {
  for (const { found, outcome } of replayed)
    for (const { omission } of outcome.result?.reports ?? [])
      if (omission) await context.note(`${visible(found.manifest)}: note: ${omission}\n`);
}

interface ReplayOptions {
  readonly timeout: number;
  readonly isUpdating: boolean;
  readonly isStrict: boolean;
  readonly liveOutput: Stream | undefined;
  readonly progressText: ProgressText;
  /** The warnings from the search for the scenarios. */
  readonly skipped: readonly Warning[];
}

/** Saves and prints the outcomes in order, each as early as possible. */
async function replayEach(
  io: Io,
  scenarios: readonly FoundScenario[],
  { timeout, isUpdating, isStrict, liveOutput, progressText, skipped }: ReplayOptions,
): Promise<{
  readonly replayed: readonly ReplayedScenario[];
  readonly warnings: readonly Warning[];
}> {
  const warnings = [...skipped];
  const replayed: ReplayedScenario[] = [];
  const finish = async (outcome: ScenarioOutcome): Promise<void> => {
    const found = scenarios[replayed.length]!;
    if (outcome.update)
      await saveScenario(io, found.manifest, { ...found.scenario, expect: outcome.update });
    replayed.push({ found, outcome });
    await liveOutput?.write(progressText(replayed, liveOutput.screen.style));
  };
  // A strict update has to wait, because even the last scenario's warning cancels it.
  const waiting: ScenarioOutcome[] = [];
  for await (const first of replayAll(scenarios, timeout, io.signal)) {
    io.signal.throwIfAborted();
    const found = scenarios[replayed.length + waiting.length]!;
    const mayUpdate = isUpdating && found.scenario.expectedOnLine === undefined;
    const update = mayUpdate ? updatedExpectation(found.scenario.expect, first) : undefined;
    const outcome = { ...first, update };
    warnings.push(...scenarioWarnings(found, outcome));
    if (isUpdating && isStrict) waiting.push(outcome);
    else await finish(outcome);
  }
  for (const it of waiting) await finish(warnings.length > 0 ? { ...it, update: undefined } : it);
  return { replayed, warnings };
}
