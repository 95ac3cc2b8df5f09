import { CommandError, usageError } from '../../commands/framework/command-error.js';
import type { OptionTable } from '../../commands/framework/declare/option-spec.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { length } from '../../similarity/chain/derivation.js';
import { bytesOf } from '../../support/input/bytes.js';
import { diagnosticOf } from '../../support/input/diagnostic.js';
import type { Chunks } from '../../support/input/input.js';
import { abbreviated } from '../../support/text/count.js';
import { type NamedValues, ownOptions } from './options/read.js';
import { MODEL_OPTIONS, TABLES } from './options/tables.js';

/** What `check` or `draw` works on. The argument `-` stands for `text`. */
export interface CommandInput {
  readonly operands: readonly string[];
  readonly text: Chunks;
  readonly options: NamedValues;
}

/** The options with which `generate` has constructed a chain. */
const CONSTRUCTIONS = new WeakMap<Chain, NamedValues>();

/**
 * Remembers that a command can build this chain itself, so that it need not be written out. It is
 * frozen, because the command would not see a change.
 */
export function asConstructed<C extends Chain>(chain: C, options: NamedValues): C {
  CONSTRUCTIONS.set(chain, { strategy: 'textbook', values: 2, ...structuredClone(options) });
  Object.freeze(chain.model);
  return Object.freeze(chain);
}

/** Writing and reading more links than this would take many minutes. */
const MAX_WRITTEN_LINKS = 10n ** 8n;

/** @throws CommandError for a chain that is too long to write out */
export function proofInput(
  name: 'check' | 'draw',
  proof: string | Chain,
  settings: object,
): CommandInput {
  // The proof exists already, so a strategy is only meant for `generate`.
  const { strategy: _, ...options } = ownOptions(name, settings);
  if (typeof proof === 'string') return { operands: ['-'], text: [bytesOf(proof)], options };
  if (proof?.derivation === undefined) throw usageError('expected a proof, as text or as a Chain');
  const construction = CONSTRUCTIONS.get(proof);
  const model = ownOptions(name, { failures: 'crash', ...proof.model });
  if (construction && selectsSameChain(TABLES[name], options, [model, construction]))
    return {
      operands: [],
      text: [],
      options: { ...model, ...options, strategy: construction['strategy'] },
    };
  const links = length(proof.derivation);
  if (links <= MAX_WRITTEN_LINKS)
    return { operands: ['-'], text: bytesOfChain(proof, Number(options['first'] ?? 0)), options };
  const message = `the chain has ${abbreviated(links)} links, which are too many to write out`;
  const hint = 'pass a chain from generate(), without requirements or another model';
  throw new CommandError(diagnosticOf('chain.too-large', undefined, message, hint));
}

/** Options that a given chain is compared with must not select another chain instead. */
function selectsSameChain(
  table: OptionTable,
  options: NamedValues,
  known: readonly NamedValues[],
): boolean {
  const asked = 'f' in options ? { rounds: options['f'], ...options } : options;
  return Object.entries(asked).every(([key, value]) =>
    key in MODEL_OPTIONS
      ? known.some((it) => String(it[key]) === String(value))
      : !table[key]!.notFor?.includes('generated'),
  );
}

async function* bytesOfChain(chain: Chain, first: number): AsyncGenerator<Uint8Array> {
  const { chainText } = await import('../../commands/chain/chain-text.js');
  // The writer reuses its buffers.
  for (const piece of chainText(chain, { format: 'chain', first }).pieces)
    yield typeof piece === 'string' ? bytesOf(piece) : new Uint8Array(piece);
}
