import { basename } from 'node:path';
import { givenChainSubject } from '../../explorer/subject/given-chain.js';
import { recoverySubject } from '../../explorer/subject/recovery.js';
import type { PageSubject, SubjectResult } from '../../explorer/subject/subject.js';
import { replicationSubject, traceSubject } from '../../explorer/subject/trace.js';
import { type Chain, stepsFrom } from '../../lower-bound/chain/chain.js';
import { chainWriter } from '../../lower-bound/chain/format/write.js';
import { expand } from '../../lower-bound/proof/expand.js';
import { readProof } from '../../lower-bound/proof/format/read.js';
import { recordTrace } from '../../replication/trace/recorded-trace.js';
import { groupedCount } from '../../text/count.js';
import type { Context } from '../framework/context.js';
import { type InputFile, openFile, openFor } from '../framework/input.js';
import { Refusal, usageError } from '../framework/refusal.js';
import { windowsSubject } from '../lying.js';
import { logOptions } from '../options/log.js';
import { type OrLying, withoutLying } from '../options/model.js';
import { headerIn } from '../options/trace.js';
import { checkProof, type ProofModelOptions, proofModel } from '../proof/check-proof.js';
import { crashedRun } from '../recover/names.js';
import { readNamedRun } from '../recover/run-file.js';
import { playStoryFile } from '../replicate/story.js';
import type { SubjectOptions } from './options.js';

/** What a file describes, as the subject of a page. @throws Refusal if the page cannot show it */
export async function fileSubject(
  context: Context,
  path: string,
  given: OrLying<SubjectOptions>,
): Promise<PageSubject> {
  const file = await (given.header === undefined
    ? openFor(context, path, logOptions(given) ? 'explore --log' : 'explore')
    : openFile(context, path));
  const options = withoutLying(given);
  if (file.input.format?.name === 'windows' || options === undefined)
    return windowsSubject(given, file);
  refuseChainOptions(options, file.input.format?.name === 'proof');
  const result = await subjectOf(context, file, options);
  const { first } = file.input.reading;
  if (result.kind === 'invalid') throw new Refusal(result.diagnostic, file.name);
  if (first === 1) await context.note('The page counts from 0: p1 of this chain is p0 there.\n');
  return result.subject;
}

/** A proof may hold for any model, so -n, -f and -r choose one. */
function refuseChainOptions(options: SubjectOptions, isProof: boolean): void {
  const { algorithm, processes, faulty, rounds, strategy, failures, values } = options;
  if (algorithm !== undefined)
    throw usageError('--algorithm needs -n and -f: it runs along the generated chain');
  if ((strategy ?? failures ?? values) !== undefined)
    throw usageError(
      '--strategy, --failures and --values are for the generated chain: a file names its own model',
    );
  if (!isProof && (processes ?? faulty ?? rounds) !== undefined)
    throw usageError(
      '-n, -f and -r are for the generated chain, or for a proof: such a file names its own model',
    );
}

async function subjectOf(
  context: Context,
  file: InputFile,
  options: SubjectOptions,
): Promise<SubjectResult> {
  const name = basename(file.name);
  const header = await headerIn(context, options.header);
  if (header && logOptions(options))
    throw usageError('--header is not for a log with vector clocks');
  const format = header ? 'replication-trace' : file.input.format?.name;
  if (logOptions(options) || format === 'run' || format === 'spans') {
    const run = await readNamedRun(context, file, options);
    return recoverySubject(
      options.crash === undefined ? run : crashedRun(run, options.crash),
      name,
    );
  }
  if (options.crash !== undefined) throw usageError('--crash is for a file with a run');
  if (format === 'replication-trace') {
    const trace = await recordTrace(file.input, { header });
    return trace.kind === 'invalid' ? trace : traceSubject(trace, name);
  }
  if (format === 'proof')
    return givenChainSubject(await expandedProof(context, file, options), name);
  return format === 'replication'
    ? replicationSubject(await playStoryFile(file), name)
    : givenChainSubject(file.input, name);
}

/** A page holds so many executions. */
const MOST_LINKS = 19_999n;

/** The chain that a proof stands for, as a file would have it. @throws Refusal */
async function expandedProof(
  context: Context,
  { name, quoted, input }: InputFile,
  options: ProofModelOptions,
): Promise<Iterable<Uint8Array>> {
  const read = await readProof(input);
  if (read.kind === 'invalid') throw new Refusal(read.diagnostic, name);
  const result = await checkProof(context, name, read, proofModel(read.model, options, name));
  if (result.kind !== 'accepted') throw new Refusal(result.diagnostic, name);
  const { links } = result.verdict;
  if (links > MOST_LINKS) throw tooLong(links, name, quoted);
  return written(expand(read.proof, result.verdict));
}

function tooLong(links: bigint, source: string, quoted: string): Refusal {
  const message = `this proof stands for ${groupedCount(links, 'link')}, too many for a page`;
  const hint =
    'choose fewer processes, as in -n 5 -f 3; or take a part of the chain: ' +
    `sameview expand ${quoted} --count 1000 | sameview explore - -o part.html`;
  return new Refusal({ code: 'proof.too-large', at: undefined, message, hint }, source);
}

function* written(chain: Chain): Generator<Uint8Array> {
  const writer = chainWriter('chain');
  writer.begin(chain.model);
  for (const { execution, witness } of stepsFrom(chain)) {
    writer.execution(execution, witness, undefined);
    yield writer.take().slice();
  }
  writer.end();
  yield writer.take();
}
