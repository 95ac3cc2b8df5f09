import type { Command } from '@commander-js/extra-typings';
import { usageError } from '../../../commands/framework/command-error.js';
import { option } from '../../../commands/framework/declare/option.js';
import { numberBetween, parseWholeNumber } from '../../../commands/options/number.js';
import { type Instance, usualInstance } from '../protocol/instance.js';
import { BREAKABLE_RULES, type BreakableRule } from '../protocol/rule.js';

export function serversOption(min: number, max: number) {
  return option('--servers <count>', `number of servers (${min} to ${max})`, {
    group: 'cluster',
    common: true,
  }).argParser(numberBetween(min, max));
}

export function leadersOption(min: number, max: number) {
  return option('--leaders <count>', 'number of servers that can become leader', {
    group: 'cluster',
  }).argParser(numberBetween(min, max));
}

export function fillOption() {
  return option('--fill <what>', 'how a new leader fills gaps in the log', {
    group: 'cluster',
  }).choices(['no-op', 'commands'] as const);
}

export function breakOption() {
  return option('--break <rule>', 'deliberately break a protocol rule', {
    group: 'cluster',
    common: true,
  }).choices(Object.keys(BREAKABLE_RULES) as BreakableRule[]);
}

/** Throws CommandError if there are more leaders than servers. */
export function assertLeaders(leaders: number, servers: number): void {
  if (leaders > servers)
    throw usageError(`--leaders ${leaders} exceeds the number of servers (${servers})`);
}

const MAX_SERVERS = 7;

/** Declares a subcommand that visits every state of a small instance. */
export function instanceCommand(replicate: Command, name: string) {
  return replicate
    .command(name)
    .addOption(breakOption())
    .addOption(serversOption(1, MAX_SERVERS))
    .addOption(leadersOption(1, MAX_SERVERS))
    .addOption(
      option('--slots <count>', 'maximum number of slots', {
        group: 'cluster',
        common: true,
      }).argParser(numberBetween(1, 99)),
    )
    .addOption(
      option('--ballots <count>', 'highest ballot a leader may use', {
        group: 'cluster',
      }).argParser(numberBetween(1, 99)),
    )
    .addOption(
      option('--crashes <count>', 'maximum number of crashes', { group: 'simulation' }).argParser(
        parseWholeNumber,
      ),
    )
    .addOption(
      option('--commands <count>', 'number of commands per leader (default: one per slot)', {
        group: 'cluster',
      }).argParser(numberBetween(1, 99)),
    )
    .addOption(fillOption())
    .addOption(
      option('--limit <states>', 'stop after this many states', { group: 'search' })
        .argParser(parseWholeNumber)
        .default(50_000_000),
    )
    .addOption(
      option('--no-symmetry', 'disable symmetry reduction for servers that never lead', {
        group: 'search',
      }),
    )
    .addHelpText(
      'after',
      '\nThe default instance has 3 servers, 2 leaders, 2 slots, 2 ballots and 1 crash.\n' +
        'With --break, the default is the smallest instance that exposes the bug.',
    );
}

type InstanceOptions = ReturnType<ReturnType<typeof instanceCommand>['opts']>;

/** The default instance with the options applied. Throws CommandError. */
export function instanceOf(options: InstanceOptions): Instance {
  const { cluster, ...usual } = usualInstance(options.break);
  const { servers = cluster.servers, slots = cluster.slots, fill = cluster.fill } = options;
  const { leaders = Math.min(cluster.leaders, servers) } = options;
  const { ballots = usual.ballots, crashes = usual.crashes } = options;
  assertLeaders(leaders, servers);
  return {
    cluster: { ...cluster, servers, leaders, slots, fill },
    ballots,
    crashes,
    commands: options.commands ?? options.slots ?? usual.commands,
  };
}
