import { visible } from '../../../../support/text/escape.js';
import { list } from '../../../../support/text/list.js';
import type { Judgement } from '../../analyses/plan/refutation.js';
import type { Replayed } from '../../analyses/replay.js';

/**
 * Says which class or export was tested, which others were not, and what has no effect. Empty if
 * the algorithm is bundled.
 */
export function testedWords(judgement: Judgement): readonly string[] {
  const { tested } = judgement;
  if (tested === undefined) return [];
  const { file, kind, name, others } = tested;
  const part = name === 'default' ? 'the default export' : `${kind} ${name}`;
  const lines = [`Tested: ${name === undefined ? file : `${part} in ${file}`}`];
  if (others.length > 0)
    lines.push(
      `Not tested: ${list(others)} in the same file. To choose, write ${file}#${others[0]}`,
    );
  return [...lines.map((it) => `${visible(it)}.`), ...codeWarnings(judgement)];
}

/** Says what has no effect in the user's code. A failure also names its possible pitfalls. */
export function codeWarnings(result: Judgement | Replayed): readonly string[] {
  const { ignored = [], pitfalls = [] } = result.tested ?? {};
  const hasFailed =
    result.kind === 'replayed' ? result.violations.length > 0 : result.kind === 'refuted';
  return [...ignored, ...(hasFailed ? pitfalls : [])].map(({ reason, hint }) =>
    visible(`Warning: ${reason}. To fix this, ${hint}.`),
  );
}
