/*
 * Lists the edited messages that Byzantine processes can send. A whole message is one that a
 * correct process sends, and an edit changes it in one place (`algorithm/messages/edits.ts`). The
 * whole messages come from the menus (`menus.ts`) of a search that has finished.
 */

import { Random } from '../../../../../support/random.js';
import type { Work } from '../../../../../support/work.js';
import {
  EDIT_KINDS,
  type EditKind,
  type MessageEdit,
  MessageEdits,
} from '../../../algorithm/messages/edits.js';
import { outOfTurn } from '../../../algorithm/messages/out-of-turn.js';
import { unforgeableIn } from '../../../algorithm/messages/signatures.js';
import { distinctTerms, type MessageTerm } from '../../../algorithm/messages/term.js';
import { COST } from '../../runtime/work-meter.js';
import type { Menus } from './menus.js';
import type { Repertoire, SampleSizes } from './repertoire.js';

/** The edits of one kind. */
export interface EditBatch {
  readonly kind: EditKind;
  /** If set, each edit is only tried in as many contexts as this much work allows. */
  readonly sampleWork?: number;
}

/** How many edited messages there are. */
export interface EditCounts {
  readonly byKind: Readonly<Record<EditKind, number>>;
  /** False if there are more, which were too many to list. */
  readonly isAll: boolean;
  /** A low estimate of the work that it takes to try each of them in every context. */
  readonly leastWork: number;
}

interface ListedEdit {
  readonly round: number;
  readonly term: MessageTerm;
}

const SEED = 1;

/** The least and the usual work for one step with a new message, besides the call itself. */
const STEP_WORK = { least: 3, usual: 15 };

/** The bounds on a sample's configurations per round, and on its contexts per edit. */
const SAMPLE_BOUNDS = { configurations: [16, 512], tries: [2, 256] } as const;

/** The number of the adversary's powers for which the estimate counts the signable edits. */
const POWERS_COUNTED = 16;

/** The distinct edits of a complete search's whole messages, in a seeded random order. */
export class EditList {
  readonly #byKind = new Map<EditKind, readonly ListedEdit[]>();
  #isAll = true;

  /** @param searched the menus of each round */
  constructor(readonly searched: readonly Menus[]) {}

  get counts(): EditCounts {
    const entries = EDIT_KINDS.map((kind) => [kind, this.#byKind.get(kind)!.length]);
    const steps = this.searched.reduce((sum, it) => sum + this.#stepsIn(it), 0);
    const leastWork = steps * (this.searched[0]!.space.tables.meter.perCall + STEP_WORK.least);
    return { byKind: Object.fromEntries(entries), isAll: this.#isAll, leastWork };
  }

  /** What a search needs in order to try a batch. */
  repertoireFor({ kind, sampleWork }: EditBatch): Pick<Repertoire, 'edits' | 'sample'> {
    const edits = this.byRound([kind]);
    return { edits, ...(sampleWork !== undefined && { sample: this.#sizes(edits, sampleWork) }) };
  }

  /** The edited messages of some kinds, indexed by round. */
  byRound(kinds: readonly EditKind[]): readonly (readonly MessageTerm[] | undefined)[] {
    const byRound: MessageTerm[][] = [];
    for (const { round, term } of kinds.flatMap((kind) => this.#byKind.get(kind)!)) {
      byRound[round] ??= [];
      byRound[round].push(term);
    }
    return byRound;
  }

  /** The number of pairs of a context and an edit that can be sent in it. */
  #stepsIn({ round, contexts, space: { signatures } }: Menus): number {
    const edits = [...this.#byKind.values()].flat().filter((it) => it.round === round);
    const all = [...contexts.values()];
    const counted = new Random(SEED).shuffled(all).slice(0, POWERS_COUNTED);
    let signable = 0;
    for (const { byzantine, sentSet } of counted) {
      const power = signatures && { byzantine, known: signatures.at(sentSet) };
      signable += edits.filter(({ term }) => !(power && unforgeableIn(term, power))).length;
    }
    return all.reduce((sum, { count }) => sum + (count * signable) / counted.length, 0);
  }

  /** Divides the work among the rounds, and in each between whole messages and edits. */
  #sizes(edits: readonly (readonly MessageTerm[] | undefined)[], work: number): SampleSizes {
    const { model, meter } = this.searched[0]!.space.tables;
    const steps = work / (2 * model.rounds * (meter.perCall + STEP_WORK.usual));
    const perConfiguration = this.searched.map(
      (it) => model.n * (it.whole().length + 1) ** model.f,
    );
    const within = ([least, most]: readonly [number, number], count: number): number =>
      Math.max(least, Math.min(most, Math.floor(count)));
    const sizes: SampleSizes[number][] = [];
    for (const { round } of this.searched) {
      const perTry = perConfiguration.slice(round).reduce((sum, it) => sum + it, 1);
      sizes[round] = {
        configurations: within(SAMPLE_BOUNDS.configurations, steps / perConfiguration[round - 1]!),
        tries: within(SAMPLE_BOUNDS.tries, steps / (perTry * (edits[round]?.length ?? 1))),
      };
    }
    return sizes;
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
