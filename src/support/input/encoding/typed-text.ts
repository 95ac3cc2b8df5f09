import { textOf } from '../bytes.js';
import { windows1252Text } from './windows-1252.js';

const HASH = 0x23;
const LINE_ENDINGS = [0x0a, 0x0d];

/** A part of a text that has one encoding. */
export interface TypedPart {
  readonly text: string;
  readonly isUtf8: boolean;
}

/** Decodes a text as the lenient readers do, so that their columns are offsets in its lines. */
export function typedText(bytes: Uint8Array): string {
  return typedParts(bytes)
    .map(({ text }) => text)
    .join('');
}

/** Each line, and each comment, is read as UTF-8 if that is possible, or else as Windows-1252. */
export function typedParts(bytes: Uint8Array): readonly TypedPart[] {
  const whole = textOf(bytes);
  if (whole !== undefined) {
    return [{ text: whole, isUtf8: true }];
  }

  const starts = [0];
  let isComment = false;
  for (const [offset, byte] of bytes.entries()) {
    const endsLine = LINE_ENDINGS.includes(byte);
    if (endsLine || (byte === HASH && !isComment)) {
      starts.push(offset);
      isComment = !endsLine;
    }
  }

  return starts.map((start, index) => {
    const part = bytes.subarray(start, starts[index + 1]);
    const text = textOf(part);
    return { text: text ?? windows1252Text(part), isUtf8: text !== undefined };
  });
}
