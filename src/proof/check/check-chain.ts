import { openInput, type TextSource } from '../../support/input/input.js';
import { LINE_FEED } from '../../support/input/lines.js';
import { Reading } from '../../support/input/reading.js';
import { explainFault } from '../faults/explain-fault.js';
import { faultyChain } from '../faults/faults.js';
import { type ChainPreview, lookAhead, MAX_LINES_IN_PIECES } from '../read/look-ahead.js';
import type { ChainHeader } from '../read/step.js';
import { RequirementCheck } from '../requirements/requirement-check.js';
import { claimOf, settleQuestion, suppliedModel } from '../requirements/requirements.js';
import type { CheckedChain } from './checked-chain.js';
import { GapList } from './gaps.js';
import { KeptSteps } from './kept-steps.js';
import { LinkCheck } from './links.js';
import type { ChainCheckOptions } from './options.js';
import { readAndCheck } from './read-and-check.js';
import { decideGapsOf, statusOf } from './status.js';
import { StepCheck } from './step-check.js';

/**
 * Reads a chain in any format, and checks it. Whatever shows, expands, grades or reports a chain
 * file gets it from here, together with its status. A plain chain is checked while it is read.
 */
export async function checkChain(
  source: TextSource,
  asked: ChainCheckOptions,
): Promise<CheckedChain> {
  // 1. The start of the text shows whether it has statements, and whether it can have another size.
  const asWritten = withOwnSize(asked);
  const preview = await lookAhead(await openInput(source), suppliedModel(asWritten));
  const options = (await canBeResized(preview, asked)) ? asked : asWritten;
  const { reading } = preview.input;
  const hasPieces = !reading.isStrict && isInShortPieces(preview);
  const kept = preview.whole && {
    text: preview.whole,
    reading: reading.withoutNotes(),
    options: asked,
    hasPieces,
  };
  const isInPieces = hasPieces && !asked.asStatements && (await isProofInPieces(preview, options));
  if (isInPieces) reading.note(preview.secondPieceAt!, IN_PIECES);
  const hasStatements = preview.hasStatements || isInPieces || asked.asStatements === true;

  // 2. Either kind gives a header and steps, each of which goes through the parts below.
  const read = await readAndCheck({ ...preview, hasStatements }, options, startCheck);

  for (const guess of read.check?.parts.gaps.guesses.values() ?? []) reading.guess(guess);
  // 3. The gaps were only collected so far. Each is now found to be true, false or undecided.
  const gaps = await decideGapsOf(read, options);

  // 4. The faults and the gaps give the status. For a sketch, the kernel checks the filled gaps.
  return statusOf(read, gaps, options, kept);
}

/** The parts of a check: a step is a link or a gap, meets the requirements, and may be kept. */
export function startCheck(header: ChainHeader, options: ChainCheckOptions): StepCheck {
  const { model, requirements } = settleQuestion(options, header);
  const parts = {
    links: new LinkCheck(model, requirements.claim),
    gaps: new GapList(model, options.gaps !== 'reject'),
    requirements: new RequirementCheck(model, requirements),
    kept: options.keep && new KeptSteps(options.keep(model, header.definitions)),
  };
  return new StepCheck(header, parts, options.all ?? false);
}

function withOwnSize(options: ChainCheckOptions): ChainCheckOptions {
  const { replacesN, ...requirements } = options.requirements ?? {};
  return replacesN ? { ...options, requirements } : options;
}

/** Whether the text states another n than the required one, but its executions fit any n. */
async function canBeResized(
  { model, whole, input: { reading } }: ChainPreview,
  { requirements = {}, perform }: ChainCheckOptions,
): Promise<boolean> {
  const processes = requirements.model?.n;
  if (!requirements.replacesN || !whole || !model || model.n === processes) return false;
  const input = await openInput(whole, new Reading(reading.isStrict, reading.first));
  const trial = { requirements, processes, perform, gaps: 'decide' } as const;
  const read = await readAndCheck(await lookAhead(input, suppliedModel(trial)), trial, startCheck);
  if (read.faults.isEmpty) return true;
  const [fault] = faultyChain(read, model, read.first, false).faults;
  return explainFault(fault, model, requirements, 'few').code !== 'execution.inputs-length';
}

const IN_PIECES =
  'this line does not continue the chain, so the file was read as separate statements';

function isInShortPieces({ hasStatements, secondPieceAt, whole }: ChainPreview): boolean {
  if (hasStatements || !secondPieceAt || !whole) return false;
  return whole.subarray(0, -1).filter((it) => it === LINE_FEED).length < MAX_LINES_IN_PIECES;
}

/**
 * Whether a short plain chain whose pieces do not join proves what was asked if they are read as
 * statements. Anything less keeps its error, whose cause `advice/pieces.ts` then finds.
 */
async function isProofInPieces(
  preview: ChainPreview,
  options: ChainCheckOptions,
): Promise<boolean> {
  const whole = preview.whole!;
  const input = await openInput(whole, preview.input.reading.withoutNotes());
  const trial = { ...options, all: false, keep: undefined };
  const asStatements = { input, whole, hasStatements: true };
  const { check, faults, verdict } = await readAndCheck(asStatements, trial, startCheck);
  if (!check || !verdict || !faults.isEmpty || check.parts.gaps.gaps.length > 0) return false;
  const { from, to } = check.parts.requirements.required;
  return Boolean(from && to) || claimOf(verdict.model, verdict.start, verdict.end) === 'bound';
}
