import type { TraceHeader } from '../event.js';
import { IF_MERGED, type TraceJudge, UNCHECKED_IF_MERGED } from '../judge.js';
import { asWritten, ByServer, type CheckEvent } from '../order.js';
import type { TraceSummary } from '../summary.js';
import { RAFT_RULES } from './reasons.js';

/** Judges a log of Raft, in our events or in those of etcd. */
export function raftJudge<Event extends { readonly server: string }>(
  { order, servers, without = [] }: TraceHeader,
  checker: { readonly push: CheckEvent<Event>; readonly summary: TraceSummary },
): TraceJudge<Event> {
  const check: CheckEvent<Event> = (event, line) => checker.push(event, line);
  return {
    checker,
    order: order ? new ByServer(servers, check) : asWritten(check),
    unchecked: [
      ...(order ? [UNCHECKED_IF_MERGED] : []),
      ...(without.includes('vote') ? ['Not checked without "vote": how leaders are elected.'] : []),
      ...(without.includes('append')
        ? ['Not checked without "append": what servers store and commit, and gaps in executions.']
        : []),
    ],
    hint: ({ code, isEarly }) =>
      RAFT_RULES[code as keyof typeof RAFT_RULES] + (isEarly && !order ? IF_MERGED : ''),
  };
}
