import type { Context } from '../../../../commands/framework/host/context.js';
import type { Execution } from '../../../../kernel/model/execution.js';
import type { Names } from '../../../../support/text/names.js';
import { replayIsolated } from '../../isolation/isolate.js';
import { type ShownRun, shownRun } from '../../page/shown-run.js';
import {
  type LimitOptions,
  MAX_TRACED_PROCESSES,
  type SettingOptions,
  settingFrom,
} from '../options.js';
import { algorithmError, performIsolated } from '../run-search.js';

/**
 * Runs a valid execution, and records every state and message for a page that cannot run the
 * algorithm itself.
 * @throws CommandError if the algorithm throws or breaks the rules of the model
 */
export async function record(
  context: Context,
  reference: string,
  execution: Execution,
  options: SettingOptions & LimitOptions,
  names: Names,
): Promise<ShownRun> {
  const setting = {
    ...settingFrom(options),
    execution,
    explain: true,
    isTraced: execution.inputs.length <= MAX_TRACED_PROCESSES,
  };
  // The search has already shown what the algorithm prints.
  const log = (): void => undefined;
  const result = await performIsolated(context, reference, options, (limits) =>
    replayIsolated(reference, context.files.directory, setting, { ...limits, log }),
  );
  if (result.kind === 'faulty') throw algorithmError(context, reference, result, options);
  if (result.kind !== 'replayed') throw new RangeError('not an execution of the model');
  return shownRun(result, names);
}
