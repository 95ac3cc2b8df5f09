import { createReadStream, existsSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { type CommandError, usageError } from '../../../../commands/framework/command-error.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import { MANIFEST } from '../../../../commands/framework/input/file-kind.js';
import { isWithin, realPathOf } from '../../../../scenario/permissions.js';
import type { CommandReport, PipelineResult } from '../../../../scenario/pipeline.js';
import { PROOF_FILE, readProofComments } from '../../../../scenario/proof-comments.js';
import { shellWord } from '../../../../support/text/shell.js';
import { commandsByFile } from './coverage.js';
import { isProofFile } from './files.js';
import { pathsNamedByScenarios } from './named-paths.js';
import { isFolder, readFilesAt } from './paths.js';

/** These commands succeed in showing a proof that is not accepted. */
const SHOWING_COMMANDS = new Set(['draw', 'expand']);

/** A pipeline that is being recorded as the scenario in `folder`. */
interface Recording {
  readonly folder: string;
  readonly commands: readonly (readonly string[])[];
  readonly result: PipelineResult;
  /** Runs `check` on a file, under the limits of a scenario. */
  readonly check: (path: string) => Promise<CommandReport | undefined>;
}

/**
 * A scenario that draws or expands a proof counts as its check. So a proof that is not accepted
 * must be marked as intended elsewhere, or recording its figure would hide the mistake.
 * @throws CommandError
 */
export async function assertDrawnProofsAreIntended(
  context: Context,
  { folder, commands, result, check }: Recording,
): Promise<void> {
  for (const [index, report] of result.reports.entries()) {
    const [name = ''] = commands[index] ?? [];
    const proofs = SHOWING_COMMANDS.has(name) ? filesReadBy(report) : [];

    for (const proof of proofs) {
      if (await hasExpectComment(proof)) {
        continue;
      }
      const isAccepted = acceptanceIn(report) ?? !isFailedCheck(await check(proof));
      if (!isAccepted && !(await hasOwnScenario(context, proof, folder))) {
        throw notAcceptedError(context, proof);
      }
    }
  }
}

/** A command that cannot parse its file names it only as the cause of that error. */
function filesReadBy({ inputs = [], cause }: CommandReport): readonly string[] {
  const paths = new Set(cause ? [...inputs, cause.source] : inputs);
  // A chain in quotes and the name of an execution are inputs too, but no files.
  return [...paths].filter((path) => existsSync(path) && statSync(path).isFile());
}

async function hasExpectComment(proof: string): Promise<boolean> {
  return PROOF_FILE.test(proof) && (await readProofComments(createReadStream(proof))) !== undefined;
}

/** Returns undefined if the command has no verdict, as when it draws the start of a long proof. */
function acceptanceIn({ facts = {}, exit, cause }: CommandReport): boolean | undefined {
  const { status } = facts;
  if (status !== undefined && status !== 'undecided') {
    return status === 'proof';
  }
  return exit !== 0 && cause !== undefined ? false : undefined;
}

/** Without a verdict, the proof stays unchecked, which `scenarios` reports itself. */
function isFailedCheck(report: CommandReport | undefined): boolean {
  return report?.exit === 1;
}

/** Whether a JSON scenario, other than a figure or the one in `folder`, expects its verdict. */
async function hasOwnScenario(context: Context, proof: string, folder: string): Promise<boolean> {
  const roots = isWithin('.', folder) ? ['.'] : ['.', dirname(folder)];
  const files = await Promise.all(roots.filter(isFolder).map((root) => readFilesAt(context, root)));
  const replaced = resolve(join(folder, MANIFEST));
  const others = files
    .flat()
    .filter((file) => !isProofFile(file) && resolve(file.path) !== replaced);

  const realPath = await realPathOf(resolve(proof));
  const namedPaths = await pathsNamedByScenarios(context, others);
  const coverage = commandsByFile([{ path: proof, kind: 'proof', realPath }], namedPaths);
  return (coverage.get(realPath) ?? []).some((command) => !SHOWING_COMMANDS.has(command));
}

function notAcceptedError({ shell }: Context, proof: string): CommandError {
  const marking = PROOF_FILE.test(proof)
    ? 'state its verdict in a first line such as "# expect: rejected"'
    : 'first record a scenario that checks it';
  return usageError(
    `nothing was saved, because ${proof} is not an accepted proof`,
    `if that is intended, ${marking}; to see why, run: sameview check ${shellWord(proof, shell)}`,
  );
}
