import type { Model } from '../../kernel/model/model.js';
import type { Explanation } from '../../model/notation/explain-execution.js';
import { describeModel } from '../../model/variant.js';
import { count } from '../../support/text/count.js';
import { whyNoProof } from '../generate/provable.js';
import { hasMoreWitnesses } from '../link/deadline-witness.js';
import type { Connection } from './connector.js';
import type { Separation } from './critical-round.js';

/** What a sentence calls two executions, and the number that it gives to the first process. */
export interface EndNames {
  readonly ends: readonly [from: string, to: string];
  readonly first: number;
}

export interface NoChain extends Explanation {
  readonly code: 'chain.not-connected' | 'chain.too-large';
}

/** Why there is no chain to show: none exists, or that cannot be decided. */
export function explainNoChain(
  connection: Exclude<Connection, { readonly kind: 'connected' }>,
  model: Model,
  names: EndNames,
): NoChain {
  const question = `chain connects ${names.ends.join(' to ')} for ${describeModel(model)}`;
  if (connection.kind === 'separate') {
    const { reason } = connection;
    return {
      code: 'chain.not-connected',
      message: [`no ${question}`, ...(reason ? whySeparate(reason, model, names) : [])].join('. '),
      hint:
        whyNoProof(model) ??
        (model.n > model.f + 2 ? 'allow more failures or fewer rounds' : 'use fewer rounds'),
    };
  }
  const [cause, hint] = hasMoreWitnesses(model)
    ? [
        'the links that uniform agreement and deadlines add are not searched',
        'write out those links',
      ]
    : ['there are too many executions to search', 'use fewer processes or rounds'];
  const message = `cannot decide whether a ${question}, because ${cause}`;
  return { code: 'chain.too-large', message, hint };
}

/** Two sentences without full stops: where the crashes run out, and what the survivors know. */
export function whySeparate(
  reason: Separation,
  { f, rounds }: Model,
  names: EndNames,
): readonly string[] {
  const { side, round, crashes } = reason;
  const [own, other] = [names.ends[side], names.ends[1 - side]];
  const used = crashes.length < f ? `${crashes.length} of the ${f} crashes` : 'the last crash';
  const shortage =
    rounds > f
      ? 'There are more rounds than crashes, ' +
        `and no crash hides anything in round ${round + 1} of ${own}`
      : `In ${own}, the adversary has used up ${used} by round ${crashes.at(-1)!.round}, ` +
        `so it cannot crash a process in ${remaining(round, rounds)}`;
  return [shortage, `All survivors then know ${knownFact(reason, names.first)} in ${other}`];
}

function remaining(round: number, rounds: number): string {
  return round + 1 === rounds
    ? `round ${rounds}`
    : `each of the last ${count(rounds - round, 'round')}`;
}

function knownFact({ fact, process, round, reachesAllInOther }: Separation, first: number): string {
  const name = `p${process + first}`;
  if (fact === 'view')
    return `${name}'s ${round === 0 ? 'input' : `view after round ${round}`}, which is different`;
  if (reachesAllInOther)
    return `that ${name}'s round-${round} message did not reach every survivor, which is false`;
  return fact === 'crashed'
    ? `that ${name} crashed by round ${round}, which is false`
    : `that ${name} survived round ${round}, which is false`;
}
