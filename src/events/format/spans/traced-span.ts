import type { Optional } from './schema.js';

/**
 * A span of a distributed trace: something that a service did from `start` to `end`, by its own
 * clock. A client sends a request when its span starts, and has the response when it ends; a server
 * has the request when its span starts, and sends the response when it ends.
 */
export interface TracedSpan {
  /** Its name among the spans of all traces, by `spanId`. */
  readonly id: string;
  /** The spans that it follows from: its parent, and those that it has links to. */
  readonly causes: readonly string[];
  readonly service: string;
  /** Tells the processes of a service apart; empty if the export does not. */
  readonly instance: string;
  /** Whether it is a `client` or a `server`. No other kind counts. */
  readonly kind: string;
  readonly name: string;
  /** In nanoseconds, like all times. */
  readonly start: bigint;
  readonly end: bigint;
  readonly events: readonly SpanEvent[];
  /** Whether a client got a response, and did not give up. */
  readonly isAnswered: boolean;
  /** In Zipkin, the span of a server may have the id of its client, which then is its cause. */
  readonly mayShareId?: boolean | undefined;
  /** Left out: it is the whole value that was read. */
  readonly place?: PlaceInList;
}

/** An item of a list in a document: the JSON pointer to the list, and the index; −1 for none. */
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

/** Lists and objects are left out: no attribute that counts is one. */
export function attributesFrom(pairs: readonly (readonly [string, unknown])[] = []): Attributes {
  return new Map(pairs.filter(([, value]) => typeof value !== 'object'));
}

/** What tells the processes of a service apart, the surest first. */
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

/** An error without a status from the server is the client's own, such as a timeout. */
export function isAnswered(attributes: Attributes, isError: boolean): boolean {
  return (
    !isError ||
    HTTP_STATUS.some((key) => attributes.has(key)) ||
    RPC_STATUS.some((key) => attributes.has(key) && !CLIENT_SIDE.test(String(attributes.get(key))))
  );
}

/**
 * Names a span among those of all traces: the id of a span is unique only within its trace. Ids are
 * hexadecimal, in small or capital letters. Some exporters write them in base 64, where that is a
 * difference; such an id ends with "=".
 */
export function spanId(trace: Optional<string>, span: string): string {
  return `${withoutCase(trace ?? '')} ${withoutCase(span)}`;
}

/** The id of a parent or a link, if there is one. Some exporters write only zeros for none. */
export function causeId(trace: Optional<string>, span: Optional<string>): readonly string[] {
  return span && !/^(?:(?:0x)?0{16}|A{11}=)$/.test(span) ? [spanId(trace, span)] : [];
}

function withoutCase(id: string): string {
  if (!/[A-Zx]/.test(id)) return id;
  return /^(?:0x)?[\da-f]*$/i.test(id) ? id.toLowerCase().replace('0x', '') : id;
}
