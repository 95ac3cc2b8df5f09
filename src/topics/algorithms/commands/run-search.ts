import { resolve } from 'node:path';
import { CommandError } from '../../../commands/framework/command-error.js';
import { type Context, Interrupted } from '../../../commands/framework/host/context.js';
import { Supervisor } from '../../../commands/framework/host/perform.js';
import { modelError } from '../../../commands/model/model-of.js';
import { bundledAlgorithm } from '../algorithm/bundled/bundled.js';
import type { Unjudged } from '../algorithm/fault.js';
import type { Limits, SearchProgress } from '../algorithm/limits.js';
import type { NoModel, Setting } from '../algorithm/setting-model.js';
import { modelWith } from '../algorithm/setting-model.js';
import type { Judgement, TooSlow } from '../analyses/plan/refutation.js';
import type { Request } from '../analyses/plan/request.js';
import { refuteIsolated } from '../isolation/isolate.js';
import { sourceOf } from '../isolation/load/reference.js';
import { faultDiagnostic } from '../report/refute/fault.js';
import { interruptedText } from '../report/refute/progress.js';
import { type Reproduction, runCommand } from '../report/refute/reproduce.js';
import { assertNoNameClash } from './name-clash.js';
import { type LimitOptions, type SettingOptions, settingFrom } from './options.js';
import { type ReportNameOptions, reportNames } from './report-names.js';
import { StageTimer } from './stage-timer.js';
import { UserOutputSanitizer } from './user-output-sanitizer.js';

/*
 * Runs a user's algorithm for a command, within time and memory limits, and turns its failures into
 * command errors. A `reference` names an algorithm: a bundled one, a file, a package or an `--exec`
 * command.
 */

/** Tries to refute an algorithm. @throws CommandError if the request has no model */
export async function runSearch(
  context: Context,
  reference: string,
  request: Request,
  limits: LimitOptions,
): Promise<Judgement | TooSlow | Unjudged> {
  let searchProgress: SearchProgress | undefined;
  const run = ({ progress, ...otherLimits }: Limits) =>
    refuteIsolated(reference, context.files.directory, request, {
      ...otherLimits,
      progress: (it) => {
        searchProgress = it;
        progress?.(it);
      },
    });
  const refutation = await performIsolated(context, reference, limits, run).catch(
    async (error: unknown) => {
      if (error instanceof Interrupted && searchProgress)
        await context.note(interruptedText(searchProgress));
      throw error;
    },
  );
  if (refutation.kind === 'no-model') throw settingError(refutation, request);
  return refutation;
}

/** Rejects an n, f or number of rounds that is out of range. */
export function settingError({ fault }: NoModel, setting: Setting): CommandError {
  return modelError(fault, modelWith(setting, setting.rounds ?? 0));
}

/** Rejects an algorithm that breaks the rules of the model. */
export function algorithmError(
  { files, shell }: Context,
  reference: string,
  { fault }: Unjudged,
  options: LimitOptions & SettingOptions & ReportNameOptions,
): CommandError {
  const names = reportNames(options);
  const reproduceCommand = (it: Reproduction) =>
    runCommand(reference, it, shell, { ...options, first: names.first });
  // A quoted source line replaces the traceback.
  const { details: _, ...untraced } = fault;
  const { place } = fault;
  const diagnostic = faultDiagnostic(
    place ? untraced : fault,
    settingFrom(options),
    files.directory,
    reproduceCommand,
    names,
  );
  if (place === undefined)
    return new CommandError(diagnostic, sourceOf(reference, files.directory));
  const { file, ...at } = place;
  return new CommandError({ ...diagnostic, at }, file);
}

/**
 * Runs user code within limits. Anything the code prints goes to standard error, because standard
 * output is reserved for the result.
 */
export async function performIsolated<T>(
  context: Context,
  algorithm: string,
  { timeout, memory, python, rules }: LimitOptions,
  run: (limits: Limits) => Promise<T>,
): Promise<T> {
  const { files } = context;
  await assertNoNameClash(context, algorithm);
  if (!bundledAlgorithm(algorithm))
    await files.assertRunnable(algorithm, sourceOf(algorithm, files.directory));
  if (rules !== undefined) await files.assertRunnable(rules, rules);
  const supervisor = new Supervisor(context, { doing: 'searching' });
  const timer = new StageTimer();
  const printed = new UserOutputSanitizer(context.printed ?? ((text) => void context.note(text)));
  // On Ctrl-C the command reports its progress. This thread is idle, so it gets every signal.
  const release = context.holdInterrupts();
  try {
    return await run({
      timeout: timeout * 1000,
      memory,
      python,
      rules: rules === undefined ? undefined : { file: resolve(files.directory, rules) },
      signal: context.signal,
      onFileAccess: context.onFileAccess,
      log: (text) => printed.add(text),
      progress: (progress) => {
        const { line, kept } = timer.read(progress);
        if (kept !== undefined) void supervisor.keep(kept);
        void supervisor.checkIn(line);
      },
    });
  } finally {
    printed.end();
    await supervisor.end();
    await release();
  }
}
