import { type Passage, rejectionPassages, stepClaim, stepReasons } from '../../views/step-words.js';
import { type Child, h, label } from '../dom.js';
import { explained } from '../views/glossary-panel.js';
import type { ShownLink } from './panel.js';

/** What a ≈ claims, what changes in a link, or that the file is rejected. */
export function claimOf(shown: ShownLink): Child {
  const { fault, words, stop } = shown;
  if (stop?.rejection) return elementOf(rejectionPassages(stop.rejection, shown)[0]);
  return words?.text && !fault ? paragraph(...words.text[0]!) : elementOf(stepClaim(shown));
}

/** Why this step holds, or why it does not. */
export function reasonOf(shown: ShownLink): Child {
  const { fault, words, stop } = shown;
  if (stop?.rejection) return lines(rejectionPassages(stop.rejection, shown).slice(1));
  if (fault) return lines(stepReasons(shown));
  if (words?.text) return words.text[1] && paragraph(...words.text[1]);
  return spaced(stepReasons(shown).map(elementOf));
}

/** Starts a new line for each passage. */
function lines(passages: readonly Passage[]): Child {
  return spaced(passages.map((passage) => h('span', { class: 'passage' }, elementOf(passage))));
}

function spaced([first, ...others]: readonly Child[]): Child {
  return first && [first, others.map((it) => [' ', it])];
}

function elementOf({ kind, heading = '', text }: Passage): Child {
  if (kind === 'argument') return paragraph(heading, text);
  if (kind === 'excerpt') return h('code', { class: kind }, text);
  if (kind === 'verdict') return h('strong', { class: 'fault' }, text);
  return kind === 'plain' ? label(text) : h('span', { class: kind }, label(text));
}

function paragraph(heading: string, words: string): Child {
  return [heading && h('b', {}, label(`${heading}. `)), explained(words)];
}
