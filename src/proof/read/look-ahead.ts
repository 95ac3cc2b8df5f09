import type { Model } from '../../kernel/model/model.js';
import { GrowingBuffer } from '../../support/input/bytes.js';
import type { Position } from '../../support/input/diagnostic.js';
import { Input } from '../../support/input/input.js';
import { Reading } from '../../support/input/reading.js';
import type { SuppliedModel } from './model-line.js';
import { textReader } from './plain-chain.js';
import { PlainStart } from './plain-start.js';
import type { ChainHeader, ReadStep, StepConsumer, Unreadable } from './step.js';
import { FIRST_MEBIBYTES, FIRST_STEPS } from './step-builder.js';

/** Maximum number of bytes to look ahead, all of which are held in memory. */
const MAX_BYTES = FIRST_MEBIBYTES << 20;

/** A text with more syntax errors than this is hardly a chain, and each takes time to explain. */
const MAX_ERRORS = 20;

/** What the start of a chain shows. */
export interface ChainPreview {
  /** The input from its beginning. It replaces the one that `lookAhead` has consumed. */
  readonly input: Input;
  /** Whether a definition or a variable occurs in the first steps. */
  readonly hasStatements: boolean;
  /** The first place at which a line does not continue the chain above it. */
  readonly secondPieceAt?: Position | undefined;
  /** Whether the text has more steps or bytes than can be read as separate pieces. */
  readonly isTooLongForPieces?: boolean;
  /** Missing for JSON and for a text that starts with plain links, whose size is fixed anyway. */
  readonly statedModel?: Model | undefined;
  /** Set if the text is so short that all of it has been seen, and so can be read again. */
  readonly wholeText?: Uint8Array | undefined;
}

/** Parses the first steps of a text without checking them, to find out how it should be read. */
export async function lookAhead(input: Input, supplied: SuppliedModel): Promise<ChainPreview> {
  if (input.isJson || input.fault) {
    return { input, hasStatements: false };
  }

  const buffer = new RewindableInput(input);
  if (await startsWithPlainLinks(buffer)) {
    return { input: buffer.rewind(), hasStatements: false, wholeText: buffer.wholeText };
  }

  const { hasStatements, secondPieceAt, statedModel, terms } = await parseFirstSteps(
    buffer,
    supplied,
  );
  const { wholeText } = buffer;
  const isTooLongForPieces = buffer.isFull || terms >= FIRST_STEPS;
  return {
    input: buffer.rewind(),
    hasStatements,
    secondPieceAt,
    isTooLongForPieces,
    statedModel,
    wholeText,
  };
}

/** Recognises a text like those that `generate` writes, which is much faster than parsing it. */
async function startsWithPlainLinks(buffer: RewindableInput): Promise<boolean> {
  const start = new PlainStart();
  for await (const chunk of buffer.chunks()) {
    if (buffer.isFull || !start.add(chunk)) {
      return false;
    }
    if (start.links >= FIRST_STEPS) {
      return true;
    }
  }
  return true;
}

async function parseFirstSteps(
  buffer: RewindableInput,
  supplied: SuppliedModel,
): Promise<FirstSteps> {
  // A separate `Reading` keeps this pass from adding notes. Expanding an ellipsis would be wasted.
  const { isStrict, first } = buffer.input.reading;
  const reading = new Reading(isStrict, first);
  reading.ellipsesAreGaps = true;

  const steps = new FirstSteps();
  const start = (header: ChainHeader): FirstSteps => {
    steps.statedModel = header.model;
    return steps;
  };
  const reader = textReader(reading, { supplied, start });

  let hasStopped = false;
  for await (const chunk of buffer.chunks()) {
    hasStopped ||= reader.write(chunk) !== undefined;
    // Only a long plain chain is streamed. Statements, and the fix for an error, need all the text.
    if (buffer.isFull || (hasStopped && !steps.hasStatements && steps.terms >= FIRST_STEPS)) {
      return steps;
    }
  }
  if (!hasStopped) {
    reader.end();
  }
  return steps;
}

/** Watches for statements and pieces, which the reader of plain chains reports as errors. */
class FirstSteps implements StepConsumer {
  readonly labels = 'none';
  statedModel: Model | undefined;
  hasStatements = false;
  secondPieceAt: Position | undefined;
  /** The number of executions, including those that repeat the one before. */
  terms = 0;
  #steps = 0;
  #pieces = 0;
  #errors = 0;

  /** Returns whether later steps could still change how the text is read. */
  take(step: ReadStep | Unreadable): boolean {
    this.terms++;
    if (step.kind === 'step') {
      if (step.sign !== '=') {
        this.#steps++;
      }
      return this.#steps < FIRST_STEPS;
    }

    if (step.startsPiece) {
      this.secondPieceAt ??= step.diagnostic.at;
      this.#pieces++;
      if (this.#pieces <= FIRST_STEPS) {
        return true;
      }
    }

    this.hasStatements = step.isStatement === true;
    this.#errors++;
    return !this.hasStatements && this.#errors <= MAX_ERRORS;
  }
}

/** Remembers what has been read from an input, because a stream can only be read once. */
class RewindableInput {
  readonly #seen = new GrowingBuffer();
  #hasEnded = false;

  constructor(readonly input: Input) {
    this.#seen.add(input.head);
  }

  get isFull(): boolean {
    return this.#seen.length > MAX_BYTES;
  }

  get wholeText(): Uint8Array | undefined {
    return this.#hasEnded ? this.#seen.bytes : undefined;
  }

  /** Yields the text from its beginning. The input stays open if the caller stops early. */
  async *chunks(): AsyncGenerator<Uint8Array> {
    yield this.#seen.bytes;

    const { rest } = this.input;
    for (let next = await rest.next(); !next.done; next = await rest.next()) {
      this.#seen.add(next.value);
      yield next.value;
    }
    this.#hasEnded = true;
  }

  /** Returns an input that starts at the beginning again. */
  rewind(): Input {
    const { format, isJson, fault, rest, reading } = this.input;
    return new Input(format, isJson, fault, this.#seen.bytes, rest, reading);
  }
}
