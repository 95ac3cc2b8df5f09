import { CommandError, usageError } from '../../framework/command-error.js';
import type { Context } from '../../framework/host/context.js';
import { exists } from '../../framework/host/files.js';
import { cleanCrashError } from '../../options/specs/model.js';
import { isChain } from '../../proof/chain-argument.js';
import { findProof } from '../../proof/find-proof.js';
import { asksForStructure, type DrawRequest, type ProofInput } from '../request.js';
import { readChainFile } from './chain-file.js';
import { generateChain, readLemmas } from './computed-chain.js';
import type { ByzantineSubject, DrawSubject } from './subject.js';
import { processesForNames, readTextbookNames } from './textbook-names.js';
import { areExecutions, hasForgery, readExecutions } from './written-executions.js';

/**
 * Reads what the operands stand for: executions, textbook names, or a proof in any form.
 * @throws CommandError if there is nothing to draw, or the input cannot be read
 */
export async function readSubject(
  context: Context,
  request: DrawRequest,
): Promise<DrawSubject | ByzantineSubject> {
  const { operands } = request;
  const { failures } = request.input;
  const [operand] = operands;
  const isFile = operand !== undefined && (await exists(context.files, operand));
  const isQuotedChain = operand !== undefined && !isFile && isChain(operand);

  if (!isQuotedChain && areExecutions(operands, { isFile })) {
    // A forged message makes Byzantine failures the default.
    if (failures === 'lying' || (failures === undefined && operands.some(hasForgery))) {
      return { kind: 'byzantine', isProof: false };
    }
    return readExecutions(context, { ...request.input, failures }, request);
  }

  if (failures === 'clean-crash') {
    throw cleanCrashError('--failures clean-crash requires an execution');
  }
  const input: ProofInput = { ...request.input, failures };

  const processes = isQuotedChain ? undefined : processesForNames(request, { isFile });
  if (processes !== undefined) {
    return readTextbookNames(context, { ...input, processes }, request);
  }
  if (operands.length > 1) {
    const { readDefinedNames } = await import('./defined-names.js');
    return readDefinedNames(context, input, request);
  }
  return readProof(context, input, request);
}

/** Reads a proof from a file, standard input or the command line, or else generates one. */
async function readProof(
  context: Context,
  input: ProofInput,
  request: DrawRequest,
): Promise<DrawSubject | ByzantineSubject> {
  const proof = await findProof(context, 'draw', request.operands[0], input);
  switch (proof.kind) {
    case 'other':
      throw new CommandError(proof.diagnostic, proof.file.name);
    case 'none':
      throw nothingToDraw(input);
    case 'windows':
      return { kind: 'byzantine', isProof: true, file: proof.file };
    case 'generated':
      return generateChain(context, proof.options, request);
  }

  if (asksForStructure(request.figure)) {
    const { readStructure } = await import('./annotated-chain.js');
    return readStructure(context, proof, request);
  }
  return proof.kind === 'lemmas'
    ? readLemmas(context, proof, request)
    : readChainFile(context, proof, request);
}

function nothingToDraw({ processes }: ProofInput): CommandError {
  if (processes !== undefined) {
    return usageError('-n requires -f', 'add the maximum number of faulty processes, such as -f 1');
  }
  return usageError(
    'nothing to draw',
    'pass an execution such as "0000 p0@1-p3", a chain file, or -n and -f',
  );
}
