import type { DrawnOutline } from '../../../draw/model/outline.js';
import { ProofLevel } from '../../../proof/levels/level.js';
import { levelAction, levelTitle } from '../../../proof/levels/level-words.js';
import type { Facts } from '../../../report/answer.js';
import { excerptFacts } from '../../../report/figure-content/facts.js';
import { lemmasOf } from '../../../report/figure-content/lemma-outline.js';
import { redefinesTextbookNames } from '../../../report/figure-content/step-titles.js';
import type { Chain } from '../../../similarity/chain/chain.js';
import { length } from '../../../similarity/chain/derivation.js';
import { exactNumber } from '../../../support/text/json.js';
import type { Context } from '../../framework/host/context.js';
import type { DrawRequest } from '../request.js';
import type { ChosenOutline, Composition } from '../stages.js';
import { namesIn } from '../style.js';
import { withLevels } from '../subjects/with-levels.js';

/** Composes the lemmas of a chain with their numbers of links. */
export async function composeOutline(
  context: Context,
  { subject, chain: written, annotations }: ChosenOutline,
  request: DrawRequest,
): Promise<Composition> {
  const chain = subject.kind === 'file' ? await withLevels(context, written) : written;
  const names = namesIn(subject, request);
  const lemmas = lemmasOf(chain.derivation, names);

  // A level's title may call its ends α^i, to which the author may have given another meaning.
  const wording = redefinesTextbookNames(annotations.definitions) ? levelAction : levelTitle;
  const titleOf = (level: ProofLevel): string => wording(level, names);
  const outline = lemmas.title ? lemmas : outlineOfLevels(new ProofLevel(chain), titleOf);

  const remark = annotations.isSketch ? ' (a sketch, whose gaps sameview has filled)' : '';
  return {
    drawable: { ...outline, title: outline.title + remark },
    facts: () => (subject.kind === 'file' ? excerptFacts(subject.excerpt, {}) : sizeFacts(chain)),
  };
}

/** Returns what a scenario records of a chain that may be too long to list. */
export function sizeFacts({ model, derivation }: Chain): Facts {
  return { model, links: exactNumber(length(derivation)) };
}

/** A chain that is written link by link has no titles, so its levels say what they change. */
function outlineOfLevels(level: ProofLevel, titleOf: (level: ProofLevel) => string): DrawnOutline {
  return {
    kind: 'outline',
    title: titleOf(level),
    length: level.links,
    parts: () =>
      Array.from({ length: level.size }, (_, i) => outlineOfLevels(level.part(i), titleOf)),
  };
}
