import type { Accepted } from '../../kernel/chain/verdict.js';
import type { Model } from '../../kernel/model/model.js';
import { openWithoutConflict } from '../../support/input/conflict.js';
import { toInvalid } from '../../support/input/diagnostic.js';
import type { TextSource } from '../../support/input/input.js';
import { runToEnd } from '../../support/work.js';
import { explainFault } from '../faults/explain-fault.js';
import { type FaultyChain, faultyChain } from '../faults/faults.js';
import { lookAhead } from '../read/look-ahead.js';
import { readSteps } from '../read/read.js';
import type { ChainHeader, ReadResult } from '../read/step.js';
import type { ChainRequirements } from '../requirements/requirements.js';
import { type ChainSink, SinkAdapter } from './chain-sink.js';
import { checkChain } from './check-chain.js';
import { StepCheck } from './step-check.js';

/* The library's functions for chain files. */

/**
 * Reads a chain in text, JSON or NDJSON as a stream, in constant memory. If the model is known, a
 * text may omit its header. For definitions and statements, the sink gets the chain that they give.
 */
export async function readChain(
  chunks: TextSource,
  sink: ChainSink,
  known?: Model,
): Promise<ReadResult> {
  const supplied = { ...known, defaultProblem: sink.defaultProblem };
  const { input, hasStatements } = await lookAhead(await openWithoutConflict(chunks), supplied);
  const start = (header: ChainHeader): SinkAdapter => new SinkAdapter(sink, header);
  if (!hasStatements) {
    const { consumer, end } = await readSteps(input, { supplied, start });
    return consumer?.finish(end) ?? end;
  }
  const { readStatements } = await import('../statements/read-statements.js');
  const { header, text } = await readStatements(input, supplied);
  const consumer = start(header);
  if (text.kind === 'invalid') return text;
  const { checkStatements } = await import('./check-statements.js');
  const { passChain } = await import('../statements/stated-chain.js');
  const trial = (): StepCheck => new StepCheck(header, { gaps: 'decide' });
  const { chain, findings } = runToEnd(checkStatements(text, input.reading, trial(), trial));
  if (chain) return consumer.finish(runToEnd(passChain(chain, consumer)));
  const { model, first } = header.definitions;
  const [fault] = faultyChain(findings, model, first, false).faults;
  return toInvalid(explainFault(fault, model, {}, 'all', first));
}

/** The result of checking a chain. */
export type ChainJudgement =
  { readonly kind: 'accepted'; readonly verdict: Accepted; readonly first?: number } | FaultyChain;

/**
 * Checks a chain while reading it. The kernel checks the links, and this function checks the other
 * requirements. It stops at the first fault, unless `all` is set: then it continues as if a new
 * chain started there. A gap is a fault.
 */
export async function judgeChain(
  chunks: TextSource,
  requirements: ChainRequirements,
  all = false,
): Promise<ChainJudgement> {
  const checked = await checkChain(chunks, { requirements, all, gaps: 'reject' });
  if (checked.status === 'rejected') return checked.faulty;
  if (checked.status === 'sketch') throw new Error('a gap was not reported as a fault');
  if (checked.status !== 'undecided') {
    const { kernelVerdict: verdict, first } = checked;
    return { kind: 'accepted', verdict, ...(first !== 0 && { first }) };
  }

  // Statements that are too large to check prove nothing.
  const { model, diagnostic } = checked;
  const faults = [{ kind: 'unreadable', diagnostic }] as const;
  return { kind: 'faulty', model, faults, more: 0, links: 0, right: 0 };
}
