import type { Optional } from './schema.js';

/**
 * A record of a span in a distributed trace: work that a service did from `start` on, by its own
 * clock. A client span starts by sending a request and ends by receiving the response. A server
 * span starts by receiving the request and ends by sending the response.
 *
 * Zipkin may report a span in several records, each of which has only some of its fields.
 */
export interface TracedSpan extends SpanFacts {
  /** An id that is unique across traces, as built by `spanId`. */
  readonly id: string;
  /** The spans that this one follows from: its parent and its linked spans. */
  readonly causes: readonly string[];
  readonly process: TracedProcess;
  /** Only `client`, `server` and `consumer` are significant. Empty if the record has none. */
  readonly kind: string;
  readonly name: string;
  /** In nanoseconds, like all times. */
  readonly start: bigint | undefined;
  readonly duration: bigint | undefined;
  readonly events: readonly SpanEvent[];
  /** In Zipkin, a server span may share the id of its client span, which is then its cause. */
  readonly mayShareId?: boolean | undefined;
  /** Omitted if the span is the whole value that was read. */
  readonly place?: PlaceInList;
}

/** One instance of a service. A field is empty if the export does not have it. */
export interface TracedProcess {
  readonly namespace: string;
  readonly service: string;
  /** Distinguishes the processes of a service. */
  readonly instance: string;
  /** In Zipkin, this distinguishes the processes at one address. */
  readonly port?: string;
}

/** What a span's attributes say about its messages. */
export interface SpanFacts {
  /** A client's call ended with a status from the server, or else with an error, or neither. */
  readonly status: 'response' | 'error' | undefined;
  /** Whether the span's own status is an error, wherever that came from. */
  readonly isError: boolean;
  readonly operation: MessagingOperation | undefined;
}

/** The operation types of OpenTelemetry's messaging conventions that send or receive. */
export type MessagingOperation = 'publish' | 'receive' | 'process' | 'settle';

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

export function processOf(attributes: Attributes): TracedProcess {
  const text = (key = ''): string => String(attributes.get(key) ?? '');
  return {
    namespace: text('service.namespace'),
    service: text('service.name'),
    instance: text(INSTANCE.find((key) => attributes.has(key))),
  };
}

export function factsOf(attributes: Attributes, isError: boolean): SpanFacts {
  const type = attributes.get('messaging.operation.type') ?? attributes.get('messaging.operation');
  const failure = isError ? 'error' : undefined;
  return {
    status: hasServerStatus(attributes) ? 'response' : failure,
    isError,
    operation: OPERATIONS.get(type),
  };
}

/** Each version of the conventions has its own names. */
const OPERATIONS: ReadonlyMap<unknown, MessagingOperation> = new Map([
  ['publish', 'publish'],
  ['send', 'publish'],
  ['receive', 'receive'],
  ['process', 'process'],
  ['deliver', 'process'],
  ['settle', 'settle'],
]);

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
function hasServerStatus(attributes: Attributes): boolean {
  return (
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
