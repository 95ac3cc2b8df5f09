import type { Blocked } from '../root-cause.js';
import type { EtcdLine } from './event.js';

/** Whether a blocked line of an etcd trace may be waiting for this line of another server. */
export function etcdAwaits({ event, fault }: Blocked<EtcdLine>, line: EtcdLine): boolean {
  const { nid, state, msg } = event.traced;
  const cause = line.traced;
  if (fault.code === 'trace.start') return cause.name === 'BecomeCandidate';
  if (cause.state.term > state.term) return false;
  switch (fault.code) {
    case 'trace.lead-without-quorum':
      return cause.name === 'SendRequestVoteResponse' && cause.msg?.to === nid && !cause.msg.reject;
    case 'trace.vote-outdated':
      return cause.nid === msg?.to && cause.state.term < state.term;
    case 'trace.append-unknown':
      return cause.role === 'StateLeader';
    default:
      // The line waits for an entry to be committed, and so for more copies of it.
      return cause.name === 'SendAppendEntriesResponse' && cause.log >= state.commit;
  }
}
