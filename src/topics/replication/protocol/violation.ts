import { firstFound } from '../../../support/collections/first-found.js';
import { type SlotValue, sameValue } from './command.js';
import type { Server } from './server.js';

/**
 * How a state violates safety. Servers never forget a chosen value, so a violation stays visible in
 * all later states.
 */
export type SafetyViolation =
  /** Two servers know different chosen values for a slot. */
  | {
      readonly kind: 'agreement';
      readonly slot: number;
      readonly servers: readonly [number, number];
      readonly values: readonly [SlotValue, SlotValue];
    }
  /** The chosen value was not requested by any client. */
  | {
      readonly kind: 'validity';
      readonly slot: number;
      readonly server: number;
      readonly value: SlotValue;
    }
  /** A server has executed slot `executed` without knowing the command in slot `missing`. */
  | {
      readonly kind: 'order';
      readonly server: number;
      readonly executed: number;
      readonly missing: number;
    };

/** The first violation in a state, if any. `isRequested` checks that a client requested a value. */
export function violationIn(
  servers: readonly Server[],
  isRequested: (value: SlotValue) => boolean,
): SafetyViolation | undefined {
  return firstFound(servers, (server, i) => violationOf(server, servers.slice(0, i), isRequested));
}

/** The first violation in one server's state, or between it and `others`. */
export function violationOf(
  server: Server,
  others: readonly Server[],
  isRequested: (value: SlotValue) => boolean,
): SafetyViolation | undefined {
  const { id, chosen } = server;
  const { executed } = server.machine;
  const gap = chosen.findIndex(({ slot }, i) => slot !== i + 1);
  const missing = (gap < 0 ? chosen.length : gap) + 1;
  if (executed >= missing) return { kind: 'order', server: id, executed, missing };
  const invented = chosen.find(({ value }) => value !== 'no-op' && !isRequested(value));
  if (invented) return { kind: 'validity', slot: invented.slot, server: id, value: invented.value };
  return disagreement(server, others);
}

function disagreement(server: Server, others: readonly Server[]): SafetyViolation | undefined {
  for (const other of others) {
    const [first, second] = other.id < server.id ? [other, server] : [server, other];
    const found = differentValues(first.chosen, second.chosen);
    if (found !== undefined) return { kind: 'agreement', servers: [first.id, second.id], ...found };
  }
  return undefined;
}

/** The first slot in which the two lists have different values. Both are sorted by slot. */
function differentValues(
  some: Server['chosen'],
  others: Server['chosen'],
): { readonly slot: number; readonly values: readonly [SlotValue, SlotValue] } | undefined {
  if (some === others) return undefined;
  let place = 0;
  for (const { slot, value } of some) {
    while (place < others.length && others[place]!.slot < slot) place++;
    const other = others[place];
    if (other?.slot === slot && !sameValue(value, other.value))
      return { slot, values: [value, other.value] };
  }
  return undefined;
}
