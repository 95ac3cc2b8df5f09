import { CODES, topicCode } from '../../support/input/codes.js';

/** This topic's diagnostic codes and their meanings. `explanations/` has their examples. */
export const RECOVERY_CODES = {
  // A run lists each process's sends, receives and checkpoints, for computing recovery lines.
  'run.empty': 'the run has no processes',
  'run.processes': 'the run has more than 10000 processes',
  'run.too-large': 'the run or the log is too large to analyse',
  'run.process-range': 'a process number is out of range',
  'run.process-twice': 'a process has two lines',
  'run.name-twice': 'two processes have the same name',
  'run.names': 'the number of names differs from the number of processes',
  'run.initial-state': "a process's initial state comes after one of its events",
  'run.after-crash': 'a process has an event after its crash',
  'run.message-range': 'an event refers to a message that is not in the list',
  'run.never-sent': 'a listed message is never sent',
  'run.sent-twice': 'a message is sent twice',
  'run.received-twice': 'a message is received twice',
  'run.received-unsent': 'a message is received but never sent',
  'run.received-though-lost': 'a lost message is received',
  'run.to-itself': 'a process sends a message to itself',
  'run.no-receiver': 'a message is never received and has no destination',
  'run.wrong-sender': 'a message is sent by a process other than its declared sender',
  'run.wrong-receiver': 'a message is received by a process other than its destination',
  'run.cycle': 'the events form a causal cycle, so a message is received before it is sent',
  'log.execution': 'the log has several executions, or does not contain the selected one',
  'log.expression': CODES['log.expression'],
  'log.layout': "the log's layout is ambiguous",
  'log.checkpoint': 'an event mentions a checkpoint, but may not have saved one',
  'log.no-event': 'the log has no event with a host and a vector clock',
  'log.clock': 'a vector clock is malformed, names a host twice, or has no entry for its own host',
  'log.clock-gap': "a host's clock skips a value or goes backwards",
  'log.unknown-event': 'a vector clock refers to an event that is not in the log',
  'recovery.domino':
    'rollbacks pass a useless checkpoint and undo all work of a process (the domino effect)',
  'recovery.orphan': "a cut contains a message's receive event but not its send event",
  'recovery.zigzag': 'no consistent cut contains these checkpoints',
  'spans.empty': 'an OpenTelemetry or Jaeger export has no spans',
  'spans.too-large': 'an export has too many spans, or a document in it is too large',
} as const;

export type RecoveryCode = keyof typeof RECOVERY_CODES;

/** Lets a diagnostic have one of these codes. The compiler rejects an unknown one. */
export const recoveryCode = topicCode<RecoveryCode>;
