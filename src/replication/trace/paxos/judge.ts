import type { TraceEvent, TraceHeader } from '../event.js';
import { IF_MERGED, type TraceJudge, UNCHECKED_IF_MERGED } from '../judge.js';
import { asWritten, ByServer, type CheckEvent, type EventOrder } from '../order.js';
import { fault, type TraceFault } from '../rule.js';
import { AsReceived } from './as-received.js';
import { TraceChecker } from './checker.js';
import { TRACE_RULES } from './reasons.js';

/** Judges a log of Multi-Paxos. `recorder` is told each event that keeps the rules. */
export function paxosJudge(
  header: TraceHeader,
  recorder?: { push(event: TraceEvent): unknown },
): TraceJudge<TraceEvent> {
  const checker = new TraceChecker(header);
  const check: CheckEvent<TraceEvent> = (event, line) => {
    const broken = checker.push(event, line);
    if (!broken) recorder?.push(event);
    return broken;
  };
  const { order } = header;
  return {
    checker,
    order: order ? reordering(header, check, checker) : asWritten(check),
    unchecked: order ? [order === 'servers' ? UNCHECKED_IF_MERGED : UNCHECKED_IF_RECEIVED] : [],
    hint: (broken) => TRACE_RULES[broken.code as keyof typeof TRACE_RULES] + advice(header, broken),
  };
}

/** The rules that a right system can seem to break if its messages are logged where they arrive. */
const OF_ORDER: readonly string[] = [
  'trace.ballot-not-higher',
  'trace.ballot-reused',
  'trace.promise-before-prepare',
  'trace.promise-not-higher',
  'trace.promise-forgotten',
  'trace.promise-reports-unaccepted',
  'trace.accept-before-propose',
  'trace.accept-below-promise',
  'trace.accept-below-accepted',
  'trace.crashed-acts',
] satisfies (keyof typeof TRACE_RULES)[];

const UNCHECKED_IF_RECEIVED =
  'Not checked with "order":"received": when a server has sent a message (' +
  `${OF_ORDER.map((code) => code.slice('trace.'.length)).join(', ')}), ` +
  'and whether it acts too early.';

function advice({ order }: TraceHeader, { code, isEarly }: TraceFault): string {
  const isOfMerging = order === undefined && (isEarly || code.includes('-before-'));
  const isOfArrival = order !== 'received' && OF_ORDER.includes(code);
  const ifReceived =
    '; if messages are logged where they arrive, write "order":"received" in the header';
  return (isOfMerging ? IF_MERGED : '') + (isOfArrival ? ifReceived : '');
}

/** Some events have no place in such an order: nothing tells which lines come before them. */
function reordering(
  { order, servers }: TraceHeader,
  check: CheckEvent<TraceEvent>,
  checker: TraceChecker,
): EventOrder<TraceEvent> {
  const isReceived = order === 'received';
  const inner = isReceived
    ? new AsReceived(servers, check, (server, report) => checker.mayReport(server, report))
    : new ByServer<Extract<TraceEvent, { server: string }>>(servers, check);
  return {
    end: () => inner.end(),
    add({ event, record }) {
      if ('server' in event && !(isReceived && event.event === 'snapshot'))
        return inner.add({ event, record });
      const message = `a log with "order":"${order}" cannot have the event "${event.event}"`;
      return { event, record, fault: fault('trace.order', ['event'], message) };
    },
  };
}
