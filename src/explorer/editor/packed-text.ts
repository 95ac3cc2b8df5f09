import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';

/** Compresses text into a URL-safe string. */
export function packText(text: string): string {
  const bytes = deflateSync(strToU8(text), { level: 9 });
  const letters = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  return btoa(letters).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/** Reverses `packText`. Returns undefined for invalid input. */
export function unpackText(packed: string): string | undefined {
  if (packed === '') return undefined;
  try {
    return strFromU8(inflateSync(deflatedBytes(packed)));
  } catch {
    return undefined;
  }
}

/** Returns the raw DEFLATE data in a result of `packText`. Throws if it is not base 64. */
export function deflatedBytes(packed: string): Uint8Array<ArrayBuffer> {
  const letters = atob(packed.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(letters, (letter) => letter.charCodeAt(0));
}
