import { chainText } from '../../commands/chain/chain-text.js';
import { CommandError } from '../../commands/framework/command-error.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { diagnosticOf } from '../../support/input/diagnostic.js';

/** Node cannot create a string that is twice as long. */
const MAX_TEXT_MIB = 256;
const MAX_TEXT_BYTES = MAX_TEXT_MIB * 2 ** 20;

/** Returns the same chain with a `toString` that gives the text of its `.chain` file. */
export function withText<C extends Chain>(chain: C): C {
  return { ...chain, toString: fileText };
}

/** @throws CommandError if the text is too long for a string */
function fileText(this: Chain): string {
  const { chunks, size } = chainText(this, { format: 'chain' });
  const available = BigInt(MAX_TEXT_BYTES);
  if (size !== undefined && size.minBytes(available) > available) {
    throw tooLong();
  }

  const decoder = new TextDecoder();
  let text = '';
  for (const chunk of chunks) {
    text += typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true });
    if (text.length > MAX_TEXT_BYTES) {
      throw tooLong();
    }
  }
  return text;
}

function tooLong(): CommandError {
  const message = `the chain's text is longer than ${MAX_TEXT_MIB} MiB, the limit for a string`;
  const hint = 'loop over the steps of the chain, or pass the chain itself to check() or verify()';
  return new CommandError(diagnosticOf('chain.too-large', undefined, message, hint));
}
