import { usageError } from '../../../commands/framework/command-error.js';
import type { NamedRun } from '../../../model/events/named-run.js';
import { quote } from '../../../support/text/json.js';
import { bareName } from '../format/process-name.js';
import { shortList } from '../report/text.js';

/** Like `findProcess`, for a name that must exist. */
export function processNamed(named: NamedRun, name: string, drawn: readonly string[] = []): number {
  const process = findProcess(named, name, drawn);
  if (process !== undefined) return process;
  throw usageError(`there is no process ${quote(name)}: ${listOfProcesses(named)}`);
}

/**
 * Resolves a process name from the command line. An exact match comes first, then a match that
 * ignores case and a log's punctuation, and then `pN` as a position. `drawn` has the names that a
 * diagram shows instead of the run's own.
 * @throws CommandError if the name could mean several processes
 */
export function findProcess(
  named: NamedRun,
  name: string,
  drawn: readonly string[] = [],
): number | undefined {
  const { names, first } = named;
  const declared = first === undefined ? [] : names.map((_, p) => `p${p + first}`);
  const spellings = [names, declared, drawn.slice(0, names.length)];
  for (const normalize of [(text: string) => text, bareName, foldedName]) {
    const wanted = normalize(name);
    for (const spelling of spellings) {
      const found = spelling.flatMap((it, p) => (normalize(it) === wanted ? [p] : []));
      if (found.length > 1 && !spelling.includes(name)) throw ambiguousName(named, name);
      if (found.length > 0) return found[0];
    }
  }
  return processAtPosition(named, name);
}

function foldedName(name: string): string {
  return bareName(name).toLowerCase();
}

/** `p1` is the second process, unless another one has a name such as `1` or `node1`. */
function processAtPosition(named: NamedRun, name: string): number | undefined {
  const { names, first = 0 } = named;
  const number = Number(/^p(\d{1,9})$/i.exec(name)?.[1]);
  const position = number - first;
  if (names[position] === undefined) return undefined;
  if (names.some((other, p) => p !== position && numberIn(other) === number))
    throw ambiguousName(named, name);
  return position;
}

function numberIn(name: string): number {
  return Number(/^(?:\p{L}+[-_ ]?)?(\d+)$/u.exec(bareName(name))?.[1]);
}

function ambiguousName(named: NamedRun, name: string) {
  return usageError(
    `${quote(name)} is ambiguous: ${listOfProcesses(named)}`,
    "write the process's exact name",
  );
}

function listOfProcesses({ names }: NamedRun): string {
  return `the processes are ${shortList(names)}`;
}
