import { ThrownByAlgorithm } from '../../../algorithm/describe.js';
import { adversaryOf } from '../../adversary/adversaries.js';
import type { AdversaryRules } from '../../adversary/rules.js';
import { COST } from '../../runtime/work-meter.js';
import { OWN_MESSAGES, type Repertoire } from '../forgeries/repertoire.js';
import { SignatureSets } from '../forgeries/signed-tables.js';
import type { PackedDecision } from '../tables/packed-decision.js';
import type { StepTables } from '../tables/step-tables.js';
import { MemberSets } from './members.js';

/**
 * What the properties need the exhaustive search to remember about the past. Everything else is
 * dropped, so that more configurations become equal and merge.
 */
export interface PropertyMemory {
  /** What a crashed process keeps of its decision. */
  decisionAfterCrash(decision: PackedDecision): PackedDecision;
  /** A product's tally (see `Product` in `layer.ts`) after the network has lost a message. */
  tallyAfterLoss(tally: number): number;
}

/**
 * What all exhaustive searches with the same step tables share: the numbered sets of members
 * (`members.ts`), the adversary's rules, and the messages that a Byzantine process can copy.
 */
export class SearchSpace {
  readonly sets: MemberSets;
  readonly adversary: AdversaryRules;
  /** Present if the model has signatures. */
  readonly signatures: SignatureSets | undefined;
  readonly #sent = new Map<number, Set<number>>();

  constructor(
    readonly tables: StepTables,
    readonly memory: PropertyMemory,
    readonly repertoire: Repertoire = OWN_MESSAGES,
  ) {
    this.sets = new MemberSets(tables.meter);
    this.adversary = adversaryOf(tables.model);
    this.signatures = this.adversary.forging?.isSigned ? new SignatureSets(tables) : undefined;
  }

  /** Whether the executions in which a step throws this are left out of the search. */
  skips(error: unknown): boolean {
    if (!this.repertoire.skipsExceptions || !(error instanceof ThrownByAlgorithm)) return false;
    this.tables.meter.spend(COST.exception);
    return true;
  }

  /** Adds the messages that a search with other tables has seen in a round. */
  copySent(other: SearchSpace, round: number): void {
    for (let p = 0; p < this.tables.model.n; p++)
      for (const message of other.sentBy(p, round))
        this.sentBy(p, round).add(this.tables.numberOfMessage(other.tables.copyOfMessage(message)));
  }

  /**
   * The messages that a process has been seen to send in a round. They are only recorded with
   * Byzantine failures.
   */
  sentBy(process: number, round: number): Set<number> {
    const key = round * this.tables.model.n + process;
    return this.#sent.get(key) ?? this.#sent.set(key, new Set()).get(key)!;
  }
}
