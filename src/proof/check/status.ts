import type { Accepted } from '../../kernel/chain/verdict.js';
import { nameOrNotation } from '../../model/notation/textbook-name.js';
import type { DecidedGap } from '../../similarity/connect/fill-gaps.js';
import { isIncomplete } from '../../support/input/code-kinds.js';
import { diagnosticOf, namingInstance } from '../../support/input/diagnostic.js';
import { faultyChain } from '../faults/faults.js';
import { claimOf } from '../requirements/requirements.js';
import type { ChainContents, CheckedChain, RejectedChain } from './checked-chain.js';
import { type ChainCheckOptions, run } from './options.js';
import type { ReadChain } from './read-and-check.js';

/** Finds out for each gap whether a chain connects its ends. */
export async function decideGapsOf(
  { check, first, connector }: ReadChain,
  options: ChainCheckOptions,
): Promise<readonly DecidedGap[]> {
  if (!check?.parts.gaps.gaps.length) return [];
  const { model, gaps } = check.parts.gaps;
  const { Connector } = await import('../../similarity/connect/connector.js');
  const { decideGaps } = await import('../../similarity/connect/fill-gaps.js');
  const names = { first: options.shownFirst ?? first };
  const shown = gaps.map((gap) => {
    if (names.first === first) return gap;
    const ends = [nameOrNotation(gap.from, names), nameOrNotation(gap.to, names)] as const;
    return { ...gap, ends, names: ends };
  });
  const work = decideGaps(connector ?? new Connector(model), shown, names.first);
  return run(options, 'filling gaps', work);
}

/** The status of a chain: see `CheckedChain`. A false gap is a fault like any other. */
export async function statusOf(
  read: ReadChain,
  gaps: readonly DecidedGap[],
  options: ChainCheckOptions,
  source: RejectedChain['source'],
): Promise<CheckedChain> {
  const { check, first, faults, verdict, statements } = read;
  const model = check?.parts.links.model;
  const contents: ChainContents = {
    first,
    requirements: check?.parts.requirements.required ?? options.requirements ?? {},
    steps: check?.parts.kept?.keeper.steps ?? [],
    gaps,
    definitions: check?.header.definitions,
    statements,
  };
  for (const { noChain, at, index } of gaps)
    if (noChain?.code === 'chain.not-connected')
      faults.add(
        { kind: 'demand', at, fault: { ...noChain, code: noChain.code, path: [] } },
        index,
      );
  if (!faults.isEmpty) {
    const faulty = faultyChain(read, model, first, options.all ?? false);
    const [fault] = faulty.faults;
    return model && fault.kind === 'unreadable' && isIncomplete(fault.diagnostic.code)
      ? { ...contents, status: 'undecided', model, diagnostic: fault.diagnostic }
      : { ...contents, status: 'rejected', model, faulty, source };
  }
  if (!verdict) return { ...contents, status: 'undecided', model: model!, diagnostic: UNREAD };
  if (gaps.length > 0) return sketchStatus(verdict, contents, options);
  const isBound = claimOf(verdict.model, verdict.start, verdict.end) === 'bound';
  return { ...contents, status: isBound ? 'proof' : 'unfinished', model: verdict.model, verdict };
}

const UNREAD = diagnosticOf('chain.too-large', undefined, 'only the start of the chain was read');

/** @param verdict the verdict if all gaps hold, none of which is known to be false */
async function sketchStatus(
  verdict: Accepted,
  contents: ChainContents,
  options: ChainCheckOptions,
): Promise<CheckedChain> {
  const known = { ...contents, model: verdict.model };
  const { at, noChain } = contents.gaps.find((it) => it.noChain) ?? {};
  if (noChain)
    return { ...known, status: 'undecided', diagnostic: namingInstance({ ...noChain, at }) };
  const { checkFilled, sketchOf } = await import('../../similarity/connect/fill-gaps.js');
  const sketch = sketchOf(verdict, contents.gaps, options.shownFirst ?? contents.first);
  const diagnostic =
    options.gaps === 'check'
      ? await run(options, 'checking gaps', checkFilled(sketch, options.share))
      : undefined;
  return diagnostic
    ? { ...known, status: 'undecided', diagnostic, sketch }
    : { ...known, status: 'sketch', sketch };
}
