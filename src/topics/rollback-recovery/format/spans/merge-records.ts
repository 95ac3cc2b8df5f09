/*
 * An export is a set of records. An exporter sends a batch again if the first attempt seems to have
 * failed, and Zipkin may report a span in parts. The order of the records means nothing.
 */

import { addToGroup } from '../../../../support/collections/groups.js';
import type { PlaceInList, SpanEvent, SpanFacts, TracedSpan } from './traced-span.js';

/** The data of a record that a run needs. There can be millions, so names are interned. */
export interface SpanRecord extends PlaceInList {
  id: number;
  causes: readonly number[];
  process: number;
  kind: string;
  start: TracedSpan['start'];
  duration: TracedSpan['duration'];
  /** The time of the earliest event, which stands in for a missing start. */
  firstEvent: bigint | undefined;
  status: SpanFacts['status'];
  isError: boolean;
  operation: SpanFacts['operation'];
  mayShareId: boolean | undefined;
  /** The span's name, if the whole span is a checkpoint. */
  checkpoint: string | undefined;
  /** The checkpoints within the span. */
  checkpoints: readonly SpanEvent[];
  /** The line on which its document begins. */
  readonly line: number;
}

/**
 * Returns one record for each span, into which the span's other records have been merged.
 * @param hasProcess whether a record says which process it comes from
 */
export function mergeRecords(
  records: readonly SpanRecord[],
  hasProcess: (record: SpanRecord) => boolean,
): readonly SpanRecord[] {
  const firstWithId: SpanRecord[] = [];
  const repeats = new Map<SpanRecord, SpanRecord[]>();
  for (const record of records) {
    const first = firstWithId[record.id];
    if (first) addToGroup(repeats, first, record);
    else firstWithId[record.id] = record;
  }

  const identityOf = (record: SpanRecord): Identity => [
    hasProcess(record) ? record.process : undefined,
    record.kind || undefined,
    record.start,
  ];
  const merged = new Set(
    [...repeats].flatMap(([first, others]) => mergeGroup([first, ...others], identityOf)),
  );
  return records.filter((record) => !merged.has(record));
}

/** The fields in which spans with one id may differ, as a client and its server do in Zipkin. */
type Identity = readonly unknown[];

/** Only this many spans with one id are searched for the one that a partial record belongs to. */
const MAX_CANDIDATES = 64;

/** Merges records with one id, and returns those that have become part of another. */
function mergeGroup(
  group: readonly SpanRecord[],
  identityOf: (record: SpanRecord) => Identity,
): readonly SpanRecord[] {
  const gapsIn = (record: SpanRecord): number =>
    identityOf(record).filter((field) => field === undefined).length;
  const completeFirst = group.toSorted(
    (a, b) => gapsIn(a) - gapsIn(b) || Number(b.kind === 'client') - Number(a.kind === 'client'),
  );

  const spanByIdentity = new Map<string, SpanRecord>();
  const candidates: SpanRecord[] = [];
  const merged: SpanRecord[] = [];
  for (const record of completeFirst) {
    const identity = identityOf(record);
    const span =
      spanByIdentity.get(identity.join()) ??
      candidates.find((candidate) => areCompatible(identityOf(candidate), identity));
    spanByIdentity.set(identity.join(), span ?? record);

    if (span) {
      addTo(span, record);
      merged.push(record);
      if (identityOf(span)[0] === undefined) span.process = record.process;
    } else if (candidates.length < MAX_CANDIDATES) {
      candidates.push(record);
    }
  }
  return merged;
}

function areCompatible(a: Identity, b: Identity): boolean {
  return a.every((field, i) => field === undefined || b[i] === undefined || field === b[i]);
}

function addTo(span: SpanRecord, record: SpanRecord): void {
  span.causes = [...new Set([...span.causes, ...record.causes])];
  span.kind ||= record.kind;
  span.start ??= record.start;
  span.duration = [span.duration, record.duration].sort(byTime).findLast(isTime);
  span.firstEvent = [span.firstEvent, record.firstEvent].sort(byTime).find(isTime);
  span.status = record.status === 'response' ? record.status : (span.status ?? record.status);
  span.isError ||= record.isError;
  span.operation ??= record.operation;
  span.mayShareId ||= record.mayShareId;
  span.checkpoint ??= record.checkpoint;

  const keyOf = ({ time, name }: SpanEvent): string => `${time} ${name}`;
  const known = new Set(record.checkpoints.length > 0 ? span.checkpoints.map(keyOf) : []);
  const added = record.checkpoints.filter((event) => !known.has(keyOf(event)));
  if (added.length > 0) span.checkpoints = [...span.checkpoints, ...added];
}

function byTime(a: bigint | undefined, b: bigint | undefined): number {
  return Number((a ?? 0n) - (b ?? 0n));
}

function isTime(time: bigint | undefined): time is bigint {
  return time !== undefined;
}
