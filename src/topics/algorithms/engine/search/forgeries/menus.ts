/*
 * A menu lists the messages that a Byzantine process can send, by their numbers in the step tables,
 * with 0 for no message. `repertoire.ts` defines the kinds of message (own, whole, mixture, edited
 * and damaged), and selects those of a search. With signatures, a menu also depends on the
 * adversary's power: which processes are Byzantine, and which signatures have been sent.
 */

import { once } from '../../../../../support/collections/lazy.js';
import { LimitReached } from '../../../../../support/work.js';
import { copyMessage } from '../../../algorithm/message.js';
import { Forms } from '../../../algorithm/messages/forms.js';
import { mixturesOf } from '../../../algorithm/messages/mixtures.js';
import { type SigningPower, unforgeableIn } from '../../../algorithm/messages/signatures.js';
import { isSendable, type MessageTerm } from '../../../algorithm/messages/term.js';
import { declaredMessages } from '../../adversary/byzantine/declared-messages.js';
import { COST } from '../../runtime/work-meter.js';
import type { SearchSpace } from '../products/space.js';
import type { RoundSample } from './round-sample.js';

/** Maximum number of mixtures of one form: without signatures, and with them. */
const MAX_MIXTURES = { plain: 4096, signed: 20_000 };

interface ContextCount {
  readonly byzantine: readonly number[];
  readonly sentSet: number;
  count: number;
}

/**
 * The messages that a Byzantine process can choose from in one round. Menu p is that of process p.
 * The other menus get numbers from n upwards: those of edited messages, and those that depend on
 * the signatures sent so far.
 *
 * Do not read a menu until every reachable local state has sent its messages for this round. The
 * menus then never change, so that a counterexample can be retraced.
 */
export class Menus {
  readonly #menus: (readonly number[])[] = [];
  readonly #byContent = new Map<string, number>();
  readonly #byPower = new Map<string, readonly number[]>();
  readonly #editsByPower = new Map<string, number | undefined>();
  readonly #editsByCoalition = new Map<string, readonly MessageTerm[]>();
  readonly #editMenus = new Set<number>();
  readonly #numbers = new WeakMap<MessageTerm, number | undefined>();
  readonly #editsByContext = new Map<string, number>();
  /**
   * How many local states have been offered a menu with each set of other messages, by the
   * adversary's power. An edit has to be tried in each of these contexts.
   */
  readonly contexts = new Map<string, ContextCount>();
  /** An invented message that was left out, because its language cannot build it. */
  unbuildable: MessageTerm | undefined;

  constructor(
    readonly space: SearchSpace,
    readonly round: number,
    readonly sample?: RoundSample,
  ) {}

  /** For each process, the messages that it sends in this round if it is correct. */
  readonly own = once((): readonly (readonly number[])[] =>
    this.#processes.map((p) => [...this.space.sentBy(p, this.round)]),
  );

  /**
   * The distinct whole messages: those that any correct process sends in this round. With
   * signatures, they include those of earlier rounds, because old signatures stay valid.
   */
  readonly whole = once((): readonly number[] => {
    const rounds = this.space.signatures ? this.round : 1;
    const sent = Array.from({ length: rounds }, (_, roundsBack) =>
      this.#processes.flatMap((p) => [...this.space.sentBy(p, this.round - roundsBack)]),
    );
    return [...new Set(sent.flat())];
  });

  /** The signatures in the whole messages, by key. */
  readonly knownSignatures = once((): ReadonlyMap<string, MessageTerm> => {
    const all = this.whole().flatMap((it) => this.space.tables.termOf(it).signatures);
    return new Map(all.map((it) => [it.key, it]));
  });

  /**
   * The forms of the whole messages: their structure, and the values seen at each position. A
   * mixture combines such values, so [0, 0] and [1, 1] also give [0, 1] and [1, 0].
   */
  readonly forms = once((): Forms => {
    const { tables, signatures } = this.space;
    const forms = new Forms(signatures !== undefined);
    for (const message of this.whole()) forms.add(tables.termOf(message));
    return forms;
  });

  /**
   * The factor by which mixtures would multiply the number of possible inboxes. It is 1 if there
   * are no new ones. Each of f Byzantine senders picks one message or none, hence the + 1 and the
   * exponent.
   */
  readonly growth = once((): number => {
    const { tables } = this.space;
    const [count, whole] = [this.forms().count(), new Set(this.whole().map(this.#keyOf)).size];
    if (count > Math.max(whole, MAX_MIXTURES.plain)) return Number.POSITIVE_INFINITY;
    return Math.max(1, ((count + 1) / (whole + 1)) ** tables.model.f);
  });

  /** Whether the menus have mixtures that are not whole messages, or might have. */
  get addsMixtures(): boolean {
    const { repertoire, signatures } = this.space;
    if (repertoire.maxGrowth === 1) return false;
    return signatures !== undefined || (this.growth() > 1 && this.growth() <= repertoire.maxGrowth);
  }

  /**
   * The messages of a menu. A counterexample uses the first message that works, so the most natural
   * ones come first.
   */
  at(menu: number): readonly number[] {
    this.#menus[menu] ??= this.#menuOf(menu, this.#unsignedMixtures());
    return this.#menus[menu];
  }

  /**
   * The menu of each of these Byzantine processes.
   * @param sentSet the signatures sent so far, as the number of a set in `space.signatures`
   */
  signed(byzantine: readonly number[], sentSet: number): readonly number[] {
    const key = `${sentSet} ${byzantine}`;
    if (!this.#byPower.has(key)) {
      const power = { byzantine, known: this.space.signatures!.at(sentSet) };
      const mixtures = this.#mixtures(power);
      this.#byPower.set(
        key,
        byzantine.map((p) => this.#numberOf(this.#menuOf(p, mixtures, power))),
      );
    }
    return this.#byPower.get(key)!;
  }

  /**
   * The menu of the edited messages that these Byzantine processes can send, if that set of
   * signatures has been sent. Undefined if there are none.
   */
  edited(byzantine: readonly number[], sentSet: number): number | undefined {
    const key = this.#powerKey(byzantine, sentSet);
    if (!this.#editsByPower.has(key)) {
      const edits = this.#numbered(this.#signableEdits(byzantine, sentSet));
      this.#editsByPower.set(key, edits.length > 0 ? this.#editMenuOf(edits) : undefined);
    }
    return this.#editsByPower.get(key);
  }

  /** In a search with a sample, the part of a menu of edits that is tried in one context. */
  shareOf(menu: number, context: string): number {
    if (!this.#editsByContext.has(context)) {
      const share = this.sample!.shareOf(this.at(menu).slice(0, -1));
      this.#editsByContext.set(context, this.#editMenuOf(share));
    }
    return this.#editsByContext.get(context)!;
  }

  noteContexts(byzantine: readonly number[], sentSet: number, count: number): void {
    const key = this.#powerKey(byzantine, sentSet);
    if (!this.contexts.has(key)) this.contexts.set(key, { byzantine, sentSet, count: 0 });
    this.contexts.get(key)!.count += count;
  }

  /** Whether the other Byzantine processes are silent in an inbox with a message of this menu. */
  isEdited(menu: number): boolean {
    return this.#editMenus.has(menu);
  }

  #powerKey(byzantine: readonly number[], sentSet: number): string {
    return this.space.signatures ? `${sentSet} ${byzantine}` : '';
  }

  #editMenuOf(edits: readonly number[]): number {
    const menu = this.#numberOf([...edits, 0], 'edits');
    this.#editMenus.add(menu);
    return menu;
  }

  /** Most edits need a signature that is never sent, so those are removed once per coalition. */
  #signableEdits(byzantine: readonly number[], sentSet: number): readonly MessageTerm[] {
    const { repertoire, signatures, tables } = this.space;
    const all = repertoire.edits![this.round] ?? [];
    if (!signatures) return all;
    const signable = (edits: readonly MessageTerm[], sent: SigningPower['known']) => {
      tables.meter.spend(edits.length * COST.object);
      return edits.filter((it) => !unforgeableIn(it, { byzantine, known: sent }));
    };
    const coalition = String(byzantine);
    if (!this.#editsByCoalition.has(coalition))
      this.#editsByCoalition.set(coalition, signable(all, this.knownSignatures()));
    return signable(this.#editsByCoalition.get(coalition)!, signatures.at(sentSet));
  }

  get #processes(): readonly number[] {
    return [...new Array(this.space.tables.model.n).keys()];
  }

  readonly #keyOf = (message: number): string => this.space.tables.termOf(message).key;

  readonly #unsignedMixtures = once(() => this.#mixtures(undefined));

  #mixtures(power: SigningPower | undefined): readonly number[] {
    if (!this.addsMixtures) return [];
    const { tables, repertoire } = this.space;
    const onBuilt = (): void => {
      tables.recorder.noteStep();
      tables.meter.spend(COST.mixture);
    };
    const most = MAX_MIXTURES[power ? 'signed' : 'plain'];
    const whole = new Set(this.whole().map(this.#keyOf));
    const all = mixturesOf(this.forms(), { most, power, onBuilt });
    if (power && this.#growthWith(all, power) > repertoire.maxGrowth)
      throw new LimitReached('there are too many mixtures');
    return this.#numbered(all.filter(({ key }) => !whole.has(key)));
  }

  /** Like `growth`, for the mixtures that can be signed at one point of an execution. */
  #growthWith(mixtures: readonly MessageTerm[], power: SigningPower): number {
    const { tables } = this.space;
    const whole = this.whole().filter((it) => !unforgeableIn(tables.termOf(it), power));
    return ((mixtures.length + 1) / (whole.length + 1)) ** power.byzantine.length;
  }

  /** A process's menu. With `power`, it omits messages with a signature that cannot be forged. */
  #menuOf(process: number, mixtures: readonly number[], power?: SigningPower): readonly number[] {
    const { tables, repertoire } = this.space;
    const declared = declaredMessages(tables, process, this.round);
    const all = new Set([
      ...this.own()[process]!,
      ...declared.map((message) => tables.numberOfMessage(message)),
      0,
      ...(repertoire.sources === 'whole' ? this.whole() : []),
      ...mixtures,
      ...this.#numbered(repertoire.damaged?.[this.round]?.[process] ?? []),
    ]);
    tables.meter.spend(all.size * COST.object);
    return [...all].filter((it) => !(power && it !== 0 && unforgeableIn(tables.termOf(it), power)));
  }

  /** The numbers of these messages in the tables, without those that cannot be built. */
  #numbered(invented: readonly MessageTerm[]): readonly number[] {
    return invented.flatMap((it) => {
      if (!this.#numbers.has(it)) this.#numbers.set(it, this.#buildMessage(it));
      return this.#numbers.get(it) ?? [];
    });
  }

  #buildMessage(term: MessageTerm): number | undefined {
    const { tables } = this.space;
    tables.recorder.noteStep();
    tables.meter.spend(COST.mixture + tables.meter.perCall);
    if (isSendable(tables.algorithm, term))
      return tables.numberOfMessage(copyMessage(term.message));
    this.unbuildable ??= term;
    return undefined;
  }

  /**
   * Equal menus get one number, so that the receivers' answers can be reused.
   * @param purpose keeps a menu of edits apart from an ordinary one with the same messages
   */
  #numberOf(menu: readonly number[], purpose = ''): number {
    const content = purpose + menu;
    if (!this.#byContent.has(content)) {
      const number = this.space.tables.model.n + this.#byContent.size;
      this.#byContent.set(content, number);
      this.#menus[number] = menu;
    }
    return this.#byContent.get(content)!;
  }
}
