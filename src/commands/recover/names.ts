import { groupBy } from '../../collections/groups.js';
import { type NamedRun, nameOf } from '../../events/named-run.js';
import { type Checkpoint, withCrashes } from '../../rollback-recovery/pattern.js';
import { count } from '../../text/count.js';
import { quote } from '../../text/json.js';
import { list } from '../../text/list.js';
import { usageError } from '../framework/command-error.js';

/** The run in which exactly the listed processes (such as `p1,p2`) crash at the end. */
export function crashedRun(named: NamedRun, listed: string): NamedRun {
  const processes = words(listed).map((name) => processNamed(named, name));
  return { ...named, run: withCrashes(named.run, processes) };
}

/** The messages with the listed names, such as `m3,m5`. Several messages can share a name. */
export function messagesNamed({ run }: NamedRun, listed: string): ReadonlySet<number> {
  const numbers = groupBy(run.messages.keys(), (m) => nameOf(run, m));
  const found = words(listed).flatMap((name) => {
    const called = numbers.get(name);
    if (called === undefined) throw usageError(`the run has no message ${quote(name)}`);
    return called;
  });
  return new Set(found);
}

/** Parses a checkpoint such as `p0.2`. `p0.0` is the initial state. */
export function checkpointNamed(named: NamedRun, word: string): Checkpoint {
  const [, name, number] = /^(.+)\.(\d{1,9})$/.exec(word) ?? [];
  if (name === undefined)
    throw usageError(
      `${quote(word)} is not a checkpoint`,
      "write p0.2 for p0's second checkpoint, or p0.0 for its initial state",
    );
  const process = processNamed(named, name);
  const all = named.run.events[process]!.filter((it) => it.kind === 'checkpoint').length;
  if (Number(number) > all)
    throw usageError(`there is no checkpoint ${word}: ${name} has ${count(all, 'checkpoint')}`);
  return { process, checkpoint: Number(number) };
}

function processNamed({ names, first = 0 }: NamedRun, name: string): number {
  const process = [
    names.indexOf(name),
    names.indexOf(name.replace(/^\[(.+)\]:?$/, '$1')),
    Number(/^p(\d{1,9})$/i.exec(name)?.[1]) - first,
  ].find((it) => names[it] !== undefined);
  if (process !== undefined) return process;
  throw usageError(
    `there is no process ${quote(name)}: the processes are ` +
      `${names.length > 6 ? `${names[0]} to ${names.at(-1)}` : list(names)}`,
  );
}

function words(listed: string): readonly string[] {
  return listed.split(',').filter((word) => word !== '');
}
