import type { Diagnostic } from '../../input/diagnostic.js';
import type { TextSource } from '../../input/input.js';
import type { Model } from '../../kernel/model/model.js';
import type { ChainJudgement } from '../chain/check/chain-judge.js';
import type { ChainDemands } from '../chain/check/demands.js';
import { parseChain } from '../chain/format/read.js';
import type { ChainSink, ReadResult } from '../chain/format/result.js';
import type { Sketch } from '../sketch/fill-gaps.js';
import { checkChain } from './check-chain.js';
import type { CheckedChain } from './checked-chain.js';

/* The library's functions for chain files. */

/**
 * Reads a chain in text, JSON or NDJSON as a stream, in constant memory. If the model is known, a
 * text may omit its header.
 */
export function readChain(chunks: TextSource, sink: ChainSink, known?: Model): Promise<ReadResult> {
  return parseChain(chunks, sink, known);
}

/**
 * Checks a chain while reading it. The kernel checks the links, and this function checks the other
 * requirements. It stops at the first fault, unless `all` is set: then it continues as if a new
 * chain started there. A gap is a fault; see `judgeSketch`.
 */
export async function judgeChain(
  chunks: TextSource,
  demands: ChainDemands,
  all = false,
): Promise<ChainJudgement> {
  return judgementOf(await checkChain(chunks, { demands, all, gaps: 'reject' })) as ChainJudgement;
}

/** `undecided` means that no step is known to be false, but a gap is beyond the limits. */
export type SketchJudgement =
  | ChainJudgement
  | Sketch
  | { readonly kind: 'undecided'; readonly diagnostic: Diagnostic };

/** Like `judgeChain`, but fills each gap with links, which the kernel checks. */
export async function judgeSketch(
  chunks: TextSource,
  demands: ChainDemands,
  all = false,
): Promise<SketchJudgement> {
  return judgementOf(await checkChain(chunks, { demands, all, gaps: 'check' }));
}

function judgementOf(checked: CheckedChain): SketchJudgement {
  const { first } = checked;
  switch (checked.status) {
    case 'rejected':
      return checked.faulty;
    case 'sketch':
      return checked.sketch;
    case 'undecided':
      return { kind: 'undecided', diagnostic: checked.diagnostic };
    default:
      return { kind: 'accepted', verdict: checked.verdict, ...(first !== 0 && { first }) };
  }
}
