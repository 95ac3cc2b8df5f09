/** Whether JSON treats the byte as white space. */
export function isSpace(byte: number): boolean {
  return byte === 0x20 || byte === 0x09 || byte === 0x0d || byte === 0x0a;
}

/** Whether there is nothing but white space. */
export function isBlank(bytes: Uint8Array): boolean {
  return leadingSpaces(bytes) === bytes.length;
}

/** How many bytes of white space stand at the beginning. */
export function leadingSpaces(bytes: Uint8Array): number {
  let at = 0;
  while (at < bytes.length && isSpace(bytes[at]!)) at++;
  return at;
}
