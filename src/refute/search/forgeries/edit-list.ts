/*
 * Lists the edited messages that Byzantine processes can send. A whole message is one that a
 * correct process sends, and an edit changes it in one place (`../../messages/edits.ts`). The whole
 * messages come from the menus (`menus.ts`) of a search that has finished.
 */

import { Random } from '../../../random.js';
import type { Work } from '../../../work.js';
import { EDIT_KINDS, type EditKind, type MessageEdit, MessageEdits } from '../../messages/edits.js';
import { outOfTurn } from '../../messages/out-of-turn.js';
import { distinctTerms, type MessageTerm } from '../../messages/term.js';
import { COST } from '../../runtime/work-meter.js';
import type { Menus } from './menus.js';

/** A range of the edits of one kind, in their seeded order. */
export interface EditBatch {
  readonly kind: EditKind;
  readonly from: number;
  readonly to: number;
}

/** How many edited messages there are. */
export interface EditCounts {
  readonly byKind: Readonly<Record<EditKind, number>>;
  /** False if there are more, which were too many to list. */
  readonly isAll: boolean;
  /** The number of whole messages, added up over the rounds. */
  readonly whole: number;
}

interface ListedEdit {
  readonly round: number;
  readonly term: MessageTerm;
}

const SEED = 1;

/** The distinct edits of a complete search's whole messages, in a seeded random order. */
export class EditList {
  readonly #byKind = new Map<EditKind, readonly ListedEdit[]>();
  #isAll = true;

  /** @param searched the menus of each round */
  constructor(readonly searched: readonly Menus[]) {}

  get counts(): EditCounts {
    const entries = EDIT_KINDS.map((kind) => [kind, this.#byKind.get(kind)!.length]);
    const whole = this.searched.reduce((sum, it) => sum + it.whole().length, 0);
    return { byKind: Object.fromEntries(entries), isAll: this.#isAll, whole };
  }

  /** The edited messages of some batches, indexed by round. */
  byRound(batches: readonly EditBatch[]): readonly (readonly MessageTerm[] | undefined)[] {
    const byRound: MessageTerm[][] = [];
    for (const { kind, from, to } of batches)
      for (const { round, term } of this.#byKind.get(kind)!.slice(from, to)) {
        byRound[round] ??= [];
        byRound[round].push(term);
      }
    return byRound;
  }

  /** Lists the edits, or those of as many random messages as `maxWork` allows. */
  *fill(maxWork: number): Work<void> {
    const { tables } = this.searched[0]!.space;
    const random = new Random(SEED);
    const found = new Map<string, ListedEdit & { readonly kind: EditKind }>();
    let spent = 0;
    for (const edit of this.#all(random)) {
      tables.recorder.noteStep();
      const name = `${edit.round} ${edit.term.key}`;
      const known = found.get(name);
      // If several edits give the same message, it gets the kind that is first in `EDIT_KINDS`.
      if (!known || EDIT_KINDS.indexOf(edit.kind) < EDIT_KINDS.indexOf(known.kind))
        found.set(name, edit);
      spent += COST.edit + COST.character * name.length;
      this.#isAll = spent <= maxWork;
      if (!this.#isAll) break;
      if (!known && found.size % 256 === 0) yield 0;
    }
    const shuffled = random.shuffled([...found.values()]);
    for (const kind of EDIT_KINDS)
      this.#byKind.set(
        kind,
        shuffled.filter((it) => it.kind === kind),
      );
  }

  *#all(random: Random): Generator<ListedEdit & { readonly kind: EditKind }> {
    const { tables, adversary } = this.searched[0]!.space;
    const { forge, isSigned } = adversary.forging!;
    const { model } = tables;
    const bySender = this.searched.map((menus) =>
      menus.own().map((own) => own.map((it) => tables.termOf(it))),
    );
    const sent = bySender.map((it) => distinctTerms(it.flat()));
    const unexpected = outOfTurn(bySender);
    const edits = new MessageEdits(sent, { model, isSigned, damages: forge === 'malformed' });
    const sources = this.searched.flatMap(({ round, knownSignatures }) => {
      const whole = new Set(edits.wholeIn(round).map(({ key }) => key));
      const isNeeded = (term: MessageTerm) =>
        !whole.has(term.key) && (!isSigned || newSigners(term, knownSignatures()) <= model.f);
      const misplaced = forge === 'malformed' ? sent.flat() : [];
      return [
        { round, isNeeded, edits: asEdits('replaced', unexpected[round - 1]!) },
        { round, isNeeded, edits: asEdits('damaged', misplaced) },
        ...edits.wholeIn(round).map((it) => ({ round, isNeeded, edits: edits.of(it, round) })),
      ];
    });
    for (const { round, isNeeded, edits: some } of random.shuffled(sources))
      for (const edit of some) if (isNeeded(edit.term)) yield { round, ...edit };
  }
}

function asEdits(kind: EditKind, terms: readonly MessageTerm[]): readonly MessageEdit[] {
  return terms.map((term) => ({ kind, term }));
}

/** The number of processes that must be Byzantine for a message to be sent at all. */
function newSigners({ signatures }: MessageTerm, known: ReadonlyMap<string, unknown>): number {
  return new Set(signatures.filter(({ key }) => !known.has(key)).map((it) => it.signer!.key)).size;
}
