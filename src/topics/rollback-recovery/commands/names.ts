import { usageError } from '../../../commands/framework/command-error.js';
import { itemsOf } from '../../../commands/options/list.js';
import { checkpointLabels, type NamedRun } from '../../../model/events/named-run.js';
import { count } from '../../../support/text/count.js';
import { quote } from '../../../support/text/json.js';
import { type Checkpoint, withCrashes } from '../pattern.js';
import { shortList } from '../report/text.js';
import { findProcess, processNamed } from './find-process.js';

/**
 * The run in which exactly the listed processes (such as `p1,p2`) crash at the end. `drawn` has the
 * names that a diagram shows instead of the run's own.
 */
export function crashedRun(
  named: NamedRun,
  listed: string,
  drawn: readonly string[] = [],
): NamedRun {
  const isProcess = (text: string): boolean => findProcess(named, text, drawn) !== undefined;
  const names = named.names.includes(listed) ? [listed] : splitNames(listed, isProcess);
  const processes = names.map((name) => processNamed(named, name, drawn));
  return { ...named, run: withCrashes(named.run, processes) };
}

/**
 * Parses a checkpoint such as `p0.2`, where `p0.0` is the initial state. A label such as `Ci1`
 * works too, or `p0.Ci1` if other processes use the same label.
 */
export function checkpointNamed(named: NamedRun, word: string): Checkpoint {
  const [, name = '', number] = /^(.+)\.(\d{1,9})$/.exec(word) ?? [];
  const isNumbered = number !== undefined && findProcess(named, name) !== undefined;
  const labelled = isNumbered ? undefined : checkpointLabelled(named, word);
  if (labelled) return labelled;
  if (number === undefined)
    throw usageError(
      `${quote(word)} is not a checkpoint`,
      "write p0.2 for p0's second checkpoint, p0.0 for its initial state, or a checkpoint's label",
    );
  const process = processNamed(named, name);
  const all = checkpointLabels(named.run, process).length;
  if (Number(number) > all)
    throw usageError(`there is no checkpoint ${word}: ${name} has ${count(all, 'checkpoint')}`);
  return { process, checkpoint: Number(number) };
}

function checkpointLabelled(named: NamedRun, word: string): Checkpoint | undefined {
  const isNamed = (label: string, process: number): boolean =>
    word === label ||
    (word.endsWith(`.${label}`) &&
      findProcess(named, word.slice(0, -label.length - 1)) === process);
  const found = named.names.flatMap((_, process) =>
    checkpointLabels(named.run, process).flatMap((label, i) =>
      label !== undefined && isNamed(label, process) ? [{ process, checkpoint: i + 1 }] : [],
    ),
  );
  if (found.length <= 1) return found[0];
  const names = found.map((it) => `${named.names[it.process]}.${it.checkpoint}`);
  throw usageError(
    `${quote(word)} is the label of ${count(found.length, 'checkpoint')}`,
    `write one of ${shortList(names)}`,
  );
}

/** The items of a list of names. `isName` recognises a name that contains spaces. */
export function splitNames(listed: string, isName: (text: string) => boolean): readonly string[] {
  // The comma in a name such as m_{1,2} does not separate names.
  const hasScripts = /[_^]\{[^{},]*,[^{}]*\}/.test(listed);
  const items = hasScripts ? listed.split(/[\s,](?![^{}]*\})/) : itemsOf(listed, isName);
  return items.filter((word) => word !== '');
}
