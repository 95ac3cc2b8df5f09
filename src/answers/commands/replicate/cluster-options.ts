import { Option } from '@commander-js/extra-typings';
import { BREAKABLE_RULES, type BreakableRule } from '../../../replication/protocol/rule.js';
import { numberBetween } from '../../options/number.js';
import { usageError } from '../../refusal.js';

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
