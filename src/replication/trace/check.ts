import { type Diagnostic, type Invalid, refused } from '../../input/diagnostic.js';
import type { TextSource } from '../../input/input.js';
import { LONGEST } from '../../input/lines.js';
import { read, WholeReader } from '../../input/reader.js';
import type { TraceEvent, TraceHeader } from './event.js';
import type { RaftHistory } from './raft/history.js';
import type { HeaderResult, ReadTrace, TraceReader, TraceSettings } from './reader.js';
import type { TraceRecorder } from './recorder.js';
import type { TraceSummary } from './summary.js';

/**
 * The result of checking a trace. `summary` is about the events before the one that breaks a rule.
 */
export type TraceVerdict =
  | {
      readonly kind: 'accepted';
      readonly summary: TraceSummary;
      /** How many lines the mapping of the header does not know. */
      readonly passedOver: number;
      /** What the log calls some of them. */
      readonly passedNames: readonly string[];
      /** Which lines could not be read, and what such a log does not show, in sentences. */
      readonly remarks?: readonly string[];
    }
  /** The log has no event that could be checked. */
  | { readonly kind: 'incomplete'; readonly diagnostic: Diagnostic; readonly summary: TraceSummary }
  | {
      readonly kind: 'rejected';
      readonly diagnostic: Diagnostic;
      readonly summary: TraceSummary | undefined;
      readonly remarks?: readonly string[];
    }
  | { readonly kind: 'invalid'; readonly diagnostic: Diagnostic };

/**
 * Checks a log of Multi-Paxos or Raft against the rules while it arrives, up to the first event
 * that breaks one. The memory grows with slots and ballots, not with events, unless lines wait for
 * their turn. Without `header`, the log begins with its header, or is a trace of etcd.
 */
export function checkTrace(chunks: TextSource, header?: TraceHeader): Promise<TraceVerdict> {
  return judgeTrace(chunks, { header });
}

export async function judgeTrace(
  chunks: TextSource,
  settings: TraceSettings,
): Promise<TraceVerdict> {
  return verdictOf(chunks, await newReader(settings, false));
}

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
  const reader = await newReader(settings, true);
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

async function newReader(settings: TraceSettings, isRecorded: boolean) {
  // The schema validator takes long to load, so it is loaded only here.
  const { TraceReader } = await import('./reader.js');
  return new TraceReader(settings, isRecorded);
}

async function verdictOf(chunks: TextSource, reader: TraceReader): Promise<TraceVerdict> {
  const result = await read<ReadTrace>(chunks, () => reader);
  if (result.kind === 'invalid') return result;
  const { judge, passedOver, header } = reader;
  const remarking = (unchecked: readonly string[]) => {
    const remarks = [...passedOver.remarks, ...unchecked];
    return remarks.length > 0 && { remarks };
  };
  if (result.kind === 'broken')
    return { ...result, kind: 'rejected', summary: judge?.checker.summary, ...remarking([]) };
  if (judge === undefined) throw new Error('a trace was read that has no header');
  const { summary } = judge.checker;
  if (summary.events === 0)
    return { kind: 'incomplete', diagnostic: passedOver.whyUnchecked(header?.mapping), summary };
  const passed = { passedOver: passedOver.count, passedNames: [...passedOver.names] };
  return { kind: 'accepted', summary, ...passed, ...remarking(judge.unchecked) };
}

/** Reads the header of a trace from a file of its own. */
export function readTraceHeader(chunks: TextSource): Promise<HeaderResult> {
  return read<HeaderResult>(chunks, async () => {
    const { parseHeader } = await import('./reader.js');
    return new WholeReader(LONGEST, parseHeader);
  });
}
