import type { Model } from '../../kernel/model/model.js';
import { briefExecution } from '../../model/notation/notation.js';
import { linkHeadline } from '../../proof/faults/explain-rejection.js';
import type { ProofError } from '../../proof/lemmas/errors/explain.js';
import { hasMoreWitnesses, noWitnessSentences } from '../../similarity/link/deadline-witness.js';
import { comparisonText, describePropagation } from '../../similarity/link/explain-difference.js';
import { type Diagnostic, namingInstance } from '../../support/input/diagnostic.js';
import { capitalize } from '../../support/text/capitalize.js';
import type { RejectedStep } from './rejected-step.js';

/*
 * A diagnostic's message is one line that needs no context. An editor shows the error next to its
 * source line, and has room for sentences.
 */

/** Maximum number of processes for which an error says why they are not witnesses. */
const MAX_CANDIDATES = 6;

/** Words an error of which only the message is known. */
export function errorSentences({ message }: Pick<Diagnostic, 'message'>): readonly string[] {
  return [asSentence(message)];
}

/** Says that a step is invalid, and why. */
export function stepErrorSentences(
  { rejected: { fault, before, execution } }: RejectedStep,
  diagnostic: Diagnostic,
  { model, first }: { readonly model: Model; readonly first: number },
): readonly string[] {
  if (!before || !execution || !('standings' in fault)) {
    return errorSentences(diagnostic);
  }

  const { standings } = fault;
  const executions = [before, execution] as const;
  const headline = errorSentences(
    namingInstance({ ...diagnostic, message: linkHeadline(fault, first) }),
  );
  const candidates = standings
    .filter(({ process }) => !('witness' in fault) || process === fault.witness)
    .slice(0, MAX_CANDIDATES);

  if (hasMoreWitnesses(model)) {
    return [...headline, ...noWitnessSentences(model, executions, candidates, { first })];
  }
  switch (fault.code) {
    case 'link.view-differs': {
      const cause = describePropagation(fault.witness, standings, { first }, executions);
      return [...headline, asSentence(cause)];
    }
    case 'link.no-witness':
      return [
        ...headline,
        ...candidates.map((it) => `p${it.process + first} ${comparisonText(it, first)}.`),
      ];
    default:
      return headline;
  }
}

/** Says in which call a proof with lemmas fails, why, and in which execution. */
export function proofErrorSentences({ diagnostic, details }: ProofError): readonly string[] {
  if (details === undefined) {
    return errorSentences(diagnostic);
  }

  const { cause, instance, trail, first } = details;
  const call = trail[instance.calls.length - 1]?.text ?? 'the theorem';
  const { reached, next, required } = instance;
  const here = briefExecution(reached, first);
  const instead = required ? ` instead of ${briefExecution(required, first)}` : '';
  const position = next
    ? `This step leads from ${here} to ${briefExecution(next, first)}.`
    : `The proof has reached ${here}${instead}.`;
  return [asSentence(`in ${call}, ${cause}`), position];
}

/** The name of a process, a variable or an execution keeps its case. */
function asSentence(clause: string): string {
  return clause.replace(/^(?:a|[a-z]{2,}) /, capitalize).replace(/(?<![.?])$/, '.');
}
