import type { Model } from '../../kernel/model/model.js';
import type { ProblemQuestion } from '../../model/problem/question.js';
import type { SizeRange } from '../../model/size-range.js';
import { groupBy } from '../../support/collections/groups.js';
import { capitalize } from '../../support/text/capitalize.js';
import { abbreviated, count } from '../../support/text/count.js';
import { type Answer, combineAnswers, type Screen } from '../answer.js';
import { verdictHead, withOrigin, withSizeNamed } from './check-answer.js';
import { askedModel, byzantineCorollary, impossibility } from './conclusion.js';

/** The fields of `check`'s JSON that say what a file shows for one size. */
interface SizeReport {
  readonly verdict: string;
  readonly file: string;
  readonly claim?: string;
  readonly model?: Model;
  readonly links?: number | string;
}

/**
 * Combines the answers for one file and each n of a range. If all have the same result, the text is
 * one verdict, which claims only those sizes.
 * @param why whether the text gives every verdict, each with its argument
 */
export function sizesAnswer(
  answers: readonly Answer[],
  sizes: SizeRange,
  { question, why }: { readonly question: ProblemQuestion; readonly why?: true | undefined },
): Answer {
  const named = answers.map((answer, i) => withSizeNamed(answer, sizes.from + i));
  const [head, ...others] = named as [Answer, ...Answer[]];
  const combined = withWarningsMerged(combineAnswers([head, ...others]));
  const reports = answers.map((it) => it.data as SizeReport);
  const [first] = reports as [SizeReport];
  // A proof with windows has no links, and its verdict covers any number of rounds.
  const isAlike = reports.every(
    (it) => it.verdict === first.verdict && it.claim === first.claim && it.links !== undefined,
  );
  // A text that cannot be read has the same error for every size.
  const errors = new Set(answers.map((it) => JSON.stringify(it.findings)));
  if (first.verdict === 'invalid' && errors.size === 1)
    return { ...combined, text: answers[0]!.text! };
  if (combined.outcome !== 'holds' || !isAlike || why || others.length === 0) return combined;
  const each = `each n from ${sizes.from} to ${sizes.to}`;
  const text = (screen: Screen): string => {
    if (first.claim !== 'bound')
      return `${head.text?.(screen)}The verdict is the same for ${each}.\n`;
    const [fewest, most] = [first, reports.at(-1)!].map((it) => abbreviated(BigInt(it.links!)));
    const proven = { model: first.model!, question };
    const lines = [
      withOrigin(`a proof for ${each}, with ${fewest} to ${most} links`, first.file),
      capitalize(impossibility(askedModel(proven), sizes)),
      ...byzantineCorollary(proven),
    ];
    return `${verdictHead(screen.style.good('accepted'), first.file, screen)}${lines.join('\n')}\n`;
  };
  return { ...combined, text };
}

/** A warning for the smallest size stands for those with the same code for the larger ones. */
function withWarningsMerged(answer: Answer): Answer {
  if (answer.warnings === undefined) return answer;
  const kinds = [...groupBy(answer.warnings, (it) => it.code).values()];
  const warnings = kinds.map(([first, ...others]) => {
    const more = others.length > 0 ? `, nor for ${count(others.length, 'larger size')}` : '';
    return { ...first!, message: first!.message + more };
  });
  return { ...answer, warnings };
}
