import { basename } from 'node:path';
import { CommandError, usageError } from '../../../../commands/framework/command-error.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import type { InputFile } from '../../../../commands/framework/input/input.js';
import type { OrByzantine } from '../../../../commands/model/model-of.js';
import { assertTextbookAnswers } from '../../../../commands/model/question.js';
import type { PageSubject } from '../../../../explorer/subject/subject.js';
import {
  headerIn,
  subjectOfStory,
  subjectOfTrace,
} from '../../../../topics/replication/explore-subject.js';
import { logOptions, subjectOfRun } from '../../../../topics/rollback-recovery/explore-subject.js';
import type { SubjectOptions } from './options.js';
import type { RunFormat } from './run-format.js';

/**
 * Reads a file that holds no proof as the subject of a page:
 * - a `run`, which may be tracing spans or a vector-clock log, is shown as a rollback recovery;
 * - a `replication-trace` (recorded) or a `replication` story (scripted) is shown as Multi-Paxos.
 *
 * Only vector-clock logs can be several files, one for each host.
 * @throws CommandError if the page cannot show it
 */
export async function runSubject(
  context: Context,
  files: readonly InputFile[],
  format: RunFormat,
  options: OrByzantine<SubjectOptions>,
): Promise<PageSubject> {
  context.assertApplicable('file');
  assertTextbookAnswers(options.question, 'this file');
  context.assertApplicable('runFile');

  const file = files[0]!;
  const name = files
    .map((it) => basename(it.name))
    .sort()
    .join(', ');
  const header = await headerIn(context, options.header);
  if (header && logOptions(options))
    throw usageError('--header cannot be used with a vector-clock log');
  if (format !== 'run' && options.crash !== undefined)
    throw usageError('--crash requires a run file');

  const readers = {
    run: () => subjectOfRun(context, files, name, options),
    replication: () => subjectOfStory(file, name),
    'replication-trace': () => subjectOfTrace(context, file, name, header),
  };
  const result = await readers[format]();
  if (result.kind === 'invalid') throw new CommandError(result.diagnostic, file.name);
  return result.subject;
}
