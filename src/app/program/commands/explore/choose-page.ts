import { buildPage } from '../../../../commands/explore/build-page.js';
import { pageFacts } from '../../../../commands/explore/facts.js';
import {
  errorPageFor,
  type ProofPage,
  proofPage,
} from '../../../../commands/explore/proof-page.js';
import { type CommandError, usageError } from '../../../../commands/framework/command-error.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import { type InputFile, openFile, openFor } from '../../../../commands/framework/input/input.js';
import { assertNoOutputAmong } from '../../../../commands/framework/input/joined-input.js';
import { failedAnswer } from '../../../../commands/framework/output/failed-answer.js';
import type { AlgorithmModelOptions, OrByzantine } from '../../../../commands/model/model-of.js';
import { findProof, proofIn } from '../../../../commands/proof/find-proof.js';
import type { PageSubject } from '../../../../explorer/subject/subject.js';
import { isAdversary } from '../../../../model/failures/adversary.js';
import type { Answer } from '../../../../report/answer.js';
import { shellWord } from '../../../../support/text/shell.js';
import { commandOf, loadAlgorithmPage } from '../../../../topics/algorithms/explore.js';
import { logOptions } from '../../../../topics/rollback-recovery/explore.js';
import type { SubjectOptions } from './options.js';
import { type RunFormat, runFormatOf } from './run-format.js';

/* The one place that chooses among the subjects of `explore`: an algorithm, a run or a proof. */

/**
 * The page that a command line asks for.
 * @param isBare whether it has no option but -o. Without a proof, it then asks for the lesson
 * @throws CommandError
 */
export async function choosePage(
  context: Context,
  paths: readonly string[],
  given: GivenOptions,
  { isBare }: { readonly isBare: boolean },
): Promise<Answer & { readonly isLesson?: boolean }> {
  const [path] = paths;
  if (paths.length > 1) await assertLogsOfHosts(context, paths, given);
  if (given.algorithm === undefined) context.assertApplicable('proofPage');
  else if (path === undefined) return pageOfAlgorithm(context, given.algorithm, given);
  const options = proofOptions(given);
  const logs = await logsAt(context, paths, options);
  if (logs.length > 0) {
    const format = options.header === undefined ? 'run' : 'replication-trace';
    return pageOfRun(context, logs, format, options);
  }
  const asked = await findProof(context, 'explore', path, options);
  const { file } = asked;
  const format = file && (await runFormatOf(file));
  if (format) return pageOfRun(context, [file], format, options);
  if (file && options.crash !== undefined) throw usageError('--crash requires a run file');
  const isLesson = isBare && file === undefined;
  const found = isLesson ? proofIn(undefined, 'explore', { ...options, ...LESSON }) : asked;
  if (found.kind === 'none') throw missingSizeError(context, given);
  return { ...(await pageOfProof(context, found, options)), isLesson };
}

async function pageOfProof(
  context: Context,
  found: Parameters<typeof proofPage>[1],
  options: OrByzantine<SubjectOptions>,
): Promise<Answer> {
  const { file } = found;
  const page = await proofPage(context, found, options).catch((failure: unknown) =>
    errorPageFor(failure, options),
  );
  const { subject } = page;
  if (subject.kind === 'ring' || subject.kind === 'run') context.assertApplicable('otherPage');
  else if (options.terminal) {
    if (subject.kind === 'error') return withVerdictLine(outcomeOf(page, true), subject.verdict);
    const { exploreInTerminal } = await import('../../../../commands/explore/terminal.js');
    return {
      ...outcomeOf(page, file !== undefined),
      ...(await exploreInTerminal(context, subject, { step: options.step, file })),
    };
  }
  return answerWith(context, page, file);
}

/** Ends the error of a proof that the terminal cannot show with its verdict. */
function withVerdictLine(failure: Answer, verdict: string | undefined): Answer {
  const line = verdict ? `${verdict}: there is no chain to show\n` : '';
  return { ...failure, stderr: (screen) => `${failure.stderr?.(screen)}${line}` };
}

async function answerWith(context: Context, page: ProofPage, file?: InputFile): Promise<Answer> {
  const { source, error } = page;
  const subject = await withExcerpt(context, page.subject, error?.source ?? file?.name);
  const html = await buildPage(context, subject, await context.pageAssets(), { source });
  return { ...outcomeOf(page, file !== undefined), page: html };
}

/** Adds the line of `source` that the subject's diagnostic points at. */
async function withExcerpt(
  context: Context,
  subject: PageSubject,
  source: string | undefined,
): Promise<PageSubject> {
  if (!('diagnostic' in subject) || !subject.diagnostic?.at || source === undefined) return subject;
  return { ...subject, excerpt: await context.excerpt(source, subject.diagnostic.at) };
}

function outcomeOf({ subject, error }: ProofPage, isOfFile: boolean): Answer {
  if (error) return failedAnswer('explore', error);
  return { outcome: 'holds', facts: isOfFile ? () => pageFacts(subject) : undefined };
}

/** @throws CommandError unless these paths can be the vector-clock logs of one run */
async function assertLogsOfHosts(
  context: Context,
  paths: readonly string[],
  options: GivenOptions,
): Promise<void> {
  await assertNoOutputAmong(paths, context);
  if (options.header !== undefined)
    throw usageError(
      'explore reads only one Raft log or Paxos trace',
      'concatenate the logs, and add "order":"servers" to the header',
    );
  if (logOptions(options) === undefined)
    throw usageError(
      'too many arguments: explore reads one file',
      'add --log if these are the vector-clock logs of several hosts',
    );
}

/** Opens the files if an option says that they are logs. @throws CommandError for an algorithm */
async function logsAt(
  context: Context,
  paths: readonly string[],
  options: OrByzantine<SubjectOptions>,
): Promise<readonly InputFile[]> {
  const logs: InputFile[] = [];
  for (const path of paths) {
    if (/\.(py|[cm]?[jt]s)$/.test(path))
      throw usageError(
        'this file is an algorithm, but explore expects a chain, a proof, a run or a log',
        'test it with "sameview refute FILE -n 4 -f 2", or step through it with --algorithm FILE',
      );
    if (options.header !== undefined) logs.push(await openFile(context, path));
    else if (logOptions(options)) logs.push(await openFor(context, path, 'explore --log'));
  }
  return logs;
}

const LESSON = { processes: 4, faulty: 2, opensOn: 'lesson' } as const;

async function pageOfAlgorithm(
  context: Context,
  algorithm: string,
  given: GivenOptions,
): Promise<Answer> {
  context.assertApplicable('otherPage');
  const { processes, faulty } = given;
  if (processes === undefined || faulty === undefined) throw missingSizeError(context, given);
  context.assertApplicable('generated');
  const { algorithmPage } = await loadAlgorithmPage();
  return {
    outcome: 'holds',
    page: await algorithmPage(context, algorithm, { ...given, processes, faulty }),
  };
}

async function pageOfRun(
  context: Context,
  files: readonly InputFile[],
  format: RunFormat,
  options: OrByzantine<SubjectOptions>,
): Promise<Answer> {
  context.assertApplicable('otherPage');
  const { runSubject } = await import('./run-subject.js');
  const page = await runSubject(context, files, format, options).then(
    (subject) => ({ subject }),
    (failure: unknown) => errorPageFor(failure, options),
  );
  return answerWith(context, page, files[0]);
}

type GivenOptions = Omit<SubjectOptions, 'failures'> & Pick<AlgorithmModelOptions, 'failures'>;

/**
 * The options for a page without an algorithm, in which Byzantine failures are called `lying`.
 * @throws CommandError
 */
function proofOptions({ failures, ...others }: GivenOptions): OrByzantine<SubjectOptions> {
  if (failures === 'byzantine') return { ...others, failures: 'lying' };
  if (failures !== undefined && isAdversary(failures))
    throw usageError(
      `--failures ${failures} requires --algorithm`,
      'the lower bound does not hold in this failure model, so there is no chain to show',
    );
  return { ...others, failures };
}

/** Names whichever of -n and -f is missing, and completes the command with a size that works. */
function missingSizeError(context: Context, options: GivenOptions): CommandError {
  // An option that needs a file is the more likely mistake.
  context.assertApplicable('generated');
  const { processes, faulty, rounds, failures = 'crash', algorithm } = options;
  const missing = [processes === undefined && '-n', faulty === undefined && '-f'].filter(Boolean);
  const f = faulty ?? Math.max(1, (processes ?? 4) - 2);
  const program = commandOf(algorithm ?? '');
  const option = program === undefined ? '--algorithm' : '--exec';
  const words = [
    'sameview explore',
    options.terminal && '--terminal',
    algorithm !== undefined && `${option} ${shellWord(program ?? algorithm, context.shell)}`,
    `-n ${processes ?? f + 2} -f ${f}`,
    rounds !== undefined && `-r ${rounds}`,
    failures !== 'crash' && `--failures ${failures}`,
  ];
  return usageError(`missing ${missing.join(' and ')}`, `try: ${words.filter(Boolean).join(' ')}`);
}
