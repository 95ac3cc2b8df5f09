import { chainText } from '../../commands/chain/chain-text.js';
import { CommandError, usageError } from '../../commands/framework/command-error.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { length } from '../../similarity/chain/derivation.js';
import { diagnosticOf } from '../../support/input/diagnostic.js';
import { abbreviated } from '../../support/text/count.js';
import type { Captured } from '../program/capture.js';
import { optionWords } from './command-options.js';
import type { ModelSettings } from './settings.js';

/* `check` and `draw` run their commands in memory. The program is loaded on first use. */

interface Construction {
  readonly strategy: string;
  /** The options with which the chain was generated. */
  readonly words: readonly string[];
}

const CONSTRUCTION_OF = new WeakMap<Chain, Construction>();

/**
 * Remembers that a command can build this chain itself, so that it need not be written out. It is
 * frozen, because the command would not see a change.
 */
export function asConstructed<C extends Chain>(
  chain: C,
  options: ModelSettings & { readonly strategy?: string | undefined },
): C {
  const { strategy = 'textbook', values, problem, validity, uniform, deadline } = options;
  const used = { strategy, values, problem, validity, uniform, deadline };
  CONSTRUCTION_OF.set(chain, { strategy, words: optionWords(used) });
  Object.freeze(chain.model);
  return Object.freeze(chain);
}

/** Runs a command that sees no files. */
export async function runCommand(
  words: readonly string[],
  stdin: string | AsyncIterable<Uint8Array> = '',
): Promise<Captured> {
  const { sameview } = await import('../cli/index.js');
  return sameview(words, { files: {}, stdin });
}

/** Writing and reading more links than this would take many minutes. */
const MAX_WRITTEN_LINKS = 10n ** 8n;

/** Runs a command on a proof. @throws CommandError for a chain that is too long to write out */
export function runOnProof(
  command: 'check' | 'draw',
  proof: string | Chain,
  options: Omit<ModelSettings, 'values'>,
): Promise<Captured> {
  const words = optionWords(options);
  if (typeof proof === 'string') return runCommand([command, '-', ...words], proof);
  if (proof?.derivation === undefined) throw usageError('expected a proof, as text or as a Chain');
  const { strategy, words: used = [] } = CONSTRUCTION_OF.get(proof) ?? {};
  const own = optionWords({ failures: 'crash', ...proof.model });
  const { f, rounds = f } = options;
  const fits = (it: string): boolean => [...own, ...used].includes(it) || !REQUIREMENT.test(it);
  if (strategy && optionWords({ ...options, rounds }).every(fits))
    return runCommand([command, ...own, `--strategy=${strategy}`, ...words]);
  const links = length(proof.derivation);
  if (links <= MAX_WRITTEN_LINKS)
    return runCommand([command, '-', ...words], bytesOfChain(proof, options.first));
  const message = `the chain has ${abbreviated(links)} links, which are too many to write out`;
  const hint = 'pass a chain from generate(), without requirements or another model';
  throw new CommandError(diagnosticOf('chain.too-large', undefined, message, hint));
}

/** The options that a given chain is compared with. They must not select another chain instead. */
const REQUIREMENT = new RegExp(
  '^--(processes|faulty|rounds|failures|values|problem|validity|uniform|deadline|strategy|' +
    'from|to|min-links|require-witnesses|all)(=|$)',
);

async function* bytesOfChain(chain: Chain, first: number | undefined): AsyncGenerator<Uint8Array> {
  // The writer reuses its buffers.
  for (const piece of chainText(chain, { format: 'chain', first }).pieces)
    yield new Uint8Array(piece as Uint8Array);
}
