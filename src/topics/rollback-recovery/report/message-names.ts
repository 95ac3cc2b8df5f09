import { type NamedRun, nameOf } from '../../../model/events/named-run.js';
import type { Position } from '../../../support/input/diagnostic.js';
import { visible } from '../../../support/text/escape.js';
import type { CheckpointPattern } from '../pattern.js';

/*
 * What text and figures call a message. A log's messages are inferred from its clocks and have no
 * names, so they are identified by the lines that send and receive them. The numbers m1, m2 … of
 * `nameOf` would mislead, because the log's own text may use them for other messages.
 */

/** A message in a sentence, such as `m3` or `the message from line 4 to line 5`. */
export function messageText(subject: NamedRun, pattern: CheckpointPattern, m: number): string {
  const route = routeText(subject, pattern, m);
  return route === undefined ? nameOf(subject.run, m) : `the message ${route}`;
}

/** For a log's message, a phrase such as `from line 4 to line 5`. */
export function routeText(
  subject: NamedRun,
  pattern: CheckpointPattern,
  m: number,
): string | undefined {
  const ends = loggedEnds(subject, pattern, m);
  if (ends === undefined) return undefined;
  const { send, receipt } = ends;
  const placeText = (at: Position): string => lineText(at, isOnOneLine(ends));
  const sender = subject.names[subject.run.messages[m]!.from];
  return `from ${send ? placeText(send) : sender} to ${placeText(receipt)}`;
}

/** A message's label in a figure, such as `m3` or `4→5`. The arrow itself shows the hosts. */
export function messageLabel(subject: NamedRun, pattern: CheckpointPattern, m: number): string {
  const ends = loggedEnds(subject, pattern, m);
  if (ends === undefined) return nameOf(subject.run, m);
  const { send, receipt } = ends;
  const numberOf = ({ line, column }: Position): string =>
    isOnOneLine(ends) ? `${line}:${column}` : `${line}`;
  return `${send ? numberOf(send) : '?'}→${numberOf(receipt)}`;
}

/** For a figure of a log, explains the labels with an example. */
export function labelRemarks(subject: NamedRun, pattern: CheckpointPattern): readonly string[] {
  if (subject.loggedAs === undefined || subject.run.messages.length === 0) return [];
  return [`${messageLabel(subject, pattern, 0)} is ${messageText(subject, pattern, 0)}`];
}

/** A place in a log, such as `line 4` or `line 4 of bank.log`. */
export function lineText({ line, column, source }: Position, hasColumn = false): string {
  const place = hasColumn ? `line ${line}:${column}` : `line ${line}`;
  return source === undefined ? place : `${place} of ${visible(source)}`;
}

/** Where a log sends and receives a message. An incomplete log may lack the send. */
interface LoggedEnds {
  readonly send: Position | undefined;
  readonly receipt: Position;
}

/** Undefined unless the run comes from a log. */
export function loggedEnds(
  { run, loggedAs, placeOf }: NamedRun,
  { sentAt, receivedAt }: CheckpointPattern,
  m: number,
): LoggedEnds | undefined {
  if (loggedAs === undefined || placeOf === undefined) return undefined;
  const { from, to } = run.messages[m]!;
  const send = { process: from, index: sentAt[m]! };
  return {
    send: loggedAs(send) === undefined ? undefined : placeOf(send),
    receipt: placeOf({ process: to, index: receivedAt[m]! }),
  };
}

/** A JSON array can have all its events on one line, where only their columns differ. */
function isOnOneLine({ send, receipt }: LoggedEnds): boolean {
  return send?.line === receipt.line && send.source === receipt.source;
}
