import { proofStatus } from '../../../report/chain/status.js';
import { length } from '../../../similarity/chain/derivation.js';
import { type GeneratorOptions, generatedChain } from '../../chain/generated-chain.js';
import { usageError } from '../../framework/command-error.js';
import type { Context } from '../../framework/host/context.js';
import { extentUpTo, indexIn, noteAmbiguousPlaces } from '../places.js';
import { asksForStructure, type DrawRequest } from '../request.js';
import type { ComputedSubject, FaultySubject, OpenProof } from './subject.js';

/* The chains whose executions are computed on demand, so that they may have any length. */

/** Generates the chain for a model. @throws CommandError if there is none */
export async function generateChain(
  context: Context,
  options: GeneratorOptions,
  request: DrawRequest,
): Promise<ComputedSubject> {
  const chain = await generatedChain(context, options);

  const { problem, failures = 'crash' } = chain.model;
  const { strategy = 'textbook' } = options;
  const isTextbook = strategy === 'textbook' && !problem && failures === 'crash';
  return selectFrom(context, request, {
    chain,
    first: request.input.first,
    isGenerated: true,
    annotations: { isTextbook },
  });
}

/** Checks a proof with lemmas, and returns the chain that it describes. @throws CommandError */
export async function readLemmas(
  context: Context,
  proof: OpenProof,
  request: DrawRequest,
): Promise<ComputedSubject | FaultySubject> {
  const { describedChain } = await import('../../chain/described-chain.js');
  const described = await describedChain(context, proof, proof.options);
  if (!('chain' in described)) {
    return { kind: 'faulty', file: proof.file, ...described };
  }

  const { chain, first } = described;
  return selectFrom(context, request, {
    chain,
    first,
    isGenerated: false,
    annotations: {},
    status: proofStatus(described),
  });
}

/**
 * Makes a chain a subject, by finding the selected executions in it.
 * @throws CommandError if the selection names an execution that the chain does not have
 */
export async function selectFrom(
  context: Context,
  request: DrawRequest,
  source: Omit<ComputedSubject, 'kind' | 'model' | 'range'>,
): Promise<ComputedSubject> {
  const { chain, first } = source;
  const { model } = chain;
  const { selection } = request;

  const from = selection ? indexIn(chain, selection.from, first) : 0n;
  const to = selection ? indexIn(chain, selection.to, first) : length(chain.derivation);
  if (from > to) {
    throw usageError('--strip ends before it starts');
  }

  if (!asksForStructure(request.figure)) {
    await noteAmbiguousPlaces(context, request, extentUpTo(to, model));
  }
  return { kind: 'computed', model, range: { from, to }, ...source };
}
