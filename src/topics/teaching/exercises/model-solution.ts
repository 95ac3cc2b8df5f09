import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { allPropose } from '../../../model/failures/omissions.js';
import { isSame } from '../../../model/notation/same-execution.js';
import { type ChainRequirements, claimOf } from '../../../proof/requirements/requirements.js';
import type { Chain } from '../../../similarity/chain/chain.js';
import { length } from '../../../similarity/chain/derivation.js';
import { excerpt } from '../../../similarity/chain/excerpt.js';
import { Connector } from '../../../similarity/connect/connector.js';
import { constructedChain } from '../../../similarity/generate/construction.js';
import type { ExerciseSteps } from '../exercise.js';
import { renameSteps } from './chain-steps.js';

/** A key prints a solution only if it fits on one page. Its form has longer ones too. */
export const MAX_PRINTED_LINKS = 40;

const MAX_LINKS = 10_000n;

/** A chain that meets these requirements. Undefined if it takes a search, or is far too long. */
export function modelSolution(
  model: Model,
  requirements: ChainRequirements,
): ExerciseSteps | undefined {
  const chain = chainFor(model, requirements);
  if (chain === undefined) {
    return undefined;
  }
  const links = length(chain.derivation);
  if (links > MAX_LINKS || links < (requirements.links ?? 0)) {
    return undefined;
  }
  return renameSteps(excerpt(chain, 0n, links).steps);
}

function chainFor(model: Model, { claim, from, to }: ChainRequirements): Chain | undefined {
  if (from === undefined && to === undefined) {
    return constructedChain(model);
  }

  // With only one end given, the other one may be either end of the textbook's chain.
  const unanimous = [0, 1].map((value) => allPropose(model.n, value));
  const candidates = (from ? [from] : unanimous)
    .flatMap((start) => (to ? [to] : unanimous).map((end) => ({ start, end })))
    .filter(({ start, end }) => (from && to) || !isSame(start, end, model.rounds))
    .filter(({ start, end }) => claim !== 'bound' || provesBound(model, start, end));

  const connector = new Connector(model);
  const connections = candidates.map(({ start, end }) => connector.construct(start, end));
  return connections.find((connection) => connection.kind === 'connected')?.chain;
}

/** A proof may run in either direction. */
function provesBound(model: Model, start: Execution, end: Execution): boolean {
  return [claimOf(model, start, end), claimOf(model, end, start)].includes('bound');
}
