import { basename } from 'node:path';
import type { ChainSource } from '../../explorer/editable-text.js';
import { generatedChainSubject } from '../../explorer/subject/generated-chain.js';
import { givenChainSubject } from '../../explorer/subject/given-chain.js';
import { givenProofSubject } from '../../explorer/subject/given-proof.js';
import { recoverySubject } from '../../explorer/subject/recovery.js';
import type { PageSubject, SubjectResult } from '../../explorer/subject/subject.js';
import { replicationSubject, traceSubject } from '../../explorer/subject/trace.js';
import type { Model } from '../../kernel/model/model.js';
import { type Chain, stepsFrom } from '../../lower-bound/chain/chain.js';
import { length } from '../../lower-bound/chain/derivation.js';
import { textbookModelFor } from '../../lower-bound/generate/construction.js';
import type { Strategy } from '../../lower-bound/generate/strategy.js';
import { readProof } from '../../lower-bound/proof/format/read.js';
import { TextWriter } from '../../lower-bound/write/text-writer.js';
import { problemName } from '../../model/problem/describe.js';
import { recordTrace } from '../../replication/trace/recorded-trace.js';
import { impossibility } from '../../report/chain/conclusion.js';
import { capitalize } from '../../text/capitalize.js';
import { groupedCount } from '../../text/count.js';
import { DEFAULT_NAMES, type Names } from '../../text/names.js';
import { assertExpandable } from '../chain/described-chain.js';
import { problemChain } from '../chain/problem-chain.js';
import { CommandError, usageError } from '../framework/command-error.js';
import type { Context } from '../framework/context.js';
import { type InputFile, openFile, openFor } from '../framework/input.js';
import { assertApplicable } from '../framework/option-rules.js';
import { type FigureNameOptions, figureNames } from '../options/figure-names.js';
import { logOptions } from '../options/log.js';
import type { OrByzantine } from '../options/model.js';
import { assertSameProblem, assertTextbookAnswers } from '../options/problem.js';
import { modelRequirements, optionsForFile } from '../options/requirements.js';
import { headerIn } from '../options/trace.js';
import { checkProof, type ProofModelOptions, proofModel } from '../proof/check-proof.js';
import { crashedRun } from '../recover/names.js';
import { readNamedRun } from '../recover/run-file.js';
import { playStoryFile } from '../replicate/story.js';
import type { SubjectOptions } from './options.js';
import { ringSubject } from './ring-subject.js';
import { editorSource, withText } from './source-text.js';

/**
 * Reads a file as the subject of an `explore` page, which is the data that the page shows.
 * @throws CommandError if the page cannot show it
 */
export async function fileSubject(
  context: Context,
  path: string,
  given: OrByzantine<SubjectOptions>,
): Promise<{ subject: PageSubject; source?: ChainSource | undefined }> {
  const file = await (given.header === undefined
    ? openFor(context, path, logOptions(given) ? 'explore --log' : 'explore')
    : openFile(context, path));
  const options = optionsForFile(given, file.input.format?.name);
  const { name: format = 'chain' } = file.input.format ?? {};
  // The file's format or --failures selects the proof that Byzantine agreement needs n > 3f.
  if (format === 'windows' || options === undefined)
    return { subject: await ringSubject(given, file) };
  const isChain = format === 'chain' && !given.header && !logOptions(given);
  assertApplicable(options, 'file');
  if (!isChain) {
    assertTextbookAnswers(given.question, 'this file');
    assertApplicable(options, format === 'proof' ? 'proofFile' : 'runFile');
  }
  file.input.reading.first = options.first ?? 0;
  const { input, text } = await withText(file.input, isChain);
  const result = await subjectOf(context, { ...file, input }, options);
  if (result.kind === 'invalid') throw new CommandError(result.diagnostic, file.name);
  const { subject } = result;
  if (subject.kind !== 'given') return { subject };
  if (isChain) assertSameProblem(subject.model, given.question);
  return { subject, source: editorSource(path, text, subject, options) };
}

/**
 * Reads a file according to its format:
 * - a `run`, tracing `spans` or a vector-clock log is shown as a rollback recovery;
 * - a `replication-trace` (recorded) or a `replication` story (scripted) is shown as Multi-Paxos;
 * - a `proof` is expanded into its chain, and anything else is read as a chain.
 */
async function subjectOf(
  context: Context,
  file: InputFile,
  options: SubjectOptions,
): Promise<SubjectResult> {
  const name = basename(file.name);
  const header = await headerIn(context, options.header);
  if (header && logOptions(options))
    throw usageError('--header cannot be used with a vector-clock log');
  const format = header ? 'replication-trace' : file.input.format?.name;
  if (logOptions(options) || format === 'run' || format === 'spans') {
    const run = await readNamedRun(context, [file], options);
    return recoverySubject(
      options.crash === undefined ? run : crashedRun(run, options.crash),
      name,
    );
  }
  if (options.crash !== undefined) throw usageError('--crash requires a run file');
  if (format === 'replication-trace') {
    const trace = await recordTrace(file.input, { header });
    return trace.kind === 'invalid' ? trace : traceSubject(trace, name);
  }
  if (format === 'proof')
    return { kind: 'subject', subject: await proofSubject(context, file, options) };
  return format === 'replication'
    ? replicationSubject(await playStoryFile(file), name)
    : givenChainSubject(file.input, name, modelRequirements(options), options);
}

/** The maximum number of links on a page. */
const MAX_LINKS = 19_999n;

/** @throws CommandError if the proof is not accepted */
async function proofSubject(
  context: Context,
  { name, input }: InputFile,
  options: ProofModelOptions & FigureNameOptions,
): Promise<PageSubject> {
  const read = await readProof(input);
  if (read.kind === 'invalid') throw new CommandError(read.diagnostic, name);
  const result = await checkProof(context, name, read, proofModel(read.model, options, name));
  if (result.kind !== 'accepted') throw new CommandError(result.diagnostic, name);
  assertExpandable(result.verdict.model);
  const names = figureNames({
    ...options,
    first: options.first ?? (input.reading.first || undefined),
  });
  return givenProofSubject(basename(name), read.proof, result.verdict, names);
}

/**
 * The page for a problem other than plain consensus, such as broadcast. A chain that is too long
 * for a page is replaced by the textbook chain, which the page builds on demand, and which proves
 * the same.
 * @throws CommandError
 */
export async function problemSubject(
  context: Context,
  model: Model,
  strategy: Strategy,
  names: Names | undefined,
): Promise<PageSubject> {
  const chain = await problemChain(context, model, strategy);
  const links = length(chain.derivation);
  const textbookModel = links > MAX_LINKS && textbookModelFor(model, strategy);
  if (textbookModel) {
    const theorem = capitalize(impossibility(model));
    return {
      ...generatedChainSubject(textbookModel, strategy, undefined, names ?? DEFAULT_NAMES),
      theorem,
    };
  }
  if (links > MAX_LINKS) {
    const message = `this chain has ${groupedCount(links, 'link')}, too many for a page`;
    const hint = 'use fewer processes, or pipe "sameview generate … --count 1000" to "explore -"';
    throw new CommandError({ code: 'chain.too-large', at: undefined, message, hint });
  }
  const result = await givenChainSubject(chainBytes(chain, names), problemName(model));
  if (result.kind === 'invalid') throw new Error(result.diagnostic.message);
  return result.subject;
}

function* chainBytes(chain: Chain, names: Names | undefined): Generator<Uint8Array> {
  const writer = new TextWriter(names?.first);
  writer.begin(chain.model);
  for (const { execution, witness } of stepsFrom(chain)) {
    writer.execution(execution, witness, undefined);
    yield writer.take().slice();
  }
  writer.end();
  yield writer.take();
}
