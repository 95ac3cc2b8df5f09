import { chainText } from '../../commands/chain/chain-text.js';
import { CommandError, usageError } from '../../commands/framework/command-error.js';
import type { OptionTable } from '../../commands/framework/declare/option-spec.js';
import { textOf } from '../../commands/options/execution.js';
import { MODEL_OPTIONS, TABLES } from '../../commands/options/library-tables.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { length } from '../../similarity/chain/derivation.js';
import { bytesOf } from '../../support/input/bytes.js';
import { diagnosticOf } from '../../support/input/diagnostic.js';
import type { Chunks } from '../../support/input/input.js';
import { abbreviated } from '../../support/text/count.js';
import { jsonDocument } from '../../support/text/json.js';
import { type NamedValues, ownOptions } from './options/read.js';

/** A proof as text, as a `Chain`, as a list of steps, or as a JSON chain that has been parsed. */
export type GivenProof =
  | string
  | Chain
  | readonly {
      readonly execution: string | Execution;
      readonly witness?: number | null | undefined;
      readonly name?: string | undefined;
    }[]
  | { readonly model: object; readonly executions: readonly object[] };

/** What `check`, `verify` or `draw` works on. The argument `-` stands for `text`. */
export interface CommandInput {
  readonly operands: readonly string[];
  readonly text: Chunks;
  readonly options: NamedValues;
  /** Whether the text is read like a chain in quotes, which needs neither header nor model. */
  readonly isBare?: boolean;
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
  name: 'check' | 'verify' | 'draw',
  proof: GivenProof,
  settings: object,
): CommandInput {
  // The proof exists already, so a strategy is only meant for `generate`.
  const { strategy: _, ...options } = ownOptions(name, settings);
  if (typeof proof === 'string') return { operands: ['-'], text: [bytesOf(proof)], options };
  if (isStepList(proof)) return stepsInput(proof, options);
  if (Object(proof) !== proof || !('derivation' in proof))
    return { operands: ['-'], text: [bytesOf(jsonOf(proof))], options };
  const construction = CONSTRUCTIONS.get(proof);
  const model = ownOptions(name, { failures: 'crash', ...proof.model });
  if (construction && selectsSameChain(TABLES[name], options, [model, construction]))
    return {
      operands: [],
      text: [],
      options: { ...model, ...options, strategy: construction['strategy'] },
    };
  const links = length(proof.derivation);
  if (links <= MAX_WRITTEN_LINKS) {
    // The program that built a chain has chosen its rounds, unless it asks about another f.
    const keepsRounds = name === 'check' && !('f' in options);
    const text = bytesOfChain(proof, Number(options['first'] ?? 0));
    const rounds = keepsRounds && { rounds: proof.model.rounds };
    return { operands: ['-'], text, options: { ...rounds, ...options } };
  }
  const message = `the chain has ${abbreviated(links)} links, which are too many to write out`;
  const hint = 'pass a chain from generate(), without requirements or another model';
  throw new CommandError(diagnosticOf('chain.too-large', undefined, message, hint));
}

type StepList = Extract<GivenProof, readonly unknown[]>;

export function isStepList(value: unknown): value is StepList {
  return Array.isArray(value) && value.length > 0 && value.every((step) => step?.execution);
}

/** Writes steps as a chain. Without f, they get the smallest model that contains them. */
function stepsInput(steps: StepList, options: NamedValues): CommandInput {
  const first = Number(options['first'] ?? 0);
  const lines = steps.map(({ execution, witness, name }, i) => {
    const sign = witness === undefined || witness === null ? '~ ' : `~p${Number(witness) + first} `;
    const line = `${i > 0 ? sign : ''}${textOf(execution, first)}${name ? ` # ${name}` : ''}`;
    return line.replace(/[\r\n]/g, ' ');
  });
  return { operands: ['-'], text: [bytesOf(lines.join('\n'))], options, isBare: true };
}

function jsonOf(proof: unknown): string {
  if (Array.isArray(Object(proof).executions)) return jsonDocument(proof as object);
  throw usageError('expected a proof, as text, a Chain, a list of steps or a JSON chain');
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

function* bytesOfChain(chain: Chain, first: number): Generator<Uint8Array> {
  // The writer reuses its buffers.
  for (const chunk of chainText(chain, { format: 'chain', first }).chunks)
    yield typeof chunk === 'string' ? bytesOf(chunk) : new Uint8Array(chunk);
}
