import { GrowingBuffer } from '../../../input/bytes.js';
import { Input } from '../../../input/input.js';
import { Reading } from '../../../input/reading.js';
import { TextReader } from '../../../input/text-reader.js';
import type { Path } from '../../../kernel/model/model.js';
import type { ChainSink, SuppliedModel } from './result.js';
import { ChainGrammar } from './text.js';

/** How far to look ahead, in steps and in bytes. */
export const FIRST_STEPS = 10_000;
const MAX_BYTES = 4 << 20;

/** A text with more syntax errors than this is hardly a chain, and each takes time to explain. */
const MAX_ERRORS = 20;

/** What the start of a chain shows. */
export interface ChainPreview {
  /** Replaces the input that was looked into, and starts where that one did. */
  readonly input: Input;
  /** The text, if it is so short that all of it has been seen. It can be read again. */
  readonly whole: Uint8Array | undefined;
}

/** Parses the first steps of a text without checking them. */
export async function lookAhead(given: Input, supplied: SuppliedModel): Promise<ChainPreview> {
  const { format, isJson, fault, head, rest, reading } = given;
  if (isJson || fault) return { input: given, whole: undefined };
  const preview = new Preview();
  const own = new Reading(reading.isStrict, reading.first);
  const reader = new TextReader(new ChainGrammar(preview, supplied, own), undefined, own);
  const seen = new GrowingBuffer();
  let chunk: Uint8Array | undefined = head;
  while (chunk) {
    seen.add(chunk);
    if (seen.length > MAX_BYTES || reader.write(chunk)) break;
    chunk = (await rest.next()).value;
  }
  const input = new Input(format, isJson, fault, seen.bytes, rest, reading);
  return { input, whole: chunk ? undefined : seen.bytes };
}

class Preview implements ChainSink {
  readonly ignoresNames = true;
  #steps = 0;
  #errors = 0;

  model(): void {}

  execution(): Path | undefined {
    return ++this.#steps < FIRST_STEPS ? undefined : [];
  }

  continueAfterError(): boolean {
    return this.#steps < FIRST_STEPS && ++this.#errors <= MAX_ERRORS;
  }
}
