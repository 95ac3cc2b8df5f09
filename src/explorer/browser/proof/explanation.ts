import { type Passage, stepClaim, stepReasons } from '../../views/step-words.js';
import { type Child, h, label } from '../dom.js';
import { explained } from '../views/glossary-panel.js';
import type { ShownLink } from './panel.js';

/** What a ≈ claims, or what changes in a link. */
export function claimOf(shown: ShownLink): Child {
  const { fault, words } = shown;
  return words?.text && !fault ? paragraph(...words.text[0]!) : elementOf(stepClaim(shown));
}

/** Why this step holds, or why it does not. */
export function reasonOf(shown: ShownLink): Child {
  const { fault, words } = shown;
  if (words?.text && !fault) return words.text[1] && paragraph(...words.text[1]);
  const [first, ...others] = stepReasons(shown).map(elementOf);
  return first && [first, others.map((it) => [' ', it])];
}

function elementOf({ kind, heading = '', text }: Passage): Child {
  if (kind === 'argument') return paragraph(heading, text);
  return kind === 'plain' ? label(text) : h('span', { class: kind }, label(text));
}

function paragraph(heading: string, words: string): Child {
  return [heading && h('b', {}, label(`${heading}. `)), explained(words)];
}
