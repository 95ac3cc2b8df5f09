/**
 * What the adversary has in an execution so far, as one number: the set of signatures that correct
 * processes have sent, and whether it has used its one edited message. It starts at 0. An edited
 * message is a correct one that is changed in one place, and the exhaustive search allows one per
 * execution.
 */
export type AdversaryState = number;

/** @param signatures the number of a set in `SignatureSets` */
export function adversaryState(signatures: number, hasEdited: boolean): AdversaryState {
  return 2 * signatures + Number(hasEdited);
}

export function signaturesOf(state: AdversaryState): number {
  return state >> 1;
}

export function hasEdited(state: AdversaryState): boolean {
  return (state & 1) === 1;
}
