/*
 * Describes which Byzantine messages a search has tried, so that a verdict can state its scope.
 * `repertoire.ts` defines own, whole, edited and damaged messages, and mixtures.
 */

import type { Forge } from '../../../../../model/failures/adversary.js';
import type { ThrownFault } from '../../../algorithm/fault.js';
import { damagedForms } from '../../../algorithm/messages/edits.js';
import { opaqueFieldIn } from '../../../algorithm/messages/signatures.js';
import type { MessageTerm } from '../../../algorithm/messages/term.js';
import { formsText, termText } from '../../../algorithm/messages/texts.js';
import { adversaryOf } from '../../adversary/adversaries.js';
import { declaredMessages } from '../../adversary/byzantine/declared-messages.js';
import { languageOf } from '../../runtime/language.js';
import type { Simulator } from '../../runtime/simulator/simulator.js';
import type { Menus } from './menus.js';

/**
 * The forged messages that a complete search has covered, besides silence and the algorithm's
 * `byzantineMessages`.
 */
export interface ForgeryScope {
  /** The requested kind, or `own` if the search with the others was out of reach. */
  readonly forge: Forge;
  readonly signatures: boolean;
  /** Set for a program that speaks the line protocol, whose messages cannot be taken apart. */
  readonly isOpaque?: true;
  readonly rounds: readonly ForgedRound[];
  /** The edited messages, of which an execution has at most one. Missing if there are none. */
  readonly edits?: EditCoverage;
  /** The path to a hash or a tag in a signature, which the adversary cannot compute. */
  readonly opaqueField?: string;
  /** An example of a message that is not well-formed. Missing with `malformed`. */
  readonly uncovered?: { readonly round: number; readonly message: string };
  /**
   * Set if the executions in which the algorithm throws were left out, which only happens if own
   * messages cause no exception. This is one of them.
   */
  readonly leftOut?: ThrownFault;
}

/** How many edited messages were searched. */
export interface EditCoverage {
  /** Those that were tried in every execution in which they can be sent. */
  readonly searched: number;
  /** The others that were tried, but only in a few random executions. */
  readonly sampled?: number;
  /** Missing if they were too many to count. */
  readonly total?: number;
}

/** The messages that could be forged in one round. */
export interface ForgedRound {
  readonly round: number;
  /** The number of distinct messages that correct processes send. */
  readonly whole: number;
  /** Whether every mixture of their parts is among the messages, as it is if they have no parts. */
  readonly hasMixtures: boolean;
  /**
   * The mixtures, such as "{sender: 0–4, value: 0 or 1}", or else one of the whole messages. Empty
   * if no correct process sends anything.
   */
  readonly messages: string;
}

/** @param searched the menus of each round of a complete search */
export function scopeOfSearch(
  { algorithm, model }: Simulator,
  searched: readonly Menus[],
): ForgeryScope {
  const { isSigned, ...rules } = adversaryOf(model).forging!;
  const forge = searched[0]!.space.repertoire.sources === 'own' ? 'own' : rules.forge;
  const signatures = isSigned && forge !== 'own' ? searched.at(-1)!.knownSignatures().values() : [];
  const largest = Math.max(model.n, model.rounds + 1, model.values ?? 2);
  const opaqueField = opaqueFieldIn([...signatures], largest);
  const uncovered = forge === 'malformed' ? undefined : firstUncovered(searched);
  return {
    forge,
    signatures: isSigned,
    ...(!languageOf(algorithm).messages.builder && { isOpaque: true }),
    rounds: searched.map(forgedRound),
    ...(opaqueField !== undefined && { opaqueField }),
    ...(uncovered && { uncovered }),
  };
}

function forgedRound(menus: Menus): ForgedRound {
  const { round, space } = menus;
  const { tables, signatures } = space;
  const [first] = menus.whole();
  const hasMixtures = menus.addsMixtures ? !menus.unbuildable : !signatures && menus.growth() === 1;
  const messages =
    hasMixtures || first === undefined
      ? formsText(menus.forms(), tables.model.n)
      : termText(tables.termOf(first));
  return { round, whole: menus.whole().length, hasMixtures, messages };
}

/** An example of a damaged message that is neither a mixture nor declared by the algorithm. */
function firstUncovered(searched: readonly Menus[]): ForgeryScope['uncovered'] {
  for (const menus of searched) {
    const { round, space } = menus;
    const { tables } = space;
    const declared = declaredMessages(tables, 0, round).map(
      (it) => tables.termOf(tables.numberOfMessage(it)).key,
    );
    const damaged = damagedSamples(menus, 0).filter(
      (it) => !menus.forms().includes(it) && !declared.includes(it.key),
    );
    // A small change to a value makes a better example than a message of another type.
    const example = damaged.find((it) => it.form === samplesOf(menus, 0)[0]!.form) ?? damaged[0];
    if (example) return { round, message: termText(example) };
  }
  return undefined;
}

/** The damaged forms of a few messages, indexed by round and then by sender. */
export function damagedMessages(searched: readonly Menus[]): readonly (readonly MessageTerm[])[][] {
  const damagedInRound = (menus: Menus) =>
    menus.own().map((_, p) => {
      const damaged = damagedSamples(menus, p);
      const misplaced = searched.flatMap((other) => samplesOf(other, p));
      return [...damaged, ...misplaced].filter((it) => !menus.forms().includes(it));
    });
  return [[], ...searched.map(damagedInRound)];
}

function damagedSamples(menus: Menus, process: number): readonly MessageTerm[] {
  const { tables, signatures } = menus.space;
  const rules = { model: tables.model, isSigned: signatures !== undefined };
  return samplesOf(menus, process).flatMap((it) => damagedForms(it, rules));
}

/** Up to two of a process's messages in a round, or of the others' if it sends none. */
function samplesOf(menus: Menus, process: number): readonly MessageTerm[] {
  const own = menus.own()[process]!;
  const all = own.length > 0 ? own : menus.whole();
  return [...new Set([...all.slice(0, 1), ...all.slice(-1)])].map((it) =>
    menus.space.tables.termOf(it),
  );
}
