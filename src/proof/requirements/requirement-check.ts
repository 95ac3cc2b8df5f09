import type { Accepted } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { hasSameMessages, isSame } from '../../model/notation/same-execution.js';
import type { Step } from '../../similarity/chain/chain.js';
import { faultyVote } from './faulty-vote.js';
import type { ChainRequirements, RequirementFault } from './requirements.js';

/**
 * Checks the requirements on a chain's end, and on its steps as the author wrote them, which
 * excludes the links that fill gaps. `LinkCheck` checks the `claim`.
 */
export class RequirementCheck {
  /** The number of valid links between distinct executions. */
  #distinctLinks = 0;
  /** The number of valid links that only repeat an execution. */
  #repeatingLinks = 0;

  constructor(
    readonly model: Model,
    readonly required: ChainRequirements,
  ) {}

  /** Whether the next steps must go through `checkStep`, and so cannot be left to other threads. */
  get needsEveryStep(): boolean {
    const { executions, links = 0 } = this.required;
    return executions !== undefined || this.#distinctLinks < links;
  }

  /** @param before the execution from which a valid link or a gap leads here, if there is one */
  checkStep(
    { execution: found, witness }: Step,
    index: number,
    before: Execution | undefined,
    needsNoWitness: boolean,
  ): RequirementFault | undefined {
    const { from, witnesses, executions, links } = this.required;
    if (index === 0 && from && !this.#isSame(found, from))
      return { code: 'claim.start', path: [], wanted: from, found };
    const wanted = index > 0 && executions?.[index];
    if (wanted && !this.#isSame(found, wanted))
      return { code: 'claim.execution', path: [], index, wanted, found };
    if (witnesses && index > 0 && witness === undefined && !needsNoWitness)
      return { code: 'claim.witness', path: [], link: index };
    if (links !== undefined && before) {
      if (this.#isSame(before, found)) this.#repeatingLinks++;
      else this.#distinctLinks++;
    }
    return undefined;
  }

  /** @param found the last execution, unless it is unreadable */
  checkEnd(found: Execution | undefined, index: number): RequirementFault | undefined {
    const { to, lastMessages, links, mostLinks } = this.required;
    if (to && found && !this.#isSame(found, to))
      return { code: 'claim.end', path: [], wanted: to, found };
    if (lastMessages && found && !hasSameMessages(found, lastMessages, this.model.rounds))
      return { code: 'claim.execution', path: [], index, wanted: undefined, found };
    // An invalid link has its own error, and does not make the chain shorter.
    const writtenLinks = index - this.#repeatingLinks;
    if (links !== undefined && writtenLinks < links)
      return { code: 'claim.links', path: [], found: writtenLinks };
    return mostLinks !== undefined && index > mostLinks
      ? { code: 'claim.links', path: [], found: index }
      : undefined;
  }

  /** Checks that what a valid chain proves also answers the question. */
  checkVerdict({ start, end }: Accepted, first: number): RequirementFault | undefined {
    return this.required.isByzantine ? faultyVote(this.model, start, end, first) : undefined;
  }

  #isSame(one: Execution, other: Execution): boolean {
    return isSame(one, other, this.model.rounds);
  }
}
