import { expect } from 'vitest';
import type { SourceStatus } from '../../src/explorer/editing/check-source.js';
import type { PageSubject } from '../../src/explorer/subject/subject.js';
import { describeNextStep } from '../../src/proof/next/describe.js';
import { sameview } from '../app/cli/sameview.js';

/** A page has no command line, so it leaves out what a hint says about options. */
const OPTION = / --?[a-z]/;

/** The clauses of the hints that `check` has printed, except for those that name an option. */
export function hintsIn(output: string): readonly string[] {
  const hints = [...output.matchAll(/^ *hint: (.*)$/gm)].map(([, hint = '']) => hint);
  return hints.flatMap((hint) => hint.split(/[;.] /)).filter((clause) => !OPTION.test(clause));
}

export function expectHints(shown: string, clauses: readonly string[]): void {
  for (const clause of clauses) {
    expect(shown).toContain(clause);
  }
}

/** The hints on the page that `explore` writes for a text. */
export async function hintsOnPage(stdin: string): Promise<string> {
  const { stdout } = await sameview('explore -', { stdin });
  const [, json = ''] = /id="subject"[^>]*>(.*?)<\/script>/s.exec(stdout) ?? [];
  const subject: PageSubject = JSON.parse(json);
  if (subject.kind !== 'given') {
    return subject.kind === 'error' ? (subject.diagnostic.hint ?? '') : '';
  }

  const { verdict } = subject;
  return verdict.kind === 'rejected' ? (verdict.hint ?? '') : (verdict.advice ?? []).join('\n');
}

/** The hints in the page's editor, before and after "Find a fix". */
export async function hintsInEditor(status: SourceStatus): Promise<string> {
  const { hints = [], fault, findFix, findCompletion, plan } = status;
  const next = await plan?.({ withLine: false });
  const goals = next ? describeNextStep(next) : [];
  const found = await (findFix ?? findCompletion)?.();
  return [...hints, fault?.hint, found?.hint, ...goals].join('\n');
}
