import type { Accepted } from '../../kernel/chain/verdict.js';
import { nameOrNotation } from '../../model/notation/textbook-name.js';
import type { DecidedGap, Gap } from '../../similarity/connect/fill-gaps.js';
import { isIncomplete } from '../../support/input/code-kinds.js';
import { diagnosticOf, namingInstance } from '../../support/input/diagnostic.js';
import { faultyChain } from '../faults/faults.js';
import { provesBound } from '../requirements/backwards-proof.js';
import type { ChainContents, CheckedChain, CheckedSource } from './checked-chain.js';
import { type ChainCheckOptions, readsPastLacks, run } from './options.js';
import type { ReadChain } from './read-and-check.js';

/* The code for gaps is imported on demand, because most chains have none. */

/** Finds out for each gap whether some chain connects its ends. */
export async function decideGapsOf(
  { model, gaps, first, connector }: ReadChain,
  options: ChainCheckOptions,
): Promise<readonly DecidedGap[]> {
  if (!model || gaps.length === 0) {
    return [];
  }
  const { Connector } = await import('../../similarity/connect/connector.js');
  const { decideGaps } = await import('../../similarity/connect/fill-gaps.js');

  const { shownFirst = first } = options;
  const shownGaps = shownFirst === first ? gaps : gaps.map((gap) => renumbered(gap, shownFirst));
  const work = decideGaps(connector ?? new Connector(model), shownGaps, shownFirst);
  return run(options, 'filling gaps', work);
}

/** Renames the ends of a gap, because the author's names count processes from another number. */
function renumbered(gap: Gap, first: number): Gap {
  const ends = [nameOrNotation(gap.from, { first }), nameOrNotation(gap.to, { first })] as const;
  return { ...gap, ends, names: ends };
}

/** Adds each false gap to the faults, at its place in the chain. */
export function addFalseGaps(faults: ReadChain['faults'], gaps: readonly DecidedGap[]): void {
  for (const { noChain, at, index } of gaps) {
    if (noChain?.code === 'chain.not-connected') {
      const fault = { ...noChain, code: noChain.code, path: [] };
      faults.addFalseGap({ kind: 'demand', at, fault }, index);
    }
  }
}

/**
 * Gives a chain its status, which only says what the kernel has found. Whether that is enough is up
 * to `judge`: a `proof` may have too few rounds, and `--claim similar` accepts an `unfinished` one.
 */
export async function statusOf(
  chain: ReadChain,
  gaps: readonly DecidedGap[],
  options: ChainCheckOptions,
  source: CheckedSource | undefined,
): Promise<CheckedChain> {
  const { model, faults, first, requirements, steps, definitions, statements } = chain;
  const contents: ChainContents = { first, requirements, steps, gaps, definitions, statements };

  if (!model || !faults.isEmpty) {
    const [fault] = faults.faults(false).faults;
    // A text that only exceeds a limit may still be right.
    if (model && fault.kind === 'unreadable' && isIncomplete(fault.diagnostic.code)) {
      return { ...contents, status: 'undecided', model, diagnostic: fault.diagnostic };
    }

    const faulty = faultyChain(chain, model, first, options.all ?? false);
    const lacks = readsPastLacks(options) && !faults.hasError ? faults.lacks : undefined;
    return { ...contents, status: 'rejected', model, faulty, lacks, source };
  }

  const kernelVerdict = chain.verdict;
  if (!kernelVerdict) {
    return { ...contents, status: 'undecided', model, diagnostic: PARTLY_READ };
  }
  if (gaps.length > 0) {
    return sketchStatus(kernelVerdict, contents, options);
  }
  const status = provesBound(kernelVerdict) ? 'proof' : 'unfinished';
  return { ...contents, status, model: kernelVerdict.model, kernelVerdict, source };
}

const PARTLY_READ = diagnosticOf(
  'chain.too-large',
  undefined,
  'only the start of the chain was read',
);

/**
 * Gives the status of a chain with gaps, none of which is known to be false.
 * @param kernelVerdict what the chain proves if all its gaps hold
 */
async function sketchStatus(
  kernelVerdict: Accepted,
  contents: ChainContents,
  options: ChainCheckOptions,
): Promise<CheckedChain> {
  const { model } = kernelVerdict;
  const undecided = { ...contents, status: 'undecided', model, kernelVerdict } as const;
  for (const { noChain, at } of contents.gaps) {
    if (noChain) {
      return { ...undecided, diagnostic: namingInstance({ ...noChain, at }) };
    }
  }

  const { checkFilled, sketchOf } = await import('../../similarity/connect/fill-gaps.js');
  const sketch = sketchOf(kernelVerdict, contents.gaps, options.shownFirst ?? contents.first);

  // The links that fill the gaps come from a generator, so only the kernel can confirm them.
  if (options.gaps === 'check' || options.gaps === 'accept') {
    const tooLong = await run(options, 'checking gaps', checkFilled(sketch, options.share));
    if (tooLong) {
      return { ...undecided, diagnostic: tooLong, sketch };
    }
  }
  return { ...contents, status: 'sketch', model, kernelVerdict, sketch };
}
