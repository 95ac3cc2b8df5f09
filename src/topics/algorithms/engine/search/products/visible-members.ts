import { Interner } from '../../../../../support/collections/interner.js';
import { withoutRound } from '../tables/packed-decision.js';
import { inputOf, isFaulty, localOf, type Member } from './members.js';
import type { CheckContext } from './property-checker.js';

/** What the properties can see of a process, apart from its decision and whether it is faulty. */
export interface Visibility {
  /** If so, they see everything. */
  readonly states: boolean;
  readonly decisionRounds: boolean;
  /** The processes whose inputs they see. Undefined for all. */
  readonly inputs: ReadonlySet<number> | undefined;
}

/** A member that stands for all those that the properties cannot distinguish from it. */
export interface VisibleMember {
  readonly member: Member;
  /** Equal for the members of one process that the properties cannot distinguish. */
  readonly id: number;
  /** 1 if it is faulty. See `choices.ts`. */
  readonly cost: number;
}

interface VisibleSet {
  readonly members: readonly VisibleMember[];
  readonly id: number;
}

/** Reduces the sets of one search space to what the properties can see of them. */
export class VisibleMembers {
  readonly #ids = new Interner<string>((it) => it);
  /** Indexed by process. */
  readonly #sets: Map<number, VisibleSet>[] = [];

  constructor(readonly visibility: Visibility) {}

  membersOf(set: number, process: number, context: CheckContext): readonly VisibleMember[] {
    return this.visibility.states
      ? context.sets.members(set).map((it) => visible(it, it))
      : this.#reduced(set, process, context).members;
  }

  /** Equal for the sets of one process that the properties cannot distinguish. */
  idOf(set: number, process: number, context: CheckContext): number {
    return this.visibility.states ? set : this.#reduced(set, process, context).id;
  }

  #reduced(set: number, process: number, context: CheckContext): VisibleSet {
    this.#sets[process] ??= new Map();
    const known = this.#sets[process].get(set);
    if (known) return known;
    const members = this.#distinct(context.sets.members(set), process, context);
    const reduced = { members, id: this.#ids.numberOf(String(members.map(({ id }) => id).sort())) };
    this.#sets[process].set(set, reduced);
    return reduced;
  }

  /** Of members that look the same, it keeps the last one that has the first one's input. */
  #distinct(all: readonly Member[], process: number, { tables }: CheckContext): VisibleMember[] {
    const { decisionRounds, inputs } = this.visibility;
    const showsInput = inputs?.has(process) ?? true;
    const kept = new Map<string, Member>();
    for (const member of all) {
      const decision = tables.decisionOf(localOf(member));
      const shown = decisionRounds ? decision : withoutRound(decision);
      const key = `${shown} ${isFaulty(member)} ${showsInput && inputOf(member)}`;
      if (inputOf(kept.get(key) ?? member) === inputOf(member)) kept.set(key, member);
    }
    return Array.from(kept, ([key, member]) => visible(member, this.#ids.numberOf(key)));
  }
}

function visible(member: Member, id: number): VisibleMember {
  return { member, id, cost: Number(isFaulty(member)) };
}
