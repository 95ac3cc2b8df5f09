import type { Model } from '../../kernel/model/model.js';
import { GrowingBuffer } from '../../support/input/bytes.js';
import type { Position } from '../../support/input/diagnostic.js';
import { Input } from '../../support/input/input.js';
import { Reading } from '../../support/input/reading.js';
import type { SuppliedModel } from './model-line.js';
import { textReader } from './plain-chain.js';
import { PlainStart } from './plain-start.js';
import type { ChainHeader, ReadStep, StepConsumer, Unreadable } from './step.js';
import { FIRST_STEPS } from './step-builder.js';

/** How far to look ahead at most, because all of that is held in memory. */
const MAX_BYTES = 4 << 20;

/** A text with more syntax errors than this is hardly a chain, and each takes time to explain. */
const MAX_ERRORS = 20;

/** The maximum number of lines of a plain chain whose pieces are tried as statements. */
export const MAX_LINES_IN_PIECES = 1000;

/** What the start of a chain shows. */
export interface ChainPreview {
  /** Replaces the input that was looked into, and starts where that one did. */
  readonly input: Input;
  /** Whether a definition or a variable occurs in the first steps. */
  readonly hasStatements: boolean;
  /** The first place at which a line does not continue the chain above it. */
  readonly secondPieceAt?: Position | undefined;
  /** The stated model. It is missing for JSON and plain links, whose size is fixed anyway. */
  readonly model?: Model | undefined;
  /** The text, if it is so short that all of it has been seen. It can be read again. */
  readonly whole: Uint8Array | undefined;
}

/** Parses the first steps of a text without checking them. */
export async function lookAhead(given: Input, supplied: SuppliedModel): Promise<ChainPreview> {
  const { format, isJson, fault, rest, reading } = given;
  if (isJson || fault) return { input: given, hasStatements: false, whole: undefined };
  const seen = new GrowingBuffer();
  const reopened = (): Input => new Input(format, isJson, fault, seen.bytes, rest, reading);
  const plain = await readPlainStart(given, seen);
  if (plain !== 'other')
    return {
      input: reopened(),
      hasStatements: false,
      whole: plain === 'whole' ? seen.bytes : undefined,
    };
  const preview = new Preview();
  const own = new Reading(reading.isStrict, reading.first);
  own.ellipsesAreGaps = true;
  let model: Model | undefined;
  const start = (header: ChainHeader): Preview => {
    model = header.model;
    return preview;
  };
  const reader = textReader(own, { supplied, start });
  let chunk: Uint8Array | undefined = seen.bytes;
  let isParsed = false;
  // Statements are read to the end before they are checked, so waiting for them delays nothing.
  while (chunk) {
    isParsed ||= reader.write(chunk) !== undefined;
    if (seen.length > MAX_BYTES || (isParsed && !preview.hasStatements)) break;
    chunk = (await rest.next()).value;
    if (chunk) seen.add(chunk);
  }
  if (!isParsed && !chunk) reader.end();
  return {
    input: reopened(),
    model,
    hasStatements: preview.hasStatements,
    secondPieceAt: preview.secondPieceAt,
    whole: chunk ? undefined : seen.bytes,
  };
}

/** Reads into `seen` for as long as the text is plain, and says why it has stopped. */
async function readPlainStart(
  { head, rest }: Input,
  seen: GrowingBuffer,
): Promise<'whole' | 'enough' | 'other'> {
  const start = new PlainStart();
  for (let chunk: Uint8Array | undefined = head; chunk; chunk = (await rest.next()).value) {
    seen.add(chunk);
    if (seen.length > MAX_BYTES || !start.add(chunk)) return 'other';
    if (start.links >= FIRST_STEPS) return 'enough';
  }
  return 'whole';
}

class Preview implements StepConsumer {
  readonly labels = 'none';
  hasStatements = false;
  secondPieceAt: Position | undefined;
  #steps = 0;
  #pieces = 0;
  #errors = 0;

  take(step: ReadStep | Unreadable): boolean {
    if (step.kind === 'step') return step.sign === '=' || ++this.#steps < FIRST_STEPS;
    if (step.startsPiece) {
      this.secondPieceAt ??= step.diagnostic.at;
      if (++this.#pieces <= MAX_LINES_IN_PIECES) return true;
    }
    this.hasStatements = step.isStatement === true;
    return !this.hasStatements && ++this.#errors <= MAX_ERRORS;
  }
}
