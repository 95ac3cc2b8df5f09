import type { Optional } from './schema.js';

/**
 * A span in a distributed trace: work that a service did from `start` to `end`, by its own clock. A
 * client span starts by sending a request and ends by receiving the response. A server span starts
 * by receiving the request and ends by sending the response.
 */
export interface TracedSpan {
  /** An id that is unique across traces, as built by `spanId`. */
  readonly id: string;
  /** The spans that this one follows from: its parent and its linked spans. */
  readonly causes: readonly string[];
  readonly service: string;
  /** Distinguishes the processes of a service. Empty if the export does not distinguish them. */
  readonly instance: string;
  /** Only the kinds `client` and `server` are significant. */
  readonly kind: string;
  readonly name: string;
  /** In nanoseconds, like all times. */
  readonly start: bigint;
  readonly end: bigint;
  readonly events: readonly SpanEvent[];
  /** Whether a client received a response rather than giving up. */
  readonly isAnswered: boolean;
  /** In Zipkin, a server span may share the id of its client span, which is then its cause. */
  readonly mayShareId?: boolean | undefined;
  /** Omitted if the span is the whole value that was read. */
  readonly place?: PlaceInList;
}

/** A list item in a document: the JSON pointer to the list, and the index (−1 if there is none). */
export interface PlaceInList {
  readonly list: string;
  readonly index: number;
}

/** Something that happened during a span. */
export interface SpanEvent {
  readonly name: string;
  readonly time: bigint;
}

/** The attributes, or tags, of a span or a service. */
export type Attributes = ReadonlyMap<string, unknown>;

/** Drops lists and objects, because every relevant attribute is a scalar. */
export function attributesFrom(pairs: readonly (readonly [string, unknown])[] = []): Attributes {
  return new Map(pairs.filter(([, value]) => typeof value !== 'object'));
}

/** Attributes that distinguish the processes of a service, most reliable first. */
const INSTANCE = ['service.instance.id', 'k8s.pod.name', 'host.name', 'hostname'];

export function instanceOf(attributes: Attributes): string {
  const name = INSTANCE.find((it) => attributes.has(it));
  return name === undefined ? '' : String(attributes.get(name));
}

const HTTP_STATUS = ['http.response.status_code', 'http.status_code'];

/** The names that OpenTelemetry's semantic conventions have given to an RPC's status. */
const RPC_STATUS = [
  'rpc.status_code',
  'rpc.response.status_code',
  'rpc.grpc.status_code',
  'rpc.connect_rpc.error_code',
  'rpc.jsonrpc.error_code',
];

/** The gRPC statuses that a client produces without a response, by number and by name. */
const CLIENT_SIDE = /^(?:1|4|14|cancell?ed|deadline_?exceeded|unavailable)$/i;

/** An error without a server status originated in the client, as a timeout does. */
export function isAnswered(attributes: Attributes, isError: boolean): boolean {
  return (
    !isError ||
    HTTP_STATUS.some((key) => attributes.has(key)) ||
    RPC_STATUS.some((key) => attributes.has(key) && !CLIENT_SIDE.test(String(attributes.get(key))))
  );
}

/**
 * Builds an id that is unique across traces, since a span id is unique only within its trace.
 * Hexadecimal ids are case-insensitive. Some exporters write base64 ids, which end with "=" and are
 * case-sensitive.
 */
export function spanId(trace: Optional<string>, span: string): string {
  return `${normalizeCase(trace ?? '')} ${normalizeCase(span)}`;
}

/** The id of a parent or a link, if any. Some exporters write all zeros to mean none. */
export function causeId(trace: Optional<string>, span: Optional<string>): readonly string[] {
  return span && !/^(?:(?:0x)?0{16}|A{11}=)$/.test(span) ? [spanId(trace, span)] : [];
}

function normalizeCase(id: string): string {
  if (!/[A-Zx]/.test(id)) return id;
  return /^(?:0x)?[\da-f]*$/i.test(id) ? id.toLowerCase().replace('0x', '') : id;
}
