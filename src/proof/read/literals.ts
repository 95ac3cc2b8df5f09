import { bytesOf } from '../../support/input/bytes.js';

/**
 * ASCII text that is fast to write and compare. `view` is padded so that it can be read four bytes
 * at a time, even at the end.
 */
export interface Literal {
  readonly view: DataView;
  readonly length: number;
}

export function literal(text: string): Literal {
  return { view: viewOf(bytesOf(`${text}\0\0\0`)), length: text.length };
}

/** Returns a view for accessing several bytes at once. */
export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** The spelling of an execution in JSON: these keys in this order, without spaces. */
export const INPUTS = literal('{"inputs":"');
export const CRASHES = literal(',"crashes":[');
export const PROCESS = literal('{"process":');
export const ROUND = literal(',"round":');
export const REACHES = literal(',"reaches":[');
export const WITNESS = literal(',"witness":');
export const NAME = literal(',"name":');
