import type { DrawnOutline } from '../../draw/model/outline.js';
import { ProofLevel } from '../../proof/levels/level.js';
import { levelTitle } from '../../proof/levels/level-words.js';
import { lemmasOf } from '../../report/figure-content/lemma-outline.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { length } from '../../similarity/chain/derivation.js';
import { exactNumber } from '../../support/text/json.js';
import type { Names } from '../../support/text/names.js';
import { fewerExecutionsOption } from '../framework/output/drawable.js';
import type { Drawn } from './draw-excerpt.js';
import { type DrawOptions, drawnNames } from './options.js';

/** A chain as the outline of its lemmas. Unless the user asked for that, a note explains it. */
export function drawOutline(
  chain: Chain,
  options: DrawOptions,
  { isSketch, reason = '' }: { readonly isSketch?: boolean; readonly reason?: string } = {},
): Drawn {
  const { model, derivation } = chain;
  const names = drawnNames(model, options);
  const lemmas = lemmasOf(derivation, names);
  const part = fewerExecutionsOption(model);
  const advice = part ? `add an option such as ${part}` : 'use "sameview explore"';
  const note =
    `note: this long chain is drawn as an outline${reason}; ` + `to see executions, ${advice}\n`;
  const outline = lemmas.title ? lemmas : levelsOf(new ProofLevel(chain), names);
  const status = isSketch ? ' (a sketch, whose gaps sameview has filled)' : '';
  return {
    picture: { ...outline, title: outline.title + status },
    facts: () => ({ model, links: exactNumber(length(derivation)) }),
    note: options.outline ? '' : note,
  };
}

/** A chain that is written link by link has no titles, so its levels say what they change. */
function levelsOf(level: ProofLevel, names: Names): DrawnOutline {
  return {
    kind: 'outline',
    title: levelTitle(level, names),
    length: level.links,
    parts: () => Array.from({ length: level.size }, (_, i) => levelsOf(level.part(i), names)),
  };
}
