/*
 * Signatures are modelled without cryptography. A signature is a record with a field `signer`. Only
 * that process can create it, but others can copy it, and Byzantine processes sign for each other.
 */

import { Misbehaviour } from '../misbehaviour.js';
import { type MessageTerm, SIGNER } from './term.js';

/** What the adversary can sign at one point of an execution. */
export interface SigningPower {
  readonly byzantine: readonly number[];
  /** The signatures that correct processes have sent so far, by key. */
  readonly known: ReadonlyMap<string, MessageTerm>;
}

/** A signature in a message that the adversary cannot produce, or undefined if there is none. */
export function unforgeableIn(
  message: MessageTerm,
  { byzantine, known }: SigningPower,
): MessageTerm | undefined {
  return message.signatures.find(
    (it) => !byzantine.includes(it.signer!.number ?? -1) && !known.has(it.key),
  );
}

/** A process's code sends a signature that it cannot have. The message describes that signature. */
export class FabricatedSignature extends Misbehaviour {
  constructor(
    message: string,
    readonly hint: string,
  ) {
    super(message);
  }
}

/**
 * Checks a message of a process that follows the algorithm. If it could make up the signatures of
 * others, a wrong algorithm could be proven.
 * @throws FabricatedSignature
 */
export function checkRelayed(
  message: MessageTerm,
  { sender, n }: { readonly sender: number; readonly n: number },
  hasReceived: (signature: MessageTerm) => boolean,
): void {
  for (const signature of message.signatures) {
    const { number = -1, top } = signature.signer!;
    if (!Number.isInteger(number) || number < 0 || number >= n)
      throw new FabricatedSignature(
        `a signature whose ${SIGNER} is ${top.kind === 'leaf' ? top.text : `a ${top.kind}`}`,
        `set "${SIGNER}" to the number of a process, from 0 to ${n - 1}`,
      );
    if (number !== sender && !hasReceived(signature))
      throw new FabricatedSignature(
        `a signature with ${SIGNER} ${number} that this process has never received`,
        "sign only with the process's own number, and relay other signatures unchanged",
      );
  }
}

/**
 * The path to a hash or a tag inside these signatures, such as "tag", or undefined if they have
 * none. That is a leaf whose values are not small numbers, and differ from signer to signer. The
 * adversary cannot compute such a value.
 * @param largest the largest number that may be a process, a round or an input
 */
export function opaqueFieldIn(
  signatures: readonly MessageTerm[],
  largest: number,
): string | undefined {
  /** For each path and value, its only signer, or null if there are several. */
  const signers = new Map<string, Map<string, string | null>>();
  for (const signature of signatures)
    for (const [path, { number, key }] of ownLeaves(signature, '')) {
      if (Number.isInteger(number) && Math.abs(number!) <= largest) continue;
      const byValue = signers.get(path) ?? signers.set(path, new Map()).get(path)!;
      const signer = signature.signer!.key;
      byValue.set(key, byValue.has(key) && byValue.get(key) !== signer ? null : signer);
    }
  const differs = (byValue: ReadonlyMap<string, string | null>) =>
    new Set([...byValue.values()].filter((it) => it !== null)).size > 1;
  return [...signers].find(([, byValue]) => differs(byValue))?.[0];
}

/** The leaves of a term that are not part of another signature, with the keys that lead to them. */
function* ownLeaves(term: MessageTerm, path: string): Generator<readonly [string, MessageTerm]> {
  if (term.top.kind === 'leaf') yield [path, term];
  for (const [i, part] of term.parts.entries())
    if (!part.signer) yield* ownLeaves(part, [path, term.keys[i]].filter(Boolean).join('.'));
}
