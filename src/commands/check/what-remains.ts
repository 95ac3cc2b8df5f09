import type { CheckedChain } from '../../proof/check/checked-chain.js';
import type { NextStep } from '../../proof/next/next-step.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';
import type { CheckerAnswer } from './checker-answer.js';
import type { CheckerSettings } from './request.js';
import { isInQuotes } from './warnings.js';

/** How a chain can go on, either from its end or from before its first invalid step. */
export interface Remainder {
  readonly next: NextStep;
  readonly isAtEnd: boolean;
}

/** Plans the open goals of an unfinished chain, and with `--next` the next line of any chain. */
export async function whatRemains(
  file: InputFile,
  checked: CheckedChain,
  { hints, next: withLine }: CheckerSettings,
): Promise<Remainder | undefined> {
  if (checked.status === 'proof' || hints === 'few' || isInQuotes(file)) {
    return undefined;
  }

  const { planNextStep, stopsShort } = await import('../../proof/next/plan-next-step.js');
  const isAtEnd = stopsShort(checked);
  const next = isAtEnd || withLine ? await planNextStep(checked, { withLine }) : undefined;
  return next && { next, isAtEnd };
}

/** An author who gets the next line at the end wants to go on, and not to edit valid links. */
export function replacesFix(remainder: Remainder | undefined): boolean {
  return remainder?.isAtEnd === true && remainder.next.fix !== undefined;
}

/** Adds what remains to an answer, unless that answer has a fix for an invalid step. */
export async function withRemainder(
  answer: CheckerAnswer,
  remainder: Remainder | undefined,
): Promise<CheckerAnswer> {
  if (remainder === undefined || (hasFix(answer) && !remainder.isAtEnd)) {
    return answer;
  }
  const { withNextStep } = await import('../../report/chain/next-step.js');
  return withNextStep(answer, remainder.next);
}

/** Says why `--next` has shown no line, unless the answer has another fix. */
export async function noteMissingLine(
  context: Context,
  file: InputFile,
  answer: CheckerAnswer,
  settings: CheckerSettings,
): Promise<void> {
  if (!hasFix(answer) && answer.data.next?.fix === undefined) {
    await context.note(`note: ${whyNoLine(file, settings)}\n`);
  }
}

function hasFix({ data }: CheckerAnswer): boolean {
  return data.diagnostics.some(({ fix }) => fix !== undefined);
}

function whyNoLine(file: InputFile, { hints }: CheckerSettings): string {
  if (hints === 'few') {
    return '--next has no effect with --hints few';
  }
  if (isInQuotes(file)) {
    return '--next continues a file, but not a chain in quotes';
  }
  return (
    `--next found no next line for ${file.name}; it only continues an unfinished chain for ` +
    'consensus with crashes that starts with equal inputs and has no gaps'
  );
}
