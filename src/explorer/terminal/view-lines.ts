import {
  learnedPhrases,
  SIDES,
  sendersPhrase,
  viewVerdict,
} from '../../report/chain/view-words.js';
import { viewRounds } from '../../similarity/link/view-rows.js';
import { processName } from '../../support/text/names.js';
import { roundSpanName, spansOf } from '../../support/text/spans.js';
import type { ShownStep } from '../views/shown-step.js';
import { prose, type ScreenLine } from './lines.js';

/** One process's two views as a diff. What only one execution has is marked with ≠. */
export function viewLines(
  { comparison, names }: ShownStep,
  process: number,
  width: number,
): readonly ScreenLine[] {
  const { model, comparisons } = comparison;
  const first = names.first ?? 0;
  const rounds = viewRounds(comparison, process, model.rounds);
  const end = rounds.find((it) => it.dead === 'both')?.from;
  const rows = rounds.slice(0, end).map((row) => {
    const learned = row.learned();
    const sides = SIDES.map((side) => [
      sendersPhrase(row, side, first),
      ...[learned.both, learned[side]].flatMap((it) => learnedPhrases(it, { first })),
    ]);
    return { round: row.from, sides };
  });
  const spans = spansOf(
    rows,
    ({ round }) => round,
    ({ sides }) => JSON.stringify(sides),
  );

  const labelWidth = Math.max(10, ...spans.map((span) => roundSpanName(span).length + 1));
  const diff = (when: string, sides: readonly (readonly string[])[]): readonly ScreenLine[] => {
    const common = sides[0]!.filter((it) => sides[1]!.includes(it));
    const lead = (mark: string): string => `${when.padEnd(labelWidth)}${mark.padEnd(10)}`;
    return [
      ...prose(common.join('; '), width, undefined, lead('  both')),
      ...SIDES.flatMap((side, i) => {
        const own = sides[i]!.filter((it) => !common.includes(it));
        return prose(own.join('; '), width, 'warning', lead(`≠ ${side}`));
      }),
    ];
  };
  const title = `${processName(names, process)}’s view: ${viewVerdict(comparisons[process]!)}`;
  return [
    ...prose(title, width, 'strong'),
    ...diff(
      'start',
      SIDES.map((side) => [`input ${comparison[side].execution.inputs[process]}`]),
    ),
    ...spans.flatMap((span) => diff(roundSpanName(span), span.item.sides)),
  ];
}
