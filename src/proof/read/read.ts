import type { Input } from '../../support/input/input.js';
import { read } from '../../support/input/reader.js';
import type { ChainReader, StepsRequest } from './chain-reader.js';
import { textReader } from './plain-chain.js';
import type { ReadResult, StepConsumer } from './step.js';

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
