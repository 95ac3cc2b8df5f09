import { whyWitnessIn } from '../../../similarity/link/deadline-witness.js';
import {
  changeSentences,
  propagationSentences,
} from '../../../similarity/link/reason-sentences.js';
import { processName } from '../../../support/text/names.js';
import { positionText } from '../../position.js';
import { brokenConclusion, conclusion } from '../../views/decisions.js';
import { claimText, noticingText, proofText } from '../../views/level-reasons.js';
import { endText } from '../../views/spread.js';
import { type Child, h, label } from '../dom.js';
import { explained } from '../views/glossary-panel.js';
import type { ShownLink } from './panel.js';

const GAP = 'The file leaves this as a gap, which sameview filled.';

/** What a ≈ claims, or what changes in a link. */
export function claimOf(shown: ShownLink): Child {
  const { level, names, fault, words } = shown;
  if (words?.text && !fault) return paragraph(...words.text[0]!);
  if (level.isLink) return label(linkSentence(shown));
  if (fault) return fault;
  return paragraph('Claim', claimText(level, names));
}

/** Why this step holds, or why it does not. */
export function reasonOf(shown: ShownLink): Child {
  const { level, names, fault, words, status } = shown;
  if (fault)
    return level.isLink ? [noticingText(shown.reason, names), ' ', faultText(fault)] : undefined;
  if (words?.text) return words.text[1] && paragraph(...words.text[1]);
  if (level.links === 0n) return undefined;
  const gap = status === 'gap' ? h('span', { class: 'filled' }, ` ${GAP}`) : undefined;
  const why = shown.reason.informed.length > 0 ? propagation(shown) : 'No process can notice this.';
  if (level.isLink) return [paragraph('Why', why), ' ', conclusionOf(shown), gap];
  return [paragraph('Why', proofText(level, shown, names)), gap];
}

/** What changes in a link, and which process has the same view. */
export function linkSentence(shown: ShownLink): string {
  const { level, comparison, reason, witness, names, fault } = shown;
  if (level.links === 0n) return 'There is no link yet.';
  const change = changeSentences(reason, names).join(' ');
  return !fault && witness !== undefined && comparison.witnesses.includes(witness)
    ? `${change} ${processName(names, witness)} has the same view.`
    : change;
}

function paragraph(heading: string, words: string): Child {
  return [heading && h('b', {}, label(`${heading}. `)), explained(words)];
}

function propagation({ reason, names }: ShownLink): string {
  return propagationSentences(reason, names).join(' ');
}

function conclusionOf(link: ShownLink): Child {
  const { before, after, comparison, witness, decisions, names } = link;
  if (witness === undefined || comparison.witnesses.length === 0)
    return faultText(endText(comparison, names));
  const why = comparison.comparisons[witness]?.faulty
    ? 'is faulty'
    : 'can distinguish the executions';
  if (!comparison.witnesses.includes(witness))
    return faultText(`${processName(names, witness)} is not a witness, because it ${why}.`);
  if (decisions === undefined)
    return explained(whyWitnessIn(comparison, witness, names) ?? conclusion(witness, names));
  const [first, second] = [before, after].map(({ index }) => `execution ${positionText(index)}`);
  const sides = [
    { name: first!, decisions: decisions.before },
    { name: second!, decisions: decisions.after },
  ] as const;
  return faultText(brokenConclusion(comparison, witness, sides, names));
}

function faultText(words: string): HTMLElement {
  return h('span', { class: 'fault' }, label(words));
}
