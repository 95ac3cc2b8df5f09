import type { RejectedChain } from '../../proof/check/checked-chain.js';
import { ON_MODEL_LINE } from '../../proof/faults/explain-fault.js';
import { readableText } from '../../support/input/bytes.js';
import { hasModelLine } from './implied-model.js';

/** Says how the author of a chain can number its processes from p1. */
export function renumberingOf({ source }: RejectedChain): string {
  const lacksModelLine = source !== undefined && !hasModelLine(readableText(source.text));
  return lacksModelLine ? 'add --first 1' : ON_MODEL_LINE;
}
