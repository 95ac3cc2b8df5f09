import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import { toBase85 } from './base85.js';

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
    const letters = atob(packed.replaceAll('-', '+').replaceAll('_', '/'));
    return strFromU8(inflateSync(Uint8Array.from(letters, (it) => it.charCodeAt(0))));
  } catch {
    return undefined;
  }
}

/** Compresses a script for an element of a page, which allows more characters than a URL. */
export function packScript(script: string): string {
  return toBase85(deflateSync(strToU8(script), { level: 9 }));
}
