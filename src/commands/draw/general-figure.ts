import { textbookNameIn } from '../../model/notation/parse.js';
import { formatName } from '../../model/notation/pattern.js';
import { isPlainConsensus } from '../../model/problem/question.js';
import type { GeneralFigure } from '../../report/figure-content/table/general-proof.js';
import { usageError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { exists } from '../framework/host/files.js';
import { redirectedProof } from '../proof/standard-input.js';
import type { DrawRequest } from './request.js';

const FAMILIES = ['α^i', 'α_j^i', 'β_j^i'] as const;

/** Returns the family that a text names, if it can be drawn for any n. */
export function generalFamily(text: string): GeneralFigure | undefined {
  const name = textbookNameIn(text);
  return name && FAMILIES.find((family) => family === formatName(name));
}

/**
 * Returns the figure for any n that the user asks for, or undefined if n is a number. Without -n
 * and -f, a family is drawn for any n, unless a file has its name.
 * @throws CommandError if something in the request needs a number
 */
export async function chooseGeneralFigure(
  context: Context,
  request: DrawRequest,
): Promise<GeneralFigure | undefined> {
  const { operands, input, isForAnyN } = request;
  const [operand] = operands;
  const family = operands.length === 1 ? generalFamily(operands.join()) : undefined;
  const hasSize = input.processes !== undefined || input.faulty !== undefined;
  if (!isForAnyN && (!family || hasSize || (await exists(context.files, operands.join())))) {
    return undefined;
  }

  if (operand === undefined ? await redirectedProof(context) : !family) {
    throw usageError(
      '-n any draws only the textbook’s proof, or one of alpha^i, alpha_j^i and beta_j^i',
      'a file or any other execution needs a number of processes, so give one or remove -n',
    );
  }
  const [option] = Object.entries(optionsWithNumbers(request)).find(([, isUsed]) => isUsed) ?? [];
  if (option !== undefined) {
    throw usageError(
      `${option} needs a number of processes`,
      'give one, such as -n 4; a figure for any n shows consensus with one crash in one round',
    );
  }
  return family ?? 'proof';
}

/** Says for each option that needs a number of processes whether the request uses it. */
function optionsWithNumbers(request: DrawRequest): Record<string, boolean> {
  const { input, selection, figure, style } = request;
  const { faulty = 1, rounds = 1, failures = 'crash', values = 2, strategy = 'textbook' } = input;
  return {
    [`-f ${faulty}`]: faulty !== 1,
    [`-r ${rounds}`]: rounds !== 1,
    'a failure model other than crash': failures !== 'crash',
    'a problem other than consensus': !isPlainConsensus(input.question.problem),
    [`--values ${values}`]: values !== 2,
    [`--strategy ${strategy}`]: strategy !== 'textbook',
    'a part of the chain (--at, --link or --strip)': selection !== undefined,
    [figure === 'animation' ? '--animate' : `--${figure}`]: figure !== undefined,
    '--blank': style.blank === true,
    '--blank-executions': style.blankExecutions !== undefined,
    '--blank-witnesses': style.blankWitnesses === true,
    '--highlight': request.highlight !== undefined,
    '--process-names': style.processNames !== undefined,
    '--format mermaid': request.format === 'mermaid',
  };
}
