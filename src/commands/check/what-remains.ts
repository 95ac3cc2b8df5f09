import type { CheckedChain } from '../../proof/check/checked-chain.js';
import type { KeptStep, StepKeeper } from '../../proof/check/kept-steps.js';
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

/** The next line is also better than a fix that makes a sketch, which `--next` cannot continue. */
export async function replacesSketchFix(
  remainder: Remainder | undefined,
  checked: CheckedChain,
  { data }: CheckerAnswer,
): Promise<boolean> {
  const fix = data.diagnostics[0]?.fix;
  if (!fix || !remainder?.next.fix || checked.status !== 'rejected' || !checked.source) {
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
  if (remainder === undefined || (hasFix(answer) && !remainder.isAtEnd)) {
    return answer;
  }
  const { withNextStep } = await import('../../report/chain/next-step.js');
  return withNextStep(answer, remainder.next);
}

/** Says why `--next` has shown no line, or what its line cannot repair, unless there is a fix. */
export async function noteOnNextLine(
  context: Context,
  file: InputFile,
  checked: CheckedChain,
  answer: CheckerAnswer,
  settings: CheckerSettings,
): Promise<void> {
  if (hasFix(answer)) {
    return;
  }

  const [error] = answer.data.diagnostics;
  if (answer.data.next?.fix === undefined) {
    await context.note(`note: ${await whyNoLine(file, checked, settings)}\n`);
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

async function whyNoLine(
  file: InputFile,
  checked: CheckedChain,
  { hints }: CheckerSettings,
): Promise<string> {
  if (hints === 'few') {
    return '--next has no effect with --hints few';
  }
  if (isInQuotes(file)) {
    return '--next continues a file, but not a chain in quotes';
  }

  const reason =
    (await adviceOnStart(checked)) ??
    'it only continues an unfinished chain for consensus with crashes that has no gaps, and ' +
      'starts with equal inputs and no failures';
  return `--next found no next line for ${file.name}; ${reason}`;
}

/** Says what to add above a chain that starts with equal inputs, but with a crash. */
async function adviceOnStart(checked: CheckedChain): Promise<string | undefined> {
  const source = 'source' in checked ? checked.source : undefined;
  if (source === undefined || checked.statements?.isPath || checked.requirements.from) {
    return undefined;
  }

  const { checkAgain } = await import('../../proof/advice/pieces.js');
  const { steps } = await checkAgain(source, { all: false, pool: undefined, keep: keepFirstStep });
  const [start] = steps;
  if (!start || start.execution.crashes.length === 0 || new Set(start.execution.inputs).size > 1) {
    return undefined;
  }
  const inputs = start.execution.inputs.join('');
  return (
    `it only continues a chain that starts without failures, so add ${inputs} ` +
    `above line ${start.at.line}, and put ~ before the execution on that line`
  );
}

function keepFirstStep(): StepKeeper {
  const steps: KeptStep[] = [];
  return {
    steps,
    add(step) {
      steps.push(step);
      return false;
    },
  };
}
