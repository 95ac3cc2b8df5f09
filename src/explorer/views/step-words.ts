import { whyWitnessIn } from '../../similarity/link/deadline-witness.js';
import { changeSentences, propagationSentences } from '../../similarity/link/reason-sentences.js';
import { processName } from '../../support/text/names.js';
import { positionText } from '../position.js';
import type { PageRejection } from '../subject/subject.js';
import { brokenConclusion, conclusion } from './decisions.js';
import { claimText, noticingText, proofText } from './level-reasons.js';
import { hintSentence, reasonSentence, rejectionSentence } from './rejection-words.js';
import type { ShownStep } from './shown-step.js';
import { endText } from './spread.js';

/* What the web page and the terminal say about a step. */

/** One or more sentences. An `argument` may have terms of the glossary. */
export interface Passage {
  readonly kind: 'plain' | 'argument' | 'verdict' | 'fault' | 'excerpt' | 'hint' | 'filled';
  readonly heading?: string;
  readonly text: string;
}

export const NOTATION_NOTE =
  'In the notation, p1@2 crashes in round 2 and sends nothing, p1@2:p2 reaches only p2, and ' +
  'p1@2-p2 reaches all but p2.';

const GAP: Passage = {
  kind: 'filled',
  text: 'The file leaves this as a gap, which sameview filled.',
};

/** What a ≈ claims, or what changes in a link. */
export function stepClaim(shown: ShownStep): Passage {
  const { level, names, fault } = shown;
  if (level.isLink) return { kind: 'plain', text: linkSentence(shown) };
  if (fault) return { kind: 'plain', text: fault };
  return { kind: 'argument', heading: 'Claim', text: claimText(level, names) };
}

/** Why this step holds, or why it does not. */
export function stepReasons(shown: ShownStep): readonly Passage[] {
  const { level, names, fault, hint, reason, status } = shown;
  if (level.links === 0n || (fault && !level.isLink)) return [];
  if (fault)
    return [{ kind: 'plain', text: noticingText(reason, names) }, faulty(fault), ...hinting(hint)];
  const gap = status === 'gap' ? [GAP] : [];
  const why = (text: string): Passage => ({ kind: 'argument', heading: 'Why', text });
  if (!level.isLink) return [why(proofText(level, shown, names)), ...gap];
  const spread = propagationSentences(reason, names).join(' ');
  return [
    why(reason.informed.length > 0 ? spread : 'No process can notice this.'),
    conclusionOf(shown),
    ...gap,
  ];
}

/** The verdict on a rejected file, its reason and its hint, and then what the diagrams show. */
export function rejectionPassages(
  rejection: PageRejection,
  shown: ShownStep,
): readonly [Passage, ...Passage[]] {
  const { summary, message, reason = message, excerpt, hint } = rejection;
  return [
    { kind: 'verdict', text: rejectionSentence(rejection) },
    // Without a summary, only the message says which execution or instance is wrong.
    faulty(reasonSentence(summary === undefined ? message : reason)),
    ...(excerpt === undefined ? [] : [{ kind: 'excerpt', text: excerpt } as const]),
    ...hinting(hintSentence(hint)),
    lastStep(shown),
  ];
}

/** Describes the step at which a rejected chain ends, which is valid unless it is the fault. */
function lastStep(shown: ShownStep): Passage {
  const { level, fault, reason, names } = shown;
  const change = linkSentence(shown);
  if (fault) return { kind: 'plain', text: `${change} ${noticingText(reason, names)}`.trim() };
  const heading = level.links === 0n ? 'The last valid execution' : 'The last valid link';
  return { kind: 'argument', heading, text: level.links === 0n ? '' : change };
}

/** What changes in a link, and which process has the same view. */
export function linkSentence(shown: ShownStep): string {
  const { level, comparison, reason, witness, names, fault } = shown;
  if (level.links === 0n) return 'There is no link yet.';
  const change = changeSentences(reason, names).join(' ');
  return !fault && witness !== undefined && comparison.witnesses.includes(witness)
    ? `${change} ${processName(names, witness)} has the same view.`
    : change;
}

function conclusionOf(link: ShownStep): Passage {
  const { before, after, comparison, witness, decisions, names } = link;
  if (witness === undefined || comparison.witnesses.length === 0)
    return faulty(endText(comparison, names));
  const why = comparison.comparisons[witness]?.faulty
    ? 'is faulty'
    : 'can distinguish the executions';
  if (!comparison.witnesses.includes(witness))
    return faulty(`${processName(names, witness)} is not a witness, because it ${why}.`);
  if (decisions === undefined)
    return {
      kind: 'argument',
      text: whyWitnessIn(comparison, witness, names) ?? conclusion(witness, names),
    };
  const [first, second] = [before, after].map(({ index }) => `execution ${positionText(index)}`);
  const sides = [
    { name: first!, decisions: decisions.before },
    { name: second!, decisions: decisions.after },
  ] as const;
  return faulty(brokenConclusion(comparison, witness, sides, names));
}

function faulty(text: string): Passage {
  return { kind: 'fault', text };
}

function hinting(text: string | undefined): readonly Passage[] {
  return text === undefined ? [] : [{ kind: 'hint', text }];
}
