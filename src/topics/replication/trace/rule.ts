import type { Path } from '../../../kernel/model/model.js';
import type { CoreCode } from '../../../support/input/codes.js';
import { quote } from '../../../support/text/json.js';
import type { ReplicationCode } from '../codes.js';
import { TRACE_RULES } from './paxos/rules.js';
import { RAFT_RULES } from './raft/rules.js';

export type TraceRule = keyof typeof TRACE_RULES | keyof typeof RAFT_RULES;

export function isRule(code: string): code is TraceRule {
  return Object.hasOwn(TRACE_RULES, code) || Object.hasOwn(RAFT_RULES, code);
}

/** Faults in the log itself, which prevent checking, as opposed to protocol violations. */
export const INPUT_FAULTS = [
  'format.schema',
  'trace.servers',
  'trace.quorum-size',
  'trace.unknown-server',
  'trace.mapping',
  'trace.unchecked',
  'trace.wrong-role',
  'trace.slot-range',
  'trace.ballot-kind',
  'trace.protocol',
  'trace.order',
  'trace.start',
] as const satisfies readonly (CoreCode | ReplicationCode)[];

/** The rule that an event violates, or the reason why it cannot be checked. */
export interface TraceFault {
  readonly code: TraceRule | (typeof INPUT_FAULTS)[number];
  /** The field of the event or header that is at fault. */
  readonly path: Path;
  readonly message: string;
  /** True if a later event from another server could still make this event valid. */
  readonly isEarly?: true;
  /** Advice on a gap in the logging that would explain the fault. */
  readonly hint?: string | undefined;
}

export function fault(code: TraceFault['code'], path: Path, message: string): TraceFault {
  return { code, path, message };
}

/**
 * A fault for an event whose cause has not been logged yet. If the header allows reordering, the
 * event waits and is checked again. Otherwise this is a violation like any other.
 */
export function earlyFault(code: TraceFault['code'], path: Path, message: string): TraceFault {
  return { code, path, message, isEarly: true };
}

export function unknownServer(name: string, path: Path): TraceFault {
  return fault('trace.unknown-server', path, `server ${quote(name)} is not listed in the header`);
}
