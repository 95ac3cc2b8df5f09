import { basename } from 'node:path';
import type { ChainSource } from '../../explorer/editable-text.js';
import { GrowingBuffer, readableText } from '../../input/bytes.js';
import { Input } from '../../input/input.js';
import type { InputFile } from '../framework/input.js';
import { modelRequirements } from '../options/requirements.js';
import type { SubjectOptions } from './options.js';

/** The editor is not meant for longer texts. */
const MAX_BYTES = 1_000_000;

/**
 * Reads a whole text for the page's editor, since the checker stops at the first mistake. There is
 * no source for JSON or a long file. The returned input replaces the given one.
 */
export async function withSource(
  { path, input: given }: InputFile,
  options: SubjectOptions,
): Promise<{ input: Input; source?: ChainSource }> {
  const { format, isJson, fault, head, rest, reading } = given;
  if (isJson || fault) return { input: given };
  const buffer = new GrowingBuffer();
  let chunk: Uint8Array | undefined = head;
  while (chunk) {
    buffer.add(chunk);
    if (buffer.length > MAX_BYTES) break;
    chunk = (await rest.next()).value;
  }
  const input = new Input(format, isJson, fault, buffer.bytes, rest, reading);
  if (chunk) return { input };
  const file = path === '-' ? 'mine.chain' : basename(path);
  const text = readableText(buffer.bytes);
  return {
    input,
    source: { file, text, demands: modelRequirements(options), first: options.first },
  };
}
