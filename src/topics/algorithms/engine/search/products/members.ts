import type { Value } from '../../../../../kernel/model/execution.js';
import { MAX_VALUES } from '../../../../../kernel/model/model.js';
import { type ProcessStatus, STATUSES } from '../../../../../model/failures/fate.js';
import { doubled, Sequences } from '../../../../../support/collections/rows.js';
import { LimitReached } from '../../../../../support/work.js';
import { COST, WorkMeter } from '../../runtime/work-meter.js';
import type { LocalState } from '../tables/step-tables.js';

/**
 * One possibility for one process, as a number: its local state, its failure status and its input.
 * The input is 0 unless a property depends on who had which input. The exhaustive search keeps a
 * set of members for each process (`product-search.ts`).
 */
export type Member = number;

/** The result of a step in which the algorithm misbehaved. It sorts before every member. */
export const MISBEHAVED: Member = -1;

const PER_LOCAL = STATUSES.length * MAX_VALUES;
const MAX_LOCALS = Math.floor(2 ** 31 / PER_LOCAL);

export function memberOf(local: LocalState, status: ProcessStatus, input: Value = 0): Member {
  return withLocal(input * STATUSES.length + STATUSES.indexOf(status), local);
}

export function withLocal(member: Member, local: LocalState): Member {
  if (local >= MAX_LOCALS) throw new LimitReached();
  return local * PER_LOCAL + (member % PER_LOCAL);
}

export function localOf(member: Member): LocalState {
  return Math.floor(member / PER_LOCAL);
}

export function statusOf(member: Member): ProcessStatus {
  return STATUSES[member % STATUSES.length]!;
}

export function inputOf(member: Member): Value {
  return Math.floor((member % PER_LOCAL) / STATUSES.length);
}

export function isFaulty(member: Member): boolean {
  return member % STATUSES.length !== 0;
}

/** Numbers sets of members, so that equal sets get the same number. */
export class MemberSets {
  readonly #sets = new Sequences();
  /** A reusable buffer, since allocating typed arrays is slow. */
  #cells = new Int32Array(64);

  constructor(readonly meter = new WorkMeter()) {}

  /** The number of a set. The list may have repeats, and is sorted in place. */
  numberOf(members: Member[]): number {
    sort(members);
    const cells = this.#buffer(members.length);
    let size = 0;
    for (const member of members)
      if (size === 0 || member !== cells[size - 1]) cells[size++] = member;
    return this.#intern(size);
  }

  sizeOf(set: number): number {
    return this.#sets.lengthOf(set);
  }

  /** A set's members are in increasing order. */
  at(set: number, i: number): Member {
    return this.#sets.cell(set, i);
  }

  members(set: number): Member[] {
    const members: Member[] = [];
    for (let i = 0, size = this.sizeOf(set); i < size; i++) members.push(this.at(set, i));
    return members;
  }

  has(set: number, member: Member): boolean {
    return this.#sets.list(set).includes(member);
  }

  /** Whether every member of `b` is in `a`. */
  includes(a: number, b: number): boolean {
    if (a === b) return true;
    const size = this.sizeOf(b);
    let k = 0;
    for (let i = 0; i < this.sizeOf(a) && k < size; i++) if (this.at(a, i) === this.at(b, k)) k++;
    return k === size;
  }

  union(a: number, b: number): number {
    if (a === b) return a;
    const sets = this.#sets;
    const sizeA = sets.lengthOf(a);
    const sizeB = sets.lengthOf(b);
    const cells = this.#buffer(sizeA + sizeB);
    let [i, k, size] = [0, 0, 0];
    while (i < sizeA && k < sizeB) {
      const x = sets.cell(a, i);
      const y = sets.cell(b, k);
      cells[size++] = Math.min(x, y);
      if (x <= y) i++;
      if (y <= x) k++;
    }
    while (i < sizeA) cells[size++] = sets.cell(a, i++);
    while (k < sizeB) cells[size++] = sets.cell(b, k++);
    if (size === sizeA) return a;
    return size === sizeB ? b : this.#intern(size);
  }

  /** The members of `a` that are not in `b`. */
  without(a: number, b: number): number {
    const others = new Set(this.#sets.list(b));
    return this.numberOf(this.members(a).filter((it) => !others.has(it)));
  }

  /** Unlike repeated calls of `union`, this stores no intermediate sets. */
  unionOf(all: readonly number[]): number {
    if (all.length === 2) return this.union(all[0]!, all[1]!);
    const members = new Set<Member>();
    for (const set of all) for (let i = 0; i < this.sizeOf(set); i++) members.add(this.at(set, i));
    return this.numberOf([...members]);
  }

  /** The number of the set in the buffer. */
  #intern(size: number): number {
    const known = this.#sets.size;
    const set = this.#sets.intern(this.#cells, 0, size);
    if (set === known) this.meter.spend(size * COST.newMember);
    return set;
  }

  #buffer(size: number): Int32Array {
    while (size > this.#cells.length) this.#cells = doubled(this.#cells);
    return this.#cells;
  }
}

/** Most lists are short and nearly sorted, so inserting beats calling a comparator. */
function sort(members: Member[]): void {
  if (members.length > 64) members.sort((a, b) => a - b);
  for (let i = 1; i < members.length; i++) {
    const member = members[i]!;
    let k = i;
    for (; k > 0 && members[k - 1]! > member; k--) members[k] = members[k - 1]!;
    members[k] = member;
  }
}
