import { createHash } from 'node:crypto';
import { readableText } from '../../../support/input/bytes.js';

/* The last line of a `.tex` output tells a later run whether anybody has edited the file. */

/** Appends a checksum to complete lines of LaTeX. TeX makes no space of a comment line. */
export function withChecksum(source: string): string {
  return `${source}${checksumLine(source)}\n`;
}

/** Whether a file is still as `withChecksum` returned it, apart from its line ends. */
export function matchesChecksum(bytes: Uint8Array): boolean {
  const text = withPlainLineEnds(readableText(bytes)).trimEnd();
  const lastLineStart = text.lastIndexOf('\n') + 1;
  return text.slice(lastLineStart) === checksumLine(text.slice(0, lastLineStart));
}

function checksumLine(source: string): string {
  const digest = createHash('sha256').update(withPlainLineEnds(source)).digest('hex');
  return `% sameview checksum: ${digest.slice(0, 16)}`;
}

function withPlainLineEnds(text: string): string {
  return text.replace(/\r\n?/g, '\n');
}
