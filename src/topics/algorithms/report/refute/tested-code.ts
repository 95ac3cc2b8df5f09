import { visible } from '../../../../support/text/escape.js';
import { list } from '../../../../support/text/list.js';
import type { Judgement } from '../../analyses/plan/refutation.js';

/** Says which class or export was tested, and which others were not. Empty if it is bundled. */
export function testedWords({ tested }: Pick<Judgement, 'tested'>): readonly string[] {
  if (tested === undefined) return [];
  const { file, kind, name, others } = tested;
  const part = name === 'default' ? 'the default export' : `${kind} ${name}`;
  const lines = [`Tested: ${name === undefined ? file : `${part} in ${file}`}`];
  if (others.length > 0)
    lines.push(
      `Not tested: ${list(others)} in the same file. To choose, write ${file}#${others[0]}`,
    );
  return lines.map((it) => `${visible(it)}.`);
}
