import type { Connector } from '../../similarity/connect/connector.js';
import type { Invalid } from '../../support/input/diagnostic.js';
import { FaultList, unreadableFault } from '../faults/faults.js';
import type { ChainPreview } from '../read/look-ahead.js';
import { readSteps } from '../read/read.js';
import type { ChainHeader } from '../read/step.js';
import { suppliedModel } from '../requirements/requirements.js';
import type { StatementsSummary } from './checked-chain.js';
import { type ChainCheckOptions, run } from './options.js';
import type { StepCheck, StepFindings } from './step-check.js';

/** A chain whose steps have been checked, but whose gaps have not. */
export interface ReadChain extends StepFindings {
  /** Undefined if the error is in or before the model line. */
  readonly check: StepCheck | undefined;
  /** The number of the first process in the text. */
  readonly first: number;
  readonly statements?: StatementsSummary;
  /** The one that has decided the statements' gaps. It may have searched the model already. */
  readonly connector?: Connector;
}

type StartCheck = (header: ChainHeader, options: ChainCheckOptions) => StepCheck;

/**
 * Checks the steps of a text, as they are written or as its statements give them. The code for
 * statements and for threads is loaded on demand, so that it does not slow down every start.
 */
export async function readAndCheck(
  preview: ChainPreview,
  options: ChainCheckOptions,
  startCheck: StartCheck,
): Promise<ReadChain> {
  if (preview.hasStatements) return checkStatedSteps(preview, options, startCheck);
  const { input } = preview;
  const start = (header: ChainHeader): StepCheck => startCheck(header, options);
  const request = { supplied: suppliedModel(options), start };
  const { consumer: check, end } = options.pool
    ? await (await import('./parallel/read-in-blocks.js')).readInBlocks(
        input,
        request,
        options.pool,
      )
    : await readSteps(input, request);
  const checked = check ? check.finish(end) : invalidHeader(end as Invalid);
  return { ...checked, check, first: input.reading.first };
}

export function invalidHeader(error: Invalid): StepFindings {
  const faults = new FaultList();
  faults.add(unreadableFault(error), 0);
  return { faults, links: 0, right: 0 };
}

async function checkStatedSteps(
  { input }: ChainPreview,
  options: ChainCheckOptions,
  startCheck: StartCheck,
): Promise<ReadChain> {
  const { readStatements } = await import('../statements/read-statements.js');
  const { header, text } = await readStatements(input, suppliedModel(options));
  const check = startCheck(header, options);
  const { reading } = input;
  const { first } = reading;
  if (text.kind === 'invalid') return { ...check.finish(text), check, first };
  if (check.isOver) return { ...check.finish({ kind: 'stopped', at: text.end }), check, first };
  const { checkStatements } = await import('./check-statements.js');
  const trial = (): StepCheck => startCheck(header, { ...options, keep: undefined });
  const work = checkStatements(text, reading, check, trial);
  const { findings, ...checked } = await run(options, 'checking statements', work);
  return { ...findings, ...checked, first };
}
