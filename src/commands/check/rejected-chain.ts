import { forcedValue } from '../../kernel/chain/problem.js';
import type { Rejected } from '../../kernel/chain/verdict.js';
import { type Model, modelFault } from '../../kernel/model/model.js';
import { adviseOn, type ChainAdvice, withFix } from '../../proof/advice/advise.js';
import { checkAgain } from '../../proof/advice/pieces.js';
import type { RejectedChain } from '../../proof/check/checked-chain.js';
import { codeOf, isUnparsed, positionOf } from '../../proof/faults/faults.js';
import type { CheckAnswer } from '../../report/answer.js';
import { allFaultsAnswer, faultAnswer, firstFaultAnswer } from '../../report/chain/check-answer.js';
import { NEEDS_STANDARD_VALIDITY } from '../../report/chain/conclusion.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import { readableText } from '../../support/input/bytes.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import type { Input } from '../../support/input/input.js';
import { Reading } from '../../support/input/reading.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';
import type { CheckOptions } from './options.js';
import { saveResult } from './result-file.js';

/** The answer for a rejected chain. The search for a fix is only run for its first error. */
export async function rejectedAnswer(
  context: Context,
  { name: file, input }: InputFile,
  checked: RejectedChain,
  options: CheckOptions,
): Promise<CheckAnswer> {
  const { hints, all } = options;
  const advice = await adviseOn(checked, hints);
  const { faulty, gaps, model, first, statements } = advice.shown;
  const [fault] = faulty.faults;
  const diagnostic = await firstDiagnostic(advice, input, options);
  const invalid = faultAnswer({ kind: 'invalid', file, expected: 'a chain', diagnostic });
  if (model === undefined || (!all && isUnparsed(faulty))) return invalid;
  if (all) return allFaultsAnswer(file, faulty, advice.diagnostics.with(0, diagnostic));
  const step = hints === 'all' && fault.kind === 'rejected' && !fault.isGap ? fault : undefined;
  const isInPieces = advice.shown !== checked;
  const form = isInPieces
    ? 'pieces'
    : statements?.isPath
      ? 'statements'
      : gaps.length > 0
        ? 'sketch'
        : 'chain';
  const answer = firstFaultAnswer(
    { file, diagnostic, model, links: faulty.right, form },
    step,
    first,
  );
  // Pieces that do not join are no chain, whatever the reason is.
  if (isInPieces) return { ...invalid, text: answer.text! };
  await saveResult(context, options, model, advice.diagnostics[0]);
  return answer;
}

/** Adds a fix, or else the hints that name an option, which the library's diagnostics do not. */
async function firstDiagnostic(
  advice: ChainAdvice,
  input: Input,
  options: CheckOptions,
): Promise<Diagnostic> {
  const { shown, hasCause } = advice;
  const [plain] = advice.diagnostics;
  const [fault] = shown.faulty.faults;
  const adding = (hint: string): Diagnostic => ({
    ...plain,
    hint: plain.hint ? `${plain.hint}; ${hint}` : hint,
  });
  if (fault.kind === 'unreadable' && fault.lacksModel && !hasCause && input.reading.expectsHeader)
    return { ...plain, hint: `${plain.hint}, or pass -n and -f` };
  const strictness = options.strict && (await strictHint(shown, input));
  if (strictness) return adding(strictness);
  if (options.hints === 'few') return plain;
  const fixed = options.skipsFix ? plain : await withFix(advice);
  const validity =
    !fixed.fix &&
    fault.kind === 'rejected' &&
    !whyNoProof(shown.model!) &&
    validityHint(fault.rejected, shown.model!);
  return validity ? adding(validity) : fixed;
}

/** Says so if a chain has its first error only because of `--strict`. */
async function strictHint(
  {
    faulty: {
      faults: [fault],
    },
    source,
  }: RejectedChain,
  input: Input,
): Promise<string | undefined> {
  if (codeOf(fault) === 'claim.gap' || (fault.kind === 'rejected' && fault.isGap))
    return '--strict forbids gaps, unless you add --allow-gaps';
  if (fault.kind !== 'unreadable') return undefined;
  if (lacksHeader(input)) return '--strict forbids lenient syntax, such as a missing header';
  if (source === undefined) return undefined;
  const lenient = await checkAgain(
    { ...source, reading: new Reading(false, source.reading.first) },
    { all: false },
  );
  const other = lenient.status === 'rejected' ? lenient.faulty.faults[0] : undefined;
  const isStillWrong =
    other?.kind === 'unreadable' && positionOf(other)?.line === positionOf(fault)?.line;
  return isStillWrong ? undefined : 'this is only an error because --strict forbids lenient syntax';
}

/** Standard validity allows more ends than the textbook's α^0 and α^n. */
function validityHint(rejected: Rejected | undefined, model: Model): string | undefined {
  if (model.problem || !rejected?.execution || !rejected.fault.code.startsWith('claim.'))
    return undefined;
  const standard = { ...model, problem: { validity: 'unanimous' } } as const;
  const forced = modelFault(standard) ? undefined : forcedValue(standard, rejected.execution);
  if (rejected.fault.code === 'claim.end')
    return forced === 1 ? `the chain ${NEEDS_STANDARD_VALIDITY}` : undefined;
  const hint =
    'under standard validity (--problem consensus), either end may be any execution whose ' +
    'inputs are all equal';
  return forced === undefined ? undefined : hint;
}

/** Whether a text has links, but nothing like a header. */
function lacksHeader({ isJson, head }: Input): boolean {
  const start = readableText(head);
  return !isJson && /[~≈]|\\sim/.test(start) && !/sameview|\0/i.test(start);
}
