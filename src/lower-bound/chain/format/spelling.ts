import { bytesOf } from '../../../input/bytes.js';

/**
 * ASCII text that is quick to write and to compare: `view` allows to read four bytes at a time,
 * even at the end.
 */
export interface Literal {
  readonly view: DataView;
  readonly length: number;
}

export function literal(text: string): Literal {
  return { view: viewOf(bytesOf(`${text}\0\0\0`)), length: text.length };
}

/** Access to several bytes at once. */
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
