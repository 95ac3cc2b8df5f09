import { textbookNameIn } from '../../../model/notation/parse.js';
import { formatName } from '../../../model/notation/pattern.js';
import type { GeneralFigure } from '../../../report/figure-content/table/general-proof.js';
import { type CommandError, usageError } from '../../framework/command-error.js';
import { SUBJECTS } from '../../framework/declare/subjects.js';
import type { Context } from '../../framework/host/context.js';
import { exists } from '../../framework/host/files.js';
import { redirectedProof } from '../../proof/standard-input.js';
import type { DrawRequest } from '../request.js';
import type { GeneralSubject } from './subject.js';

const FAMILIES = ['α^i', 'α_j^i', 'β_j^i'] as const;

/**
 * Returns the subject without numbers that the user asks for, or undefined if n is a number.
 * Without -n and -f, a family is drawn for any n, unless a file has its name.
 * @throws CommandError if something in the request needs a number
 */
export async function readGeneral(
  context: Context,
  request: DrawRequest,
): Promise<GeneralSubject | undefined> {
  const { operands, input, anySize } = request;
  const family = operands.length === 1 ? generalFamily(operands.join()) : undefined;
  const hasSize = input.processes !== undefined || input.faulty !== undefined;
  if (!anySize && (!family || hasSize || (await exists(context.files, operands.join())))) {
    return undefined;
  }

  const size = anySize ?? 'anyN';
  const hasOwnInput = operands.length > 0 || (await redirectedProof(context));
  if (hasOwnInput && (size === 'anyF' || !family)) {
    throw ownInputError(request);
  }

  context.assertApplicable(size);
  // These two can also be asked for without their options, as in α^i|p1 and -o proof.mmd.
  const [reason, hint] = SUBJECTS[size];
  if (request.highlight !== undefined) {
    throw usageError(`a view ${reason}`, hint);
  }
  if (request.format === 'mermaid') {
    throw usageError(`--format mermaid ${reason}`, hint);
  }
  return { kind: 'general', size, family };
}

/** Returns the family that a text names, if it can be drawn for any n. */
export function generalFamily(text: string): GeneralFigure | undefined {
  const name = textbookNameIn(text);
  return name && FAMILIES.find((family) => family === formatName(name));
}

/** Points to the general link, if the operands are several names of which one has variables. */
export function generalLinkHint(operands: readonly string[]): string | undefined {
  const isPair = operands.length > 1 && operands.every((text) => textbookNameIn(text));
  return isPair && operands.some(generalFamily)
    ? 'a pair needs a number of processes, and one for each variable; for the general link that ' +
        'loses a message, use "sameview draw -n any --format beamer --frames 5"'
    : undefined;
}

function ownInputError({ anySize, operands }: DrawRequest): CommandError {
  if (anySize === 'anyF') {
    return usageError(
      '-f any draws only the textbook’s induction',
      'a file or an execution needs numbers for n and f, so give them or remove -f any',
    );
  }
  return usageError(
    '-n any draws only the textbook’s proof, or one of alpha^i, alpha_j^i and beta_j^i',
    generalLinkHint(operands) ??
      'a file or any other execution needs a number of processes, so give one or remove -n',
  );
}
