import type { Captured } from '../../commands/framework/capture.js';
import { EXIT } from '../../commands/framework/host.js';

/** The verdicts whose JSON value is not what a reader would call them. */
const VERDICT_WORDS: Readonly<Record<string, string>> = {
  'not-found': 'not refuted',
  domino: 'domino effect',
  incomplete: 'not finished',
};

/** A command's verdict in a word or two, from its data. Undefined if it only writes a document. */
export function verdictOf(
  result: Pick<Captured, 'exit' | 'data' | 'findings'>,
): string | undefined {
  if (result.exit === EXIT.invalid) return 'error';
  if (result.data?.['verdict'] === 'accepted' && missingFrom(result)) return 'valid so far';
  const [finding, ...others] = result.findings;
  // A finding also says whether a proof needs assumptions.
  if (finding && others.length === 0 && 'verdict' in finding) return finding.verdict;
  const { verdict, similar } = result.data ?? {};
  if (typeof similar === 'boolean') return similar ? 'similar' : 'not similar';
  if (typeof verdict === 'string') return VERDICT_WORDS[verdict] ?? verdict.replaceAll('-', ' ');
  return result.exit === EXIT.incomplete ? VERDICT_WORDS['incomplete'] : undefined;
}

/** What a valid chain lacks before it proves a bound. Undefined for any other result. */
export function missingFrom({ data = {} }: Pick<Captured, 'data'>): string | undefined {
  const { verdict, claim, model, start, end } = data;
  if (verdict === 'sketch') return 'For a proof, replace each gap with its links.';
  if (verdict !== 'accepted' || claim !== 'similar') return undefined;
  const { n, problem } = Object(model);
  if (problem !== undefined)
    return 'For a proof, validity must force different decisions at the two ends.';
  const [zeros, ones] = ['0'.repeat(n), '1'.repeat(n)];
  if (start !== zeros && start !== ones) return `A proof must lead from ${zeros} to ${ones}.`;
  return `For a proof, continue from ${end} to ${start === zeros ? ones : zeros}.`;
}
