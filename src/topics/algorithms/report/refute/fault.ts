import { isFailureFree } from '../../../../model/failures/omissions.js';
import type { Diagnostic } from '../../../../support/input/diagnostic.js';
import { DEFAULT_NAMES, type Names } from '../../../../support/text/names.js';
import { diagnoseNamed } from '../../algorithm/diagnose.js';
import type { AlgorithmFault, ThrownFault } from '../../algorithm/fault.js';
import { type RunSetting, settingOf } from '../../algorithm/setting.js';
import { OWN_MESSAGE } from './forgeries.js';
import type { Reproduction } from './reproduce.js';

/** The errors of Python and JavaScript for an item that is not there. */
const MISSING_ITEM = /^(KeyError|IndexError|StopIteration)|\bundefined\b/;

/** The errors of JavaScript for a change to a frozen object. */
const FROZEN_OBJECT = /^TypeError: .*(read.only|not extensible)/;

/** Explains why an algorithm cannot be checked. Exceptions get a stack trace and a command. */
export function faultDiagnostic(
  fault: AlgorithmFault,
  asked: Partial<RunSetting>,
  directory: string,
  reproduceCommand: (reproduction: Reproduction) => string,
  names: Names = DEFAULT_NAMES,
): Diagnostic {
  const diagnostic = diagnoseNamed(fault, names);
  if (fault.code !== 'algorithm.threw' || fault.model === undefined) return diagnostic;
  const { execution, model, coin, stack = [] } = fault;
  const setting = settingOf(asked, { model, coin });
  const cause = likelyCauseOf(fault);
  const note = cause === undefined ? '' : `${cause}\n`;
  const reproduce = `${note}Reproduce: ${reproduceCommand({ execution, setting })}`;
  if (fault.details) return { ...diagnostic, hint: `${diagnostic.hint}\n${reproduce}` };
  // The quoted source line says as much as a single frame.
  if (fault.place && stack.length === 1) return { ...diagnostic, hint: reproduce };
  // On Windows, a frame has backslashes or slashes, depending on how its module was loaded.
  const prefixes = [`${directory}\\`, `${directory.replaceAll('\\', '/')}/`] as const;
  const relative = (frame: string): string =>
    frame.replace(prefixes[0], '').replace(prefixes[1], '');
  const frames = stack.map((it) => `    at ${relative(it)}\n`).join('');
  const heading = frames === '' ? 'the thrown value has no stack trace' : 'stack trace:';
  return {
    ...diagnostic,
    hint: `${heading}\n${frames}${reproduce}`,
  };
}

/** A sentence about a common mistake that would explain the exception. */
function likelyCauseOf({
  call,
  execution,
  error,
  statelessAfter,
}: ThrownFault): string | undefined {
  if (statelessAfter !== undefined)
    return `Make ${statelessAfter} return the state. It returned undefined instead.`;
  if (FROZEN_OBJECT.test(error))
    return 'Messages are read-only. To modify one later, keep a copy: structuredClone(message).';
  const mayMissOwn =
    call.function === 'receive' && isFailureFree(execution) && MISSING_ITEM.test(error);
  return mayMissOwn ? OWN_MESSAGE : undefined;
}
