import type { CheckedChain } from '../../proof/check/checked-chain.js';
import type { Continuation } from '../../proof/next/plan-next-step.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';
import type { CheckerAnswer } from './checker-answer.js';
import type { CheckerSettings } from './request.js';
import { isInQuotes } from './warnings.js';

/** How a chain can go on, either from its end or from before its first invalid step. */
export interface Remainder extends Continuation {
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

  const { continuationOf, stopsShort } = await import('../../proof/next/plan-next-step.js');
  const isAtEnd = stopsShort(checked);
  return isAtEnd || withLine
    ? { ...(await continuationOf(checked, { withLine })), isAtEnd }
    : undefined;
}

/** An author who gets the next line at the end wants to go on, and not to edit valid links. */
export function replacesFix(remainder: Remainder | undefined): boolean {
  return remainder?.isAtEnd === true && remainder.next?.fix !== undefined;
}

/** The next line is also better than a fix that makes a sketch, which `--next` cannot continue. */
export async function replacesSketchFix(
  remainder: Remainder | undefined,
  checked: CheckedChain,
  { data }: CheckerAnswer,
): Promise<boolean> {
  const fix = data.diagnostics[0]?.fix;
  if (!fix || !remainder?.next?.fix || checked.status !== 'rejected' || !checked.source) {
    return false;
  }
  const { makesSketch } = await import('../../proof/fix/makes-sketch.js');
  return makesSketch(checked.source, fix.edits);
}

/** Adds what remains to an answer, unless that answer has a fix for an invalid step. */
export async function withRemainder(
  answer: CheckerAnswer,
  remainder: Remainder | undefined,
): Promise<CheckerAnswer> {
  if (remainder?.next === undefined || (hasFix(answer) && !remainder.isAtEnd)) {
    return answer;
  }
  const { withNextStep } = await import('../../report/chain/next-step.js');
  return withNextStep(answer, remainder.next);
}

/** Says why `--next` has shown no line, or what its line cannot repair, unless there is a fix. */
export async function noteOnNextLine(
  context: Context,
  file: InputFile,
  remainder: Remainder | undefined,
  answer: CheckerAnswer,
  settings: CheckerSettings,
): Promise<void> {
  if (hasFix(answer)) {
    return;
  }

  const [error] = answer.data.diagnostics;
  if (answer.data.next?.fix === undefined) {
    await context.note(`note: ${whyNoLine(file, remainder, settings)}\n`);
  } else if (error?.at && error.code.startsWith('execution.')) {
    await context.note(
      `note: the execution on line ${error.at.line} does not exist in this model, so no added ` +
        'line can lead to it; change it or delete it\n',
    );
  }
}

function hasFix({ data }: CheckerAnswer): boolean {
  return data.diagnostics.some(({ fix }) => fix !== undefined);
}

function whyNoLine(
  file: InputFile,
  remainder: Remainder | undefined,
  { hints }: CheckerSettings,
): string {
  if (hints === 'few') {
    return '--next has no effect with --hints few';
  }
  if (isInQuotes(file)) {
    return '--next continues a file, but not a chain in quotes';
  }
  return `--next found no next line for ${file.name}; ${remainder?.obstacle}`;
}
