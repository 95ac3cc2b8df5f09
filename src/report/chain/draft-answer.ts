import type { Answer, Finding, Screen } from '../answer.js';
import { renderAdvice, renderDiagnostic } from '../diagnostic.js';
import type { Style } from '../style.js';
import type { Warning } from '../warning.js';

/**
 * Fails the answer for a valid proof that proves less than is required, and calls it unfinished.
 * Its data stay the same. Without shortfalls, the answer is returned unchanged.
 * @param shortfalls these replace the answer's warnings with the same code
 */
export function draftAnswer<A extends Answer>(answer: A, shortfalls: readonly Warning[]): A {
  const [first] = shortfalls;
  if (first === undefined) {
    return answer;
  }

  const { text, warnings = [], findings: [valid] = [] } = answer;
  return {
    ...answer,
    outcome: 'fails',
    text: (screen: Screen) => {
      const lines = shortfalls.map((shortfall) => `${shortfallText(shortfall, screen.style)}\n`);
      return `${text?.({ ...screen, isDraft: true })}${lines.join('')}`;
    },
    findings: [failureOf(first, valid)],
    shortfalls,
    warnings: warnings.filter(({ code }) => !shortfalls.some((other) => other.code === code)),
  };
}

/** A report has no verdict line, so its failure says what is valid, and which links are missing. */
function failureOf({ source, ...diagnostic }: Warning, valid: Finding | undefined): Finding {
  const hasConclusion = diagnostic.code === 'claim.unproven' && valid && 'conclusion' in valid;
  const message = hasConclusion ? valid.conclusion : diagnostic.message;
  return {
    source,
    diagnostic: { ...diagnostic, message },
    ...(valid?.name && { name: valid.name }),
  };
}

/** The verdict already says which links are missing, so that shortfall only adds its hint. */
function shortfallText(shortfall: Warning, style: Style): string | undefined {
  return shortfall.code === 'claim.unproven'
    ? renderAdvice(shortfall, style)
    : renderDiagnostic(shortfall, shortfall.source, style);
}

/** Calls a rejected proof unfinished, for one whose only fault is that it proves too little. */
export function withUnfinishedVerdict<A extends Answer>(answer: A): A {
  return { ...answer, text: (screen: Screen) => answer.text?.({ ...screen, isDraft: true }) ?? '' };
}
