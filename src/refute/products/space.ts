import { adversaryOf } from '../adversary/adversaries.js';
import type { AdversaryRules } from '../adversary/rules.js';
import type { PackedDecision } from '../merging/packed-decision.js';
import type { StepTables } from '../merging/step-tables.js';
import { MemberSets } from './members.js';

/** What the properties need a search to remember. Anything else is dropped, so that more merges. */
export interface Memory {
  /** What a crashed process keeps of its decision. */
  remembered(decision: PackedDecision): PackedDecision;
  /** The tally after the network has lost a message. */
  lose(tally: number): number;
}

/** What all searches with the same tables share. */
export class SearchSpace {
  readonly sets: MemberSets;
  readonly adversary: AdversaryRules;
  readonly #sent = new Map<number, Set<number>>();

  constructor(
    readonly tables: StepTables,
    readonly memory: Memory,
  ) {
    this.sets = new MemberSets(tables.meter);
    this.adversary = adversaryOf(tables.model);
  }

  /** The messages that a process has been seen to send in a round. Only kept if it can forge. */
  sentBy(process: number, round: number): Set<number> {
    const key = round * this.tables.model.n + process;
    return this.#sent.get(key) ?? this.#sent.set(key, new Set()).get(key)!;
  }
}
