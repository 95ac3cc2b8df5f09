import type { Facts, Finding } from '../../report/answer.js';
import { errorPlace, type ReadLines } from '../../report/chain/error-place.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';

/**
 * The facts that a scenario records. They have `errors` in place of `diagnostics`, whose lines
 * change when a comment is added, and so `verdicts` in place of `files`.
 */
export function recordedFacts(
  declared: Facts,
  findings: readonly Finding[],
  linesOf: (source: string) => ReadLines,
): Promise<Facts> {
  const unmatched = findings
    .filter((it) => 'diagnostic' in it)
    .flatMap(({ source, diagnostic }) =>
      (diagnostic.asWritten ?? [diagnostic]).map((it) => ({ source, diagnostic: it })),
    );

  async function errorOf({ code, at }: Diagnostic): Promise<Facts> {
    const i = unmatched.findIndex(
      ({ diagnostic }) => diagnostic.code === code && diagnostic.at?.line === at?.line,
    );
    const [finding] = i < 0 ? [] : unmatched.splice(i, 1);
    if (!finding?.diagnostic.at) return { code, ...(at && { line: at.line }) };
    const read = linesOf(finding.source);
    return { code, ...(await errorPlace(code, finding.diagnostic.at, read)) };
  }

  async function recorded(facts: Facts): Promise<Facts> {
    const { diagnostics, files, ...others } = facts;
    if (Array.isArray(files)) return { ...others, verdicts: await inTurn(files, recorded) };
    if (Array.isArray(diagnostics))
      return { ...others, errors: await inTurn(diagnostics, errorOf) };
    return facts;
  }

  return recorded(declared);
}

async function inTurn<T>(items: readonly T[], map: (item: T) => Promise<Facts>): Promise<Facts[]> {
  const results: Facts[] = [];
  for (const item of items) results.push(await map(item));
  return results;
}
