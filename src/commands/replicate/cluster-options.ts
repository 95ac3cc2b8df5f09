import { type Command, Option } from '@commander-js/extra-typings';
import { type Instance, usualInstance } from '../../replication/protocol/instance.js';
import { BREAKABLE_RULES, type BreakableRule } from '../../replication/protocol/rule.js';
import { usageError } from '../framework/refusal.js';
import { numberBetween, wholeNumber } from '../options/number.js';

export function serversOption(least: number, most: number) {
  return new Option('--servers <count>', `how many servers, from ${least} to ${most}`).argParser(
    numberBetween(least, most),
  );
}

export function leadersOption(least: number, most: number) {
  return new Option('--leaders <count>', 'how many of the servers may lead').argParser(
    numberBetween(least, most),
  );
}

export function fillOption() {
  return new Option('--fill <what>', 'what a new leader fills gaps with').choices([
    'no-op',
    'commands',
  ] as const);
}

export function breakOption() {
  return new Option('--break <rule>', 'break this rule of the protocol on purpose').choices(
    Object.keys(BREAKABLE_RULES) as BreakableRule[],
  );
}

/** Throws Refusal where more servers may lead than there are. */
export function assertLeaders(leaders: number, servers: number): void {
  if (leaders > servers) throw usageError(`${leaders} of ${servers} servers cannot lead`);
}

const MAX_SERVERS = 7;

/** A subcommand that visits all states of a small instance. */
export function instanceCommand(replicate: Command, name: string) {
  return replicate
    .command(name)
    .addOption(breakOption())
    .addOption(serversOption(1, MAX_SERVERS))
    .addOption(leadersOption(1, MAX_SERVERS))
    .option('--slots <count>', 'propose nothing beyond this slot', numberBetween(1, 99))
    .option('--ballots <count>', 'the highest ballot that a leader may use', numberBetween(1, 99))
    .option('--crashes <count>', 'how many crashes there are at most', wholeNumber)
    .option(
      '--commands <count>',
      'how many commands each leader has to propose (default: as many as slots)',
      numberBetween(1, 99),
    )
    .addOption(fillOption())
    .option('--limit <states>', 'stop after this many states', wholeNumber, 50_000_000)
    .option(
      '--no-symmetry',
      'also count a state where only servers that never lead have changed places',
    )
    .addHelpText(
      'after',
      '\nDefaults: 3 servers, 2 of them may lead, 2 slots, 2 ballots, 1 crash; with --break,\n' +
        'the smallest instance in which the error shows.',
    );
}

type InstanceOptions = ReturnType<ReturnType<typeof instanceCommand>['opts']>;

/** The usual instance, changed as the options say. Throws Refusal. */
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
