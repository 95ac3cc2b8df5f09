import type { DrawnOutline } from '../../../draw/model/outline.js';
import { ProofLevel } from '../../../proof/levels/level.js';
import { levelTitle } from '../../../proof/levels/level-words.js';
import type { Facts } from '../../../report/answer.js';
import { lemmasOf } from '../../../report/figure-content/lemma-outline.js';
import type { Chain } from '../../../similarity/chain/chain.js';
import { length } from '../../../similarity/chain/derivation.js';
import { exactNumber } from '../../../support/text/json.js';
import type { Names } from '../../../support/text/names.js';
import type { Drawn } from '../figure.js';
import type { DrawRequest } from '../request.js';
import { namesIn } from '../style.js';
import type { ComputedSubject } from '../subjects/subject.js';

/** Draws the lemmas of a chain with their numbers of links. */
export function drawOutline(subject: ComputedSubject, request: DrawRequest): Drawn {
  const { chain, annotations } = subject;
  const names = namesIn(subject, request);
  const lemmas = lemmasOf(chain.derivation, names);
  const outline = lemmas.title ? lemmas : outlineOfLevels(new ProofLevel(chain), names);

  const remark = annotations.isSketch ? ' (a sketch, whose gaps sameview has filled)' : '';
  return { picture: { ...outline, title: outline.title + remark }, facts: () => sizeFacts(chain) };
}

/** Returns what a scenario records of a chain that may be too long to list. */
export function sizeFacts({ model, derivation }: Chain): Facts {
  return { model, links: exactNumber(length(derivation)) };
}

/** A chain that is written link by link has no titles, so its levels say what they change. */
function outlineOfLevels(level: ProofLevel, names: Names): DrawnOutline {
  return {
    kind: 'outline',
    title: levelTitle(level, names),
    length: level.links,
    parts: () =>
      Array.from({ length: level.size }, (_, i) => outlineOfLevels(level.part(i), names)),
  };
}
