import type { Invalid } from '../../input/diagnostic.js';
import { refused } from '../../input/diagnostic.js';
import type { TextSource } from '../../input/input.js';
import type { TraceVerdict } from './check.js';
import { newReader, verdictOf } from './check.js';
import type { TraceEvent } from './event.js';
import type { RaftHistory } from './raft/history.js';
import type { TraceSettings } from './reader.js';
import { TraceRecorder } from './recorder.js';

/** What happened in a trace, up to an event that breaks a rule. */
export interface RecordedTrace extends Pick<TraceRecorder, 'run' | 'steps'> {
  readonly kind: 'recorded';
  readonly verdict: Extract<TraceVerdict, { kind: 'accepted' | 'rejected' }>;
  /** The event of Multi-Paxos that breaks a rule. */
  readonly wrong?: TraceEvent;
  /** A log of Raft tells no messages: it has this, and a run without events. */
  readonly raft?: RaftHistory;
}

/**
 * Checks a trace and keeps what happens in it. Without a header that holds, it has no servers, and
 * without events there is nothing to keep.
 */
export async function recordTrace(
  chunks: TextSource,
  settings: TraceSettings = {},
): Promise<RecordedTrace | Invalid> {
  const reader = await newReader(settings, TraceRecorder);
  const verdict = await verdictOf(chunks, reader);
  if (verdict.kind === 'invalid') return verdict;
  if (verdict.kind === 'incomplete') return refused(verdict.diagnostic);
  const { recorder, history, halt } = reader;
  if (recorder !== undefined) {
    const wrong = halt && { wrong: halt.event as TraceEvent };
    return { kind: 'recorded', verdict, run: recorder.run, steps: recorder.steps, ...wrong };
  }
  if (history?.state !== undefined) {
    const names = [...history.state.servers.keys()];
    const run = { names, run: { events: names.map(() => []), messages: [] } };
    return { kind: 'recorded', verdict, run, steps: [], raft: history };
  }
  if (verdict.kind === 'accepted') throw new Error('a trace was read that has no header');
  return refused(verdict.diagnostic);
}
