import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { bytesOf } from '../../../support/input/bytes.js';

/**
 * The browser's stand-in for `node:crypto`. It supports only SHA-256, which is all sameview uses.
 */
export function createHash(_name: 'sha256') {
  const hash = sha256.create();
  const digest = (encoding?: 'hex' | 'base64') => {
    const bytes = hash.digest();
    if (encoding === 'hex') return bytesToHex(bytes);
    if (encoding === 'base64') return btoa(String.fromCharCode(...bytes));
    return { readInt32LE: () => new DataView(bytes.buffer, bytes.byteOffset).getInt32(0, true) };
  };
  const its = {
    update(content: string | Uint8Array) {
      hash.update(typeof content === 'string' ? bytesOf(content) : content);
      return its;
    },
    digest,
  };
  return its;
}
