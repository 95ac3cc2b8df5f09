import type { Input } from '../../input/input.js';
import { read } from '../../input/reader.js';
import type { Reading } from '../../input/reading.js';
import { TextReader } from '../../input/text-reader.js';
import type { ChainReader } from './chain-reader.js';
import type { SuppliedModel } from './model-line.js';
import { PlainChain } from './plain-chain.js';
import type { ChainHeader, ReadResult, StepConsumer } from './step.js';
import { ChainGrammar } from './text.js';

export interface StepsRequest<Consumer extends StepConsumer> {
  readonly supplied: SuppliedModel;
  /** Creates the consumer of the steps, once the header is known. */
  readonly start: (header: ChainHeader) => Consumer;
  /** The first line from which every step needs its `text`, which makes reading slower. */
  readonly textFrom?: number;
}

/** How reading ended, and the consumer of the steps unless the header is invalid. */
export interface StepsRead<Consumer> {
  readonly consumer: Consumer | undefined;
  readonly end: ReadResult;
}

/** Streams the steps of a plain chain in text, JSON or NDJSON, in constant memory. */
export async function readSteps<Consumer extends StepConsumer>(
  input: Input,
  request: StepsRequest<Consumer>,
): Promise<StepsRead<Consumer>> {
  const reader = await chainReader(input, request);
  const end = await read(input, () => reader);
  return { consumer: reader.consumer, end };
}

/** The reader for an input's format. */
export async function chainReader<Consumer extends StepConsumer>(
  { isJson, reading }: Input,
  request: StepsRequest<Consumer>,
): Promise<ChainReader<Consumer>> {
  if (!isJson) return textReader(reading, request);
  return new (await import('#chain-json')).JsonReader(request.start, request.supplied);
}

export function textReader<Consumer extends StepConsumer>(
  reading: Reading,
  { supplied, start, textFrom }: StepsRequest<Consumer>,
): ChainReader<Consumer> {
  const grammar = new ChainGrammar<ReadResult, PlainChain<Consumer>>(
    supplied,
    reading,
    (header) => new PlainChain(start(header), header.definitions, reading, textFrom),
  );
  const reader = new TextReader(grammar, undefined, reading);
  return {
    limit: reader.limit,
    write: (chunk) => reader.write(chunk),
    flush: () => reader.flush(),
    end: () => reader.end(),
    get consumer() {
      return grammar.body?.consumer;
    },
    get linkSyntax() {
      return grammar.body?.linkSyntax;
    },
    skip(lines, links) {
      reader.skip(lines);
      grammar.body!.skip(links);
    },
  };
}
