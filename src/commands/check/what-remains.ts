import type { CheckedChain } from '../../proof/check/checked-chain.js';
import type { NextStep } from '../../proof/next/next-step.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';
import type { CheckerAnswer } from './checker-answer.js';
import type { CheckerSettings } from './request.js';
import { isInQuotes } from './warnings.js';

interface CheckedFile {
  readonly file: InputFile;
  readonly checked: CheckedChain;
}

/** Adds the open goals of an unfinished chain to its answer, and with `--next` the next line. */
export async function withWhatRemains(
  context: Context,
  answer: CheckerAnswer,
  { file, checked }: CheckedFile,
  settings: CheckerSettings,
): Promise<CheckerAnswer> {
  if (checked.status === 'proof') {
    return answer;
  }

  // An answer shows only one fix, and the fix for an error comes before the next line.
  const hasFix = answer.data.diagnostics.some(({ fix }) => fix);
  const withLine = settings.next === true && !hasFix;
  const next = await nextStepToShow({ file, checked }, { ...settings, withLine });
  if (withLine && !next?.fix) {
    await context.note(`note: ${whyNoLine(file, settings)}\n`);
  }
  if (next === undefined) {
    return answer;
  }

  const { withNextStep } = await import('../../report/chain/next-step.js');
  return withNextStep(answer, next);
}

async function nextStepToShow(
  { file, checked }: CheckedFile,
  { hints, withLine }: CheckerSettings & { readonly withLine: boolean },
): Promise<NextStep | undefined> {
  if (hints === 'few' || isInQuotes(file)) {
    return undefined;
  }
  const { planNextStep, stopsShort } = await import('../../proof/next/plan-next-step.js');
  return withLine || stopsShort(checked) ? planNextStep(checked, { withLine }) : undefined;
}

function whyNoLine(file: InputFile, { hints }: CheckerSettings): string {
  if (hints === 'few') {
    return '--next has no effect with --hints few';
  }
  if (isInQuotes(file)) {
    return '--next continues a file, but not a chain in quotes';
  }
  return (
    `--next found no next line for ${file.name}; it continues a chain without gaps that is to ` +
    'prove the bound for consensus with crashes'
  );
}
