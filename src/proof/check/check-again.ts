import { openInput } from '../../support/input/input.js';
import { checkChain } from './check-chain.js';
import type { CheckedChain, CheckedSource } from './checked-chain.js';
import type { ChainCheckOptions } from './options.js';

/** Checks a text with some other options, and without the notes on how it is read. */
export async function checkAgain(
  {
    text,
    reading,
    options,
  }: Pick<CheckedSource, 'reading' | 'options'> & { readonly text: Uint8Array | string },
  changes: Partial<ChainCheckOptions>,
): Promise<CheckedChain> {
  const input = await openInput(text, reading.withoutNotes());
  return checkChain(input, { ...options, keep: undefined, pool: undefined, ...changes });
}
