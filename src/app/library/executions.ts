import { usageError } from '../../commands/framework/command-error.js';
import {
  type InspectedExecutions,
  inspectedExecutions,
} from '../../commands/inspect/executions.js';
import type { QuestionOptions } from '../../commands/model/question.js';
import type { Execution } from '../../kernel/model/execution.js';
import { textbookNameIn } from '../../model/notation/parse.js';
import { quote } from '../../support/text/json.js';
import { ownOptions, parsedOptions } from './options/read.js';
import { assertKnownOptions } from './options/unknown.js';

/** Reads the arguments of `view` or `similar`. @throws CommandError */
export function executionsFor(
  name: 'view' | 'similar',
  given: readonly (string | Execution)[],
  settings: object,
): { readonly inspected: InspectedExecutions; readonly options: QuestionOptions } {
  const options = parsedOptions(name, ownOptions(name, settings));
  let inspected: InspectedExecutions | undefined;
  try {
    const areNames = given.every((it) => typeof it === 'string' && textbookNameIn(it));
    if (areNames && options.processes === undefined)
      throw usageError(
        `${given[0]} needs the number of processes`,
        'pass options such as { n: 4, f: 1 }',
      );
    inspected = inspectedExecutions(given, options);
    return { inspected, options };
  } finally {
    // A misspelled option is also the likely cause of any other error.
    assertKnownOptions(name, settings, inspected?.model);
  }
}

/** The number of a process that is written as `1` or `'p1'`. @throws CommandError */
export function numberOfProcess(process: number | string): number {
  if (typeof process === 'number') return process;
  const [, digits] = /^p?_?(\d+)$/.exec(process) ?? [];
  if (digits === undefined)
    throw usageError(
      `${quote(String(process))} is not a process`,
      "pass a number, or a name such as 'p1'",
    );
  return Number(digits);
}
