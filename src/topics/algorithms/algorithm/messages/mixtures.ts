/*
 * Builds mixtures for Byzantine processes to send. A mixture has the shape (form) of a correct
 * message, and each of its parts may come from a different correct message. See `forms.ts`.
 */

import type { Random } from '../../../../support/random.js';
import { LimitReached } from '../../../../support/work.js';
import type { Forms, MessageForm } from './forms.js';
import type { SigningPower } from './signatures.js';
import type { MessageTerm } from './term.js';

/** What limits a list of mixtures. */
export interface MixtureBounds {
  /** Maximum number of mixtures of one form. */
  readonly most: number;
  /** Present if there are signatures. */
  readonly power: SigningPower | undefined;
  /** Called for each term that is built. */
  readonly onBuilt: () => void;
}

/**
 * All mixtures that the adversary can produce.
 * @throws LimitReached
 */
export function mixturesOf(forms: Forms, bounds: MixtureBounds): readonly MessageTerm[] {
  return forms.all.flatMap((form) => {
    const { example, parts, elements } = form;
    const { power } = bounds;
    if (example.top.kind === 'leaf') return example;
    if (example.top.kind === 'set')
      return subsets(
        example,
        power ? mixturesOf(parts[0]!, bounds) : [...elements.values()],
        bounds,
      );
    const signer = power ? example.signerIndex : -1;
    const lists = parts.map((it, i) =>
      i === signer ? power!.byzantine.map((p) => example.literal(p)!) : mixturesOf(it, bounds),
    );
    return [
      ...(signer < 0 ? [] : replayable(forms, form, power!)),
      ...fillForm(example, lists, bounds),
    ];
  });
}

/** The signatures of correct processes that have this form. */
function replayable(
  forms: Forms,
  form: MessageForm,
  { known, byzantine }: SigningPower,
): readonly MessageTerm[] {
  return [...known.values()].filter(
    (it) => !byzantine.includes(it.signer!.number!) && forms.fits(form, it),
  );
}

function fillForm(
  example: MessageTerm,
  lists: readonly (readonly MessageTerm[])[],
  bounds: MixtureBounds,
): readonly MessageTerm[] {
  if (lists.some((it) => it.length === 0)) return [];
  const count = lists.reduce((product, it) => product * it.length, 1);
  checkCount(count, bounds);
  const rows = Array.from({ length: count }, (_, row) => {
    let stride = count;
    return lists.map((list) => {
      stride /= list.length;
      return list[Math.floor(row / stride) % list.length]!;
    });
  });
  return buildTerms(example, rows, bounds);
}

function subsets(
  example: MessageTerm,
  elements: readonly MessageTerm[],
  bounds: MixtureBounds,
): readonly MessageTerm[] {
  const count = 2 ** elements.length;
  checkCount(count, bounds);
  const rows = Array.from({ length: count }, (_, bits) =>
    elements.filter((_, i) => (bits >> i) & 1),
  );
  return buildTerms(example, rows, bounds);
}

function checkCount(count: number, { most }: MixtureBounds): void {
  if (count > most) throw new LimitReached('there are too many mixtures');
}

function buildTerms(
  example: MessageTerm,
  rows: readonly (readonly MessageTerm[])[],
  { onBuilt }: MixtureBounds,
): readonly MessageTerm[] {
  return rows.map((parts) => {
    onBuilt();
    return example.withParts(parts);
  });
}

/** A random mixture that the adversary can produce, or undefined if this draw gave none. */
export function randomMixture(
  forms: Forms,
  random: Random,
  power: SigningPower | undefined,
): MessageTerm | undefined {
  const form = random.pick(forms.all);
  if (form === undefined || form.example.top.kind === 'leaf') return form?.example;
  const { example, parts, elements } = form;
  if (example.top.kind === 'set') {
    const size = random.below(elements.size + 1);
    const drawn = random
      .shuffled([...elements.values()])
      .slice(0, power ? random.below(size + 1) : size)
      .flatMap((it) => (power ? (randomMixture(parts[0]!, random, power) ?? []) : it));
    return example.withParts([...new Map(drawn.map((it) => [it.key, it])).values()]);
  }
  const signer = power ? example.signerIndex : -1;
  const replayed =
    signer >= 0 && random.below(2) === 0 && random.pick(replayable(forms, form, power!));
  if (replayed) return replayed;
  const drawn = parts.map((it, i) =>
    i === signer ? randomSigner(it, random, power!) : randomMixture(it, random, power),
  );
  return drawn.every((it) => it !== undefined) ? example.withParts(drawn) : undefined;
}

/** Prefers a signer that correct messages have here, since the algorithm may check for that one. */
function randomSigner(
  seen: Forms,
  random: Random,
  { byzantine }: SigningPower,
): MessageTerm | undefined {
  const signers = seen.all.map(({ example }) => example);
  const usual = signers.filter((it) => byzantine.includes(it.number ?? -1));
  if (usual.length > 0 && random.below(4) > 0) return random.pick(usual);
  const any = random.pick(byzantine);
  return any === undefined ? undefined : signers[0]!.literal(any);
}
