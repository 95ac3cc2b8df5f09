import type { Command } from '@commander-js/extra-typings';
import { usageError } from '../../../commands/framework/command-error.js';
import { withTable } from '../../../commands/framework/declare/option.js';
import {
  type OptionSpec,
  type OptionTable,
  oneOf,
} from '../../../commands/framework/declare/option-spec.js';
import { numberBetween, parseWholeNumber } from '../../../commands/options/number.js';
import { type Instance, usualInstance } from '../protocol/instance.js';
import { BREAKABLE_RULES, type BreakableRule } from '../protocol/rule.js';

export function serversBetween(min: number, max: number) {
  return {
    flags: '--servers <count>',
    description: `number of servers (${min} to ${max})`,
    group: 'cluster',
    common: true,
    parse: numberBetween(min, max),
  } as const satisfies OptionSpec;
}

export function leadersBetween(min: number, max: number) {
  return {
    flags: '--leaders <count>',
    description: 'number of servers that can become leader',
    group: 'cluster',
    parse: numberBetween(min, max),
  } as const satisfies OptionSpec;
}

export const FILL = {
  flags: '--fill <what>',
  description: 'how a new leader fills gaps in the log',
  group: 'cluster',
  ...oneOf(['no-op', 'commands']),
} as const satisfies OptionSpec;

export const BREAK = {
  flags: '--break <rule>',
  description: 'deliberately break a protocol rule',
  group: 'cluster',
  common: true,
  ...oneOf(Object.keys(BREAKABLE_RULES) as BreakableRule[]),
} as const satisfies OptionSpec;

/** Throws CommandError if there are more leaders than servers. */
export function assertLeaders(leaders: number, servers: number): void {
  if (leaders > servers)
    throw usageError(`--leaders ${leaders} exceeds the number of servers (${servers})`);
}

const MAX_SERVERS = 7;

const INSTANCE_OPTIONS = {
  break: BREAK,
  servers: serversBetween(1, MAX_SERVERS),
  leaders: leadersBetween(1, MAX_SERVERS),
  slots: {
    flags: '--slots <count>',
    description: 'maximum number of slots',
    group: 'cluster',
    common: true,
    parse: numberBetween(1, 99),
  },
  ballots: {
    flags: '--ballots <count>',
    description: 'highest ballot a leader may use',
    group: 'cluster',
    parse: numberBetween(1, 99),
  },
  crashes: {
    flags: '--crashes <count>',
    description: 'maximum number of crashes',
    group: 'simulation',
    parse: parseWholeNumber,
  },
  commands: {
    flags: '--commands <count>',
    description: 'number of commands per leader (default: one per slot)',
    group: 'cluster',
    parse: numberBetween(1, 99),
  },
  fill: FILL,
  limit: {
    flags: '--limit <states>',
    description: 'stop after this many states',
    group: 'search',
    parse: parseWholeNumber,
    default: 50_000_000,
  },
  symmetry: {
    flags: '--no-symmetry',
    description: 'disable symmetry reduction for servers that never lead',
    group: 'search',
    default: true,
  },
} as const satisfies OptionTable;

/** Declares a subcommand that visits every state of a small instance. */
export function instanceCommand(replicate: Command, name: string) {
  return withTable(replicate.command(name), INSTANCE_OPTIONS).addHelpText(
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
