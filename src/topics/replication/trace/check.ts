import type { Diagnostic } from '../../../support/input/diagnostic.js';
import type { TextSource } from '../../../support/input/input.js';
import { MAX_LINE_BYTES } from '../../../support/input/lines.js';
import { read, WholeReader } from '../../../support/input/reader.js';
import type { TraceHeader } from './event.js';
import type { HeaderResult, ReadTrace, TraceReader, TraceSettings } from './reader.js';
import type { TraceSummary } from './verifier.js';

/** The result of checking a trace. `summary` covers the events before any violation. */
export type TraceVerdict =
  | {
      readonly kind: 'accepted';
      readonly summary: TraceSummary;
      /** The number of lines skipped because the mapping does not list their event names. */
      readonly passedOver: number;
      /** A sample of those names. */
      readonly passedNames: readonly string[];
      /** The servers that have no event, if there are any. */
      readonly silentServers?: readonly string[];
      /** Those of several logs that have no event, if there are any. */
      readonly silentLogs?: readonly string[];
      /** Set if no event has a command, so that none were compared. */
      readonly lacksCommands?: true;
      /** Set if some command was cut short, or is missing where a server executes it. */
      readonly hasPartialCommands?: true;
      /** Sentences that describe skipped lines and what could not be checked. */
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
 * Checks a Raft log or Paxos trace as it streams in, and stops at the first violation. Memory grows
 * with slots and ballots rather than events, unless lines must be reordered. Without `header`, the
 * log must start with its own header or be an etcd trace.
 */
export function checkTrace(chunks: TextSource, header?: TraceHeader): Promise<TraceVerdict> {
  return verifyTrace(chunks, { header });
}

export async function verifyTrace(
  chunks: TextSource,
  settings: TraceSettings,
): Promise<TraceVerdict> {
  return verdictOf(chunks, await newReader(settings));
}

export async function newReader(settings: TraceSettings, isRecording = false) {
  // The schema validator is slow to load, so it is imported on demand.
  const { TraceReader } = await import('./reader.js');
  return new TraceReader(settings, isRecording);
}

export async function verdictOf(chunks: TextSource, reader: TraceReader): Promise<TraceVerdict> {
  const result = await read<ReadTrace>(chunks, () => reader);
  if (result.kind === 'invalid') return result;
  const { verifier: judge, skipped: passedOver, header } = reader;
  const withRemarks = (unchecked: readonly string[]) => {
    const remarks = [...reader.remarks, ...unchecked];
    return remarks.length > 0 && { remarks };
  };
  if (result.kind === 'broken')
    return { ...result, kind: 'rejected', summary: judge?.checker.summary, ...withRemarks([]) };
  if (judge === undefined) throw new Error('a trace was read that has no header');
  const { summary } = judge.checker;
  if (summary.events === 0) {
    const diagnostic = passedOver.whyUnchecked(header?.mapping);
    return { kind: 'incomplete', diagnostic, summary };
  }
  const passed = { passedOver: passedOver.count, passedNames: [...passedOver.names] };
  const silentServers = reader.sources.silentServers(summary);
  const { silentLogs } = reader.sources;
  const lacksCommands = summary.protocol === 'raft' && !reader.hasCommands;
  const { commands } = passedOver;
  const hasPartialCommands = !lacksCommands && commands.hasAny;
  const aboutCommands = lacksCommands ? [NO_COMMANDS] : commands.executionRemarks;
  return {
    kind: 'accepted',
    summary,
    ...passed,
    ...(silentServers.length > 0 && { silentServers }),
    ...(silentLogs.length > 0 && { silentLogs }),
    ...(lacksCommands && { lacksCommands }),
    ...(hasPartialCommands && { hasPartialCommands }),
    ...withRemarks([...judge.unchecked, ...(reader.isEtcd ? [] : aboutCommands)]),
  };
}

const NO_COMMANDS =
  'Not checked without "value": whether the servers store and execute the same commands.';

/** Reads a trace header from a separate file. */
export function readTraceHeader(chunks: TextSource): Promise<HeaderResult> {
  return read<HeaderResult>(chunks, async () => {
    const { parseHeader } = await import('./reader.js');
    return new WholeReader(MAX_LINE_BYTES, parseHeader);
  });
}
