import type { Model } from '../../../kernel/index.js';
import { noCrashLeft, processesNeeded } from '../../../proof/levels/move-words.js';
import type { Plan, PlanStep } from '../../../proof/plan/plan.js';
import type { PlanSegment } from '../../../proof/plan/segments.js';
import { count, plural } from '../../../support/text/count.js';
import { list } from '../../../support/text/list.js';
import { type Names, processName, valueName } from '../../../support/text/names.js';
import type { PlannedRow, PlannedStep } from './planned-row.js';
import type { PlannedProof } from './proof-table.js';

/* What the figure of a plan may add if the proof is the textbook's, which holds for every f. */

const INDUCTION =
  'By induction, a chain silences any process in the last k rounds if k crashes are still ' +
  'unused. Each earlier round costs one more crash, and restoring a receiver frees it for the ' +
  'next.';

/** The theorem, the idea of its proof, and why it goes no further. */
export function textbookWords(
  model: Model,
  names: Names,
): Pick<PlannedProof, 'title' | 'claim' | 'lead' | 'caption'> {
  const { n, f, rounds } = model;
  const [zero, one] = [0, 1].map((it) => valueName(names, it));
  const needed = rounds === f ? `f+1=${f + 1} rounds` : `more than ${count(rounds, 'round')}`;
  const crashes = count(f, 'crash', 'crashes');
  const plan =
    `Suppose that ${count(rounds, 'round')} ${plural(rounds, 'is', 'are')} enough. ` +
    'A process decides from its view: its input and the messages that ' +
    'it receives. A link (∼) names a witness, which never crashes and has the same view on both ' +
    'sides, so by agreement both executions decide the same value. A ≈ is a chain of several ' +
    `links. We change every input from ${zero} to ${one}, and first silence whoever would report ` +
    'a change.';
  return {
    title: `Why consensus with ${crashes} needs ${needed}`,
    claim: `Consensus among n=${n} processes with up to f=${crashes} needs ${needed}.`,
    lead: [plan],
    caption: limitText(model),
  };
}

/**
 * Explains why the argument goes no further. With three or more rounds, the link with all crashes
 * has already given the reasons.
 */
function limitText(model: Model): string {
  const reason = 'Each further round lets one more receiver tell the others, so it must crash too.';
  return [...(model.rounds < 3 ? [processesNeeded(model), reason] : []), noCrashLeft(model)].join(
    ' ',
  );
}

/** Says who crashes in a step, and states the induction at the second one. */
export function withTextbookRemarks(
  row: PlannedRow,
  { number, segment, signs }: PlanStep,
  names: Names,
): PlannedRow {
  if (segment.kind !== 'silence')
    return { ...row, cost: `${row.cost} inside ≈`, explanation: undefined };
  const sender = processName(names, segment.process);
  const crashing = [sender, 'the receiver', `${number - 2} more to silence it`].slice(0, number);
  const counted = { ...row, cost: `${row.cost}: ${list(crashing)}` };
  if (number !== 2) return number === 1 ? counted : { ...counted, explanation: undefined };
  const receiver = processName(names, signs[0]!.segments[0]!.process);
  const explanation =
    `Step 1 also works for ${receiver}, and backwards. While ${receiver} is silent, ` +
    `${sender} can crash a round earlier unnoticed.`;
  return { ...counted, explanation, remark: INDUCTION };
}

/** Follows the first ≈ of the last silencing inwards, where each receiver adds its crash. */
export function allCrashesRow(
  { whole, steps }: Plan,
  names: Names,
  cellsOf: (link: PlanSegment) => readonly PlannedStep[],
): PlannedRow {
  const { model } = whole.chain;
  const silencings = [steps.at(-2)!.segment];
  while (silencings.length < model.rounds) silencings.push(silencings.at(-1)!.parts()[1]!);
  const link = silencings.at(-1)!.parts()[1]!;
  const crashed = silencings.map((it) => processName(names, it.process));
  const receiver = processName(names, link.receivers[0]!);
  const sentences = [
    `${crashed[0]} has crashed.`,
    ...crashed
      .slice(1)
      .map((it, i) => `To lose ${crashed[i]}→${it} in round ${i + 1}, we first silence ${it}.`),
    `For that, this link loses ${crashed.at(-1)}→${receiver}, which only ${receiver} notices.`,
    processesNeeded(model),
  ];
  const place = `“silence ${crashed[1]}” in step ${model.rounds}`;
  return {
    role: 'aside',
    label: `Inside ${place}: ${crashed.length} crashes at once`,
    askedLabel: `A link inside step ${model.rounds}`,
    explanation: sentences.join(' '),
    senders: silencings.map(({ process, round }) => ({ from: process, round })),
    steps: cellsOf(link),
  };
}
