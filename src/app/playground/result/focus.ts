import { EXIT } from '../../../commands/framework/host/host.js';
import type { ProgramOutput, VerdictSummary } from '../program.js';
import { isInLine, pathIn, type Session, subjectOf } from '../session.js';

type Commands = readonly (readonly string[])[];

/** A result as it is shown next to one file. */
export interface Focus extends VerdictSummary {
  /** What the outcome is about, if that is not the file on the screen. */
  readonly subject?: string;
  /** The other files that have failed, with their outcomes. */
  readonly failures: readonly (readonly [name: string, outcome: VerdictSummary])[];
}

/** Picks the outcome of the file on the screen, and lists the failures of the others. */
export function focusOn(file: string | undefined, session: Session, output: ProgramOutput): Focus {
  const { exit, verdict, fileResults = new Map<string, VerdictSummary>() } = output;
  const failures = [...fileResults].filter(
    ([name, outcome]) => name !== file && outcome.exit !== EXIT.holds,
  );
  const own = file === undefined ? undefined : fileResults.get(file);
  if (own) return { ...own, failures };

  const isAboutFile = file === undefined || (fileResults.size === 0 && isInLine(session, file));
  if (isAboutFile) return { exit, verdict, missing: output.missing, goals: output.goals, failures };

  // The command's verdict is that of a file which has failed, and may not even exist.
  const [failure, ...others] = failures;
  if (failure) {
    const [subject, outcome] = failure;
    return { exit: outcome.exit, verdict: outcome.verdict, subject, failures: others };
  }

  const subject = subjectOf(session);
  const missing = fileResults.size === 0 ? output.missing : undefined;
  return { exit, verdict, subject, missing, failures };
}

/** Narrows commands that check several files to one of them, to draw or explore that file. */
export function commandsFor(
  file: string | undefined,
  commands: Commands,
  output: ProgramOutput | undefined,
): Commands {
  const results = output?.fileResults;
  if (file === undefined || !results?.has(file)) return commands;

  const [name = '', ...words] = commands.at(-1) ?? [];
  return [[name, `./${file}`, ...words.filter((word) => !results.has(pathIn(word)))]];
}
