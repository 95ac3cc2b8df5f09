import {
  type WindowFault,
  type WindowProof,
  windowProofFault,
} from '../../kernel/byzantine/checker.js';
import type { NamedWindows } from './construction.js';
import { explainWindowFault } from './explain.js';

/*
 * The kernel expects windows that lead from the inputs 0 to the inputs 1. An author may list them
 * in either order, so a proof that starts from the inputs 1 goes to the kernel in reverse.
 */

interface ExplainedFault {
  readonly fault: WindowFault;
  readonly explanation: readonly [message: string, hint: string];
}

/**
 * Returns undefined if the kernel accepts the windows in their order or in reverse. Otherwise the
 * fault is the one for the order of the file, because scenarios record its code and position.
 */
export function firstWindowFault(proof: NamedWindows): ExplainedFault | undefined {
  const fault = windowProofFault(proof);
  if (fault === undefined) {
    return undefined;
  }
  if (fault.code !== 'window.end' || startValueOf(proof) !== 1) {
    return { fault, explanation: explainWindowFault(fault, proof) };
  }

  const reversed = { ...proof, windows: proof.windows.toReversed() };
  const reversedFault = windowProofFault(reversed);
  if (reversedFault === undefined) {
    return undefined;
  }

  const [message, hint] = explainWindowFault(reversedFault, reversed, { isReversed: true });
  return { fault, explanation: [`the proof starts from input 1, but ${message}`, hint] };
}

/** The decision that validity forces in the first window, if it forces one. */
export function startValueOf({ validity, doubles, windows }: WindowProof): number | undefined {
  const members = (windows[0] ?? []).flatMap((index) => doubles[index] ?? []);
  const deciding = validity === 'sender' ? members.filter(({ process }) => process === 0) : members;
  const value = deciding[0]?.input;
  return deciding.every(({ input }) => input === value) ? value : undefined;
}
