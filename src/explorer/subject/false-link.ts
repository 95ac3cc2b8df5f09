import type { Execution } from '../../kernel/model/execution.js';
import { formatExecution } from '../../model/notation/notation.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import type { GivenChain, PageRejection } from './subject.js';

interface FalseLink extends Pick<PageRejection, 'summary' | 'headline'> {
  readonly executions: readonly [Execution, Execution];
  readonly witness: number | undefined;
  readonly reason: string;
}

/** The subject for an error that is not in a link. It has the execution that the proof reached. */
export function reachedSubject(
  origin: Pick<GivenChain, 'file' | 'model' | 'names'>,
  diagnostic: Diagnostic,
  reached: Execution,
): GivenChain & { readonly verdict: { readonly kind: 'rejected' } } {
  const place = `${origin.file}:${diagnostic.at!.line}:${diagnostic.at!.column}`;
  return {
    ...origin,
    kind: 'given',
    from: 0,
    total: 1,
    executions: [formatExecution(reached)],
    witnesses: [null],
    verdict: { ...diagnostic, kind: 'rejected', place, link: undefined, reason: undefined },
  };
}

/** The subject for a proof that gives no chain, which has only the link that is false. */
export function falseLinkSubject(
  origin: Pick<GivenChain, 'file' | 'model' | 'names'>,
  diagnostic: Diagnostic,
  { executions, witness, ...words }: FalseLink,
): GivenChain {
  const subject = reachedSubject(origin, diagnostic, executions[0]);
  return {
    ...subject,
    total: 2,
    executions: executions.map((it) => formatExecution(it)),
    witnesses: [null, witness ?? null],
    verdict: { ...subject.verdict, link: 1, ...words },
  };
}
