import { CommandError, usageError } from '../../framework/command-error.js';
import type { Context } from '../../framework/host/context.js';
import { exists } from '../../framework/host/files.js';
import { cleanCrashError } from '../../options/specs/model.js';
import { isChain } from '../../proof/chain-argument.js';
import { findProof } from '../../proof/find-proof.js';
import type { ByzantineInput } from '../byzantine.js';
import {
  asksForStructure,
  type DrawRequest,
  type ExecutionRequest,
  type ProofRequest,
} from '../request.js';
import { readChainFile } from './chain-file.js';
import { generateChain, readLemmas } from './computed-chain.js';
import { readGeneral } from './general-subject.js';
import type { DrawSubject } from './subject.js';
import { processesForNames, readTextbookNames } from './textbook-names.js';
import { areExecutions, hasForgery, readExecutions } from './written-executions.js';

/**
 * Reads what the operands stand for: executions, textbook names, or a proof in any form. Input
 * with Byzantine failures is only recognised here, and `composeByzantine` reads it.
 * @throws CommandError if there is nothing to draw, or the input cannot be read
 */
export async function readSubject(
  context: Context,
  request: DrawRequest,
): Promise<DrawSubject | ByzantineInput> {
  const general = await readGeneral(context, request);
  if (general) {
    return general;
  }
  if (request.figure === 'detour') {
    const { readDetour } = await import('./detour-chain.js');
    return readDetour(context, request);
  }

  const { operands } = request;
  const [operand] = operands;
  const isFile = operand !== undefined && (await exists(context.files, operand));
  const isQuotedChain = operand !== undefined && !isFile && isChain(operand);

  if (!isQuotedChain && areExecutions(operands, { isFile })) {
    return hasBenignFailures(request)
      ? readExecutions(context, request)
      : { kind: 'byzantine', form: 'executions' };
  }

  if (!mayHaveProof(request)) {
    throw cleanCrashError('--failures clean-crash requires an execution');
  }

  const processes = isQuotedChain ? undefined : processesForNames(request, { isFile });
  if (processes !== undefined) {
    return readTextbookNames(context, request, processes);
  }
  if (operands.length > 1) {
    context.assertApplicable('writtenChain');
    const { readDefinedNames } = await import('./defined-names.js');
    return readDefinedNames(context, request);
  }
  return readProof(context, request);
}

/** Byzantine failures are the default for executions with a forged message. */
function hasBenignFailures(request: DrawRequest): request is ExecutionRequest {
  const { failures } = request.input;
  return failures === undefined ? !request.operands.some(hasForgery) : failures !== 'lying';
}

function mayHaveProof(request: DrawRequest): request is ProofRequest {
  return request.input.failures !== 'clean-crash';
}

/** Reads a proof from a file, standard input or the command line, or else generates one. */
async function readProof(
  context: Context,
  request: ProofRequest,
): Promise<DrawSubject | ByzantineInput> {
  const proof = await findProof(context, 'draw', request.operands[0], request.input);
  switch (proof.kind) {
    case 'other':
      throw new CommandError(proof.diagnostic, proof.file.name);
    case 'none':
      throw nothingToDraw(request);
    case 'windows':
      return { kind: 'byzantine', form: 'proof', file: proof.file };
    case 'generated':
      return generateChain(context, proof.options, request);
  }

  context.assertApplicable('writtenChain');
  if (asksForStructure(request.figure)) {
    const { readStructure } = await import('./annotated-chain.js');
    return readStructure(context, proof, request);
  }
  return proof.kind === 'lemmas'
    ? readLemmas(context, proof, request)
    : readChainFile(context, proof, request);
}

function nothingToDraw({ input }: DrawRequest): CommandError {
  if (input.processes !== undefined) {
    return usageError('-n requires -f', 'add the maximum number of faulty processes, such as -f 1');
  }
  return usageError(
    'nothing to draw',
    'pass an execution such as "0000 p0@1-p3", a chain file, or -n and -f',
  );
}
