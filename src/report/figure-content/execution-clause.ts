import type { PictureOptions } from '../../draw/model/picture.js';
import type { Crash, Execution, Omission } from '../../kernel/model/execution.js';
import { list, processNames } from '../../support/text/list.js';
import { DEFAULT_NAMES, type Names, processName, valueName } from '../../support/text/names.js';

/** A whole execution in words that can follow "in which", for the description of a figure. */
export function executionClause(
  { inputs, crashes, omissions = [] }: Execution,
  { names = DEFAULT_NAMES, values }: PictureOptions,
): string {
  const failures = [
    ...crashes.map((it) => crashClause(it, names)),
    ...omissions.map((it) => omissionClause(it, names)),
  ];
  const given = `the inputs are (${inputs.map((it) => valueName(names, it)).join(', ')})`;
  return list([
    ...(values === false ? [] : [given]),
    ...(failures.length > 0 ? failures : ['nothing fails']),
  ]);
}

function crashClause({ process, round, reaches }: Crash, names: Names): string {
  const when =
    reaches.length > 0 ? `after reaching ${processNames(reaches, names)}` : 'before sending';
  return `${processName(names, process)} crashes in round ${round} ${when}`;
}

function omissionClause({ process, round, kind, peers }: Omission, names: Names): string {
  const name = processName(names, process);
  if (peers.length === 0) return `${name} is faulty`;
  const others = processNames(peers, names);
  if (kind === 'network') return `${name}’s round-${round} message to ${others} is lost`;
  const action = kind === 'send' ? 'send to' : 'receive from';
  return `${name} omits to ${action} ${others} in round ${round}`;
}
