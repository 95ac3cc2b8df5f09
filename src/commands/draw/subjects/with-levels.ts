import { groupSteps } from '../../../proof/levels/group-steps.js';
import type { Chain } from '../../../similarity/chain/chain.js';
import { type Derivation, partsOf } from '../../../similarity/chain/derivation.js';
import type { Work } from '../../../support/work.js';
import type { Context } from '../../framework/host/context.js';
import { perform } from '../../framework/host/perform.js';

/** Groups the links and gaps of a file's chain into levels. */
export function withLevels(context: Context, chain: Chain): Promise<Chain> {
  return perform(context, { doing: 'finding the levels' }, groupLinks(chain));
}

function* groupLinks(chain: Chain): Work<Chain> {
  // The parts are built on demand, which takes most of the time.
  const parts = partsOf(chain.derivation);
  const built: Derivation[] = [];
  for (let i = 0; i < parts.length; i++) {
    const part = parts.at(i);
    if (part) {
      built.push(part);
    }
    yield i / parts.length;
  }
  return { ...chain, derivation: groupSteps(chain.start, built) };
}
