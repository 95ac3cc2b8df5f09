/* Runs, logs and span exports whose shapes need much memory for their size. */

/** A file for `recover`, which is generated in parts. */
export interface LargeInput {
  readonly name: string;
  readonly parts: () => Iterable<string>;
  readonly options?: readonly string[];
  /** The expected error's code. Omitted if the input is within the limits. */
  readonly diagnostic?: string;
}

type Item = (index: number) => string;

const CRASH = ['--crash', 'p0'];
const LOG = ['--log'];

export const LARGEST_RUNS: readonly LargeInput[] = [
  { name: 'checkpoints.run', parts: () => textRun(10, 400_000, () => '[]') },
  { name: 'unreceived.run', parts: () => unreceivedMessages(), options: CRASH },
  { name: 'dominoes.run', parts: () => dominoes(1_333_000), options: CRASH },
  {
    name: 'too-many-events.run',
    parts: () => textRun(20, 2_000_000, () => '[]'),
    diagnostic: 'run.too-large',
  },

  { name: 'messages.json', parts: () => jsonMessages(2_000_000), options: CRASH },
  { name: 'checkpoints.json', parts: () => jsonEvents(4_000_000, '{"kind":"checkpoint"}') },
  {
    name: 'too-many-events.json',
    parts: () => jsonEvents(12_000_000, '{"kind":"checkpoint"}'),
    diagnostic: 'run.too-large',
  },
  {
    name: 'empty-events.json',
    parts: () => jsonEvents(14_999_000, '{}'),
    diagnostic: 'format.schema',
  },

  { name: 'ring.log', parts: () => ringLog(5, 1_000_000), options: LOG },
  { name: 'wide.log', parts: () => ringLog(65, 76_000), options: LOG },
  { name: 'containers.log', parts: () => containerLog(), options: LOG },
  { name: 'broadcasts.log', parts: () => broadcastLog(20_000), options: LOG },
  {
    name: 'too-many-messages.log',
    parts: () => broadcastLog(40_000),
    options: LOG,
    diagnostic: 'run.too-large',
  },
  {
    name: 'too-many-events.log',
    parts: () => ringLog(2, 3_000_000),
    options: LOG,
    diagnostic: 'run.too-large',
  },
  {
    name: 'too-wide.log',
    parts: () => ringLog(65, 150_000),
    options: LOG,
    diagnostic: 'run.too-large',
  },

  { name: 'one-document.json', parts: () => spanList(0, 650_000) },
  { name: 'calls.ndjson', parts: () => repeat(1_777_000, callSpan, '\n') },
  { name: 'late-document.ndjson', parts: () => lateDocument() },
  { name: 'missing-parents.ndjson', parts: () => repeat(2_000_000, orphanSpan, '\n') },
  { name: 'fan-out.ndjson', parts: () => repeat(1_030_000, fanOutSpan, '\n') },
  {
    name: 'too-many-replies.ndjson',
    parts: () => repeat(2_000_000, fanOutSpan, '\n'),
    diagnostic: 'run.too-large',
  },
  {
    name: 'too-many-links.ndjson',
    parts: () => repeat(500_000, linkedSpan, '\n'),
    diagnostic: 'spans.too-large',
  },
];

function* repeat(count: number, item: Item, separator: string): Generator<string> {
  for (let index = 0; index < count; index++) {
    yield index === 0 ? item(index) : separator + item(index);
  }
}

function* textRun(
  processes: number,
  events: number,
  event: (process: number, index: number) => string,
): Generator<string> {
  for (let process = 0; process < processes; process++) {
    yield `p${process}: `;
    yield* repeat(events, (index) => event(process, index), ' ');
    yield '\n';
  }
}

function unreceivedMessages(): Generator<string> {
  return textRun(10, 400_000, (process, index) => `m${process}_${index}!p${(process + 1) % 10}`);
}

/**
 * Each message is followed by a checkpoint, and a crash of p0 undoes them one by one. The names are
 * long and not in Latin-1, which makes the JSON result as large as possible.
 */
function* dominoes(messages: number): Generator<string> {
  for (const process of [0, 1]) {
    const isSender = (index: number): boolean => (messages - 1 - index) % 2 === process;
    const event: Item = (index) => `${index.toString(36)}${isSender(index) ? '!' : '? []'}`;
    yield `p${process} Lagerhaus-Süd-№${process}: [] `;
    yield* repeat(messages, event, ' ');
    yield '\n';
  }
}

const RUN_HEADER = '{"format":"sameview/run","version":1,';

function* jsonEvents(count: number, event: string): Generator<string> {
  yield `${RUN_HEADER}"messages":[],"events":[[`;
  yield* repeat(count, () => event, ',');
  yield ']]}';
}

function* jsonMessages(count: number): Generator<string> {
  yield `${RUN_HEADER}"messages":[`;
  yield* repeat(count, (index) => `{"from":0,"to":1,"label":"m${index}"}`, ',');
  yield '],"events":[[';
  yield* repeat(count, (index) => `{"kind":"send","message":${index}}`, ',');
  yield '],[';
  yield* repeat(count, (index) => `{"kind":"receive","message":${index}}`, ',');
  yield ']]}';
}

/** A token goes round a ring of hosts, and each event receives it, checkpoints and sends it on. */
function* ringLog(hosts: number, events: number): Generator<string> {
  const clock: Record<string, number> = {};
  for (let index = 0; index < events; index++) {
    const host = `h${index % hosts}`;
    clock[host] = (clock[host] ?? 0) + 1;
    yield `${host} ${JSON.stringify(clock)} checkpoint\n`;
  }
}

/** The largest ring, with four lines of other output after each event. */
function* containerLog(): Generator<string> {
  for (const line of ringLog(5, 1_000_000)) {
    yield `a-1 | ${line}${'a-1 | …\n'.repeat(4)}`;
  }
}

/** In each round, ten senders each send a message to all of ten receivers. */
function* broadcastLog(rounds: number): Generator<string> {
  const indexes = Array.from({ length: 10 }, (_, index) => index);
  for (let round = 1; round <= rounds; round++) {
    const sends = indexes.map((sender) => `"s${sender}":${round}`);
    for (const index of indexes) {
      yield `s${index} {${sends[index]}} send\n`;
      yield `r${index} {${sends},"r${index}":${round}} receive\n`;
    }
  }
}

function hex(value: number, digits: number): string {
  return value.toString(16).padStart(digits, '0');
}

interface SpanShape {
  readonly trace: number;
  readonly parent: number | undefined;
  readonly service: number;
}

/** A Zipkin span, which is a server if it has a parent. It lasts longer if it is a client. */
function zipkinSpan(index: number, { trace, parent, service }: SpanShape): string {
  const isClient = parent === undefined;
  return JSON.stringify({
    traceId: `a${hex(trace, 31)}`,
    id: hex(index + 1, 16),
    parentId: isClient ? undefined : hex(parent + 1, 16),
    kind: isClient ? 'CLIENT' : 'SERVER',
    name: index % 4 === 1 ? 'checkpoint' : 'get',
    timestamp: 1_700_000_000_000_000 + 10 * (isClient ? index : Math.min(index, parent) + 1),
    duration: isClient ? 15 : 2,
    localEndpoint: { serviceName: `s${service}` },
  });
}

/** Clients and servers in turn. */
function callSpan(index: number): string {
  const trace = Math.floor(index / 2);
  const parent = index % 2 === 1 ? index - 1 : undefined;
  return zipkinSpan(index, { trace, parent, service: (trace + (index % 2)) % 20 });
}

function orphanSpan(index: number): string {
  return zipkinSpan(index, { trace: index, parent: index + 1, service: index % 20 });
}

/** Nine servers answer each client, so that there are nearly four events per span. */
function fanOutSpan(index: number): string {
  const service = index % 10;
  const client = index - service;
  return zipkinSpan(index, { trace: client, parent: service > 0 ? client : undefined, service });
}

/** An OTLP document with one span, which links to the ten spans after it. */
function linkedSpan(index: number): string {
  const links = Array.from({ length: 10 }, (_, step) => ({ spanId: hex(index + step + 2, 16) }));
  const time = String(index);
  const span = { spanId: hex(index + 1, 16), startTimeUnixNano: time, endTimeUnixNano: time };
  return JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans: [{ ...span, links }] }] }] });
}

function* spanList(first: number, count: number): Generator<string> {
  yield '[';
  yield* repeat(count, (index) => callSpan(first + index), ',');
  yield ']\n';
}

/** The largest document is parsed while all other spans are already in memory. */
function* lateDocument(): Generator<string> {
  yield* repeat(1_137_000, callSpan, '\n');
  yield '\n';
  yield* spanList(1_137_000, 640_000);
}
