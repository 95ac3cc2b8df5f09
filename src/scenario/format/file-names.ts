/** The usual name of a JSON scenario's file. */
export const MANIFEST = 'scenario.json';

/** Matches the names of the proofs that can state their own expected result. */
export const PROOF_FILE = /\.(chain|proof)$/i;
