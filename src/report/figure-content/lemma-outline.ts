import type { DrawnOutline } from '../../draw/model/outline.js';
import { children, type Derivation, length, titleIn } from '../../similarity/chain/derivation.js';
import { DEFAULT_NAMES, type Names } from '../../support/text/names.js';

/** A derivation as the outline of its lemmas. */
export function lemmasOf(derivation: Derivation, names: Names = DEFAULT_NAMES): DrawnOutline {
  return {
    kind: 'outline',
    title: titleIn(derivation, names),
    length: length(derivation),
    parts: () => children(derivation).map((part) => lemmasOf(part, names)),
  };
}
