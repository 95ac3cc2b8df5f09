import { type Invalid, invalid } from '../../../../support/input/diagnostic.js';
import { timed } from '../../../../support/input/time-limit.js';
import { count } from '../../../../support/text/count.js';
import { recoveryCode } from '../../codes.js';
import { matchesIn, positionIn, type Span } from './layout.js';

interface Part extends Span {
  readonly name: string | undefined;
}

/**
 * Finds the part of a log that holds the chosen execution, given by name or number (from 1). If
 * each host has its own file, the execution has a part in each.
 */
export function chooseExecution(
  logText: string,
  log: Span,
  separator: RegExp | undefined,
  execution: string | undefined,
): Span | Invalid {
  const partsOf = (span: Span): readonly Part[] =>
    separator ? parts(logText, span, separator) : [{ ...span, name: undefined }];
  const files = (log.files ?? [log])
    .map((file) => ({ file, all: partsOf(file) }))
    .filter(({ all }) => all.length > 0);
  const reject = (file: Span, message: string, hint?: string): Invalid =>
    invalid(
      recoveryCode('log.execution'),
      positionIn(logText, log.files ? file.start : 0),
      message,
      hint,
    );
  const [first] = files;
  if (first === undefined) return reject(log, 'the log has no execution');

  const isName = files.some(({ all }) => all.some(({ name }) => name && name === execution));
  const chosen: Span[] = [];
  for (const { file, all } of files) {
    if (execution !== undefined && !isName && all.length !== first.all.length) {
      const own = count(all.length, 'execution');
      const message = `this log has ${own}, but another has ${first.all.length}`;
      return reject(file, message, 'choose one by its name, or cut it out of each log');
    }
    const part = partNamed(all, execution, isName);
    if (part === undefined) return reject(file, ...whyNone(all, execution));
    chosen.push({ start: part.start, end: part.end });
  }

  const whole = { start: chosen[0]?.start ?? 0, end: chosen.at(-1)?.end ?? 0 };
  return log.files ? { ...whole, files: chosen } : whole;
}

function partNamed(
  all: readonly Part[],
  execution: string | undefined,
  isName: boolean,
): Part | undefined {
  if (execution === undefined) return all.length === 1 ? all[0] : undefined;
  return isName ? all.find(({ name }) => name === execution) : all[Number(execution) - 1];
}

function whyNone(
  all: readonly Part[],
  execution: string | undefined,
): [message: string, hint?: string] {
  const listed = all.map((part, i) => part.name ?? String(i + 1)).join(', ');
  return execution === undefined
    ? [`the log has ${all.length} executions: ${listed}`, 'choose one by its name or number']
    : [`the log has no execution ${execution}; available executions: ${listed}`];
}

/** Splits a log into its non-blank executions, each named by the separator above it. */
function parts(logText: string, span: Span, separator: RegExp): readonly Part[] {
  const found: Part[] = [];
  let start = span.start;
  let name: string | undefined;
  const close = (end: number): void => {
    if (logText.slice(start, end).trim() !== '') found.push({ start, end, name });
  };
  for (const match of timed(matchesIn(separator, logText, span), span)) {
    close(match.index);
    start = match.index + match[0].length;
    name = match.groups?.['trace'];
  }
  close(span.end);
  return found;
}
