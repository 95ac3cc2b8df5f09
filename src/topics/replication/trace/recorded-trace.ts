import type { NamedRun } from '../../../model/events/named-run.js';
import { type Invalid, toInvalid } from '../../../support/input/diagnostic.js';
import type { TextSource } from '../../../support/input/input.js';
import { type Recording, RunRecorder } from '../protocol/run-recorder.js';
import { newReader, type TraceVerdict, verdictOf } from './check.js';
import type { TraceEvent, WrittenEvent } from './event.js';
import type { RaftHistory } from './raft/history.js';
import type { TraceSettings } from './reader.js';

/** A trace's events, up to the first one that violates a rule. */
export interface RecordedTrace {
  readonly kind: 'recorded';
  readonly verdict: Extract<TraceVerdict, { kind: 'accepted' | 'rejected' }>;
  readonly run: NamedRun;
  /** The same run, with what its messages and steps mean. */
  readonly recording: Recording;
  /** Each event, with the number of run events that each server has had by then. */
  readonly steps: readonly { readonly event: TraceEvent; readonly kept: readonly number[] }[];
  /** The Multi-Paxos event that violates a rule. */
  readonly wrong?: WrittenEvent;
  /** The history of a Raft log. Raft logs have no messages, so `run` is empty. */
  readonly raft?: RaftHistory;
}

/** Checks a trace and records its events. Fails if the header is invalid or there are no events. */
export async function recordTrace(
  chunks: TextSource,
  settings: TraceSettings = {},
): Promise<RecordedTrace | Invalid> {
  const reader = await newReader(settings, true);
  const verdict = await verdictOf(chunks, reader);
  if (verdict.kind === 'invalid') return verdict;
  if (verdict.kind === 'incomplete') return toInvalid(verdict.diagnostic);
  const { header, kept, history, halt } = reader;
  if (kept !== undefined) {
    const wrong = halt && { wrong: halt.event as WrittenEvent };
    // A violation can come to light after later events have been checked.
    const before = kept.slice(0, verdict.summary?.events);
    return { kind: 'recorded', verdict, ...recorded(header!.servers, before), ...wrong };
  }
  if (history?.state !== undefined) {
    const names = [...history.state.servers.keys()];
    return { kind: 'recorded', verdict, ...recorded(names, []), raft: history };
  }
  if (verdict.kind === 'accepted') throw new Error('a trace was read that has no header');
  return toInvalid(verdict.diagnostic);
}

function recorded(names: readonly string[], events: readonly TraceEvent[]) {
  const recorder = new RunRecorder(names.length);
  for (const event of events) {
    if ('server' in event) recorder.infer(names.indexOf(event.server), event);
    recorder.endStep();
  }
  const steps = recorder.lengths().map((kept, i) => ({ event: events[i]!, kept }));
  const recording = recorder.recording();
  return { run: { run: recording.run, names }, recording, steps };
}
