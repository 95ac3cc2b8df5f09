import type { Answer } from '../report/answer.js';
import type { Style } from '../report/style.js';
import { visible } from '../support/text/escape.js';
import { brokenText } from './answer.js';
import type { BrokenScenario, FoundScenario } from './replay.js';

/** The answer of `scenarios --list`. */
export function listAnswer(
  found: readonly FoundScenario[],
  broken: readonly BrokenScenario[],
): Answer {
  const width = Math.max(...found.map((it) => it.name.length));
  const row = ({ name, scenario }: FoundScenario): string =>
    `${visible(name).padEnd(width)}  ${visible(scenario.title)}\n`;
  return {
    outcome: broken.length === 0 ? 'holds' : 'invalid',
    text: ({ style }) =>
      broken.map((it) => brokenText(it, style)).join('') +
      found.map((it, i) => groupHeading(found, i, style) + row(it)).join(''),
    data: {
      scenarios: found.map(({ name, manifest, group, scenario: { title } }) => ({
        name,
        manifest,
        title,
        group: group?.name,
      })),
      broken,
    },
  };
}

/** The heading above scenario `i`, if it starts a group. A single scenario needs none. */
export function groupHeading(found: readonly FoundScenario[], i: number, style: Style): string {
  const { group } = found[i]!;
  if (found.length === 1 || group === undefined || group === found[i - 1]?.group) return '';
  return `${i === 0 ? '' : '\n'}${style.strong(group.heading)} (${group.name})\n`;
}
