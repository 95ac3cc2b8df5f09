import { isRunning } from '../../../../../model/failures/fate.js';
import type { Sender, StepTables } from '../tables/step-tables.js';
import type { Products } from './layer.js';
import { localOf, type Member, type MemberSets, statusOf } from './members.js';

const SENDERS_PER_CHUNK = 128;
const NO_MEMBERS: readonly Member[] = [];

/** A member that sends, and a place where it occurs: a product's index and a position in it. */
interface PlacedSender extends Sender {
  readonly member: Member;
  readonly index: number;
  readonly position: number;
}

/**
 * Lists the members (`members.ts`) of these products that send in the next round, once per process,
 * or only once if processes are interchangeable. They come in chunks, so that calls of `send` can
 * be batched.
 */
export function* distinctSenders(
  products: Products,
  sets: MemberSets,
  { model, isAnonymous }: StepTables,
): Generator<readonly PlacedSender[]> {
  const seen = Array.from({ length: model.n }, () => new Set<number>());
  const sent = seen.map(() => new Set<Member>());
  const newMembers = (set: number, p: number): readonly Member[] =>
    isNew(seen[p]!, set)
      ? sets.members(set).filter((it) => isRunning(statusOf(it)) && isNew(sent[p]!, it))
      : NO_MEMBERS;
  const chunk: PlacedSender[] = [];
  for (let index = 0; index < products.length; index++) {
    const product = products.at(index)!;
    for (let position = 0; position < model.n; position++) {
      const [set, process] = [product.sets[position]!, isAnonymous ? 0 : position];
      for (const member of newMembers(set, process))
        chunk.push({ member, local: localOf(member), process, index, position });
    }
    if (chunk.length >= SENDERS_PER_CHUNK) yield chunk.splice(0);
  }
  yield chunk;
}

function isNew(known: Set<number>, number: number): boolean {
  return known.size < known.add(number).size;
}
