import type { Diagnostic } from '../../input/diagnostic.js';
import type { TextSource } from '../../input/input.js';
import { LONGEST } from '../../input/lines.js';
import { read, WholeReader } from '../../input/reader.js';
import type { TraceHeader } from './event.js';
import type { TraceSummary } from './judge.js';
import type { HeaderResult, ReadTrace, TraceReader, TraceSettings } from './reader.js';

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
  return verdictOf(chunks, await newReader(settings));
}

export async function newReader(settings: TraceSettings, isRecording = false) {
  // The schema validator takes long to load, so it is loaded only here.
  const { TraceReader } = await import('./reader.js');
  return new TraceReader(settings, isRecording);
}

export async function verdictOf(chunks: TextSource, reader: TraceReader): Promise<TraceVerdict> {
  const result = await read<ReadTrace>(chunks, () => reader);
  if (result.kind === 'invalid') return result;
  const { judge, passedOver, header } = reader;
  const remarking = (unchecked: readonly string[]) => {
    const remarks = [...(reader.remarksAtHalt ?? passedOver.remarks), ...unchecked];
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
