import type { Context } from '../../commands/framework/host/context.js';
import type { InputFile } from '../../commands/framework/input/input.js';
import type { SubjectResult } from '../../explorer/subject/subject.js';
import { playStoryFile } from './commands/story.js';
import { isRegularFile } from './commands/trace-options.js';
import { replicationSubject, traceSubject } from './page/subject.js';
import type { TraceHeader } from './trace/event.js';
import { recordTrace } from './trace/recorded-trace.js';

export { headerIn } from './commands/trace-options.js';

/** Plays a story, and returns it as the subject of a page. */
export async function subjectOfStory(file: InputFile, name: string): Promise<SubjectResult> {
  return replicationSubject(await playStoryFile(file), name);
}

/** Reads a Raft log or a Paxos trace as the subject of a page. */
export async function subjectOfTrace(
  context: Context,
  file: InputFile,
  name: string,
  header: TraceHeader | undefined,
): Promise<SubjectResult> {
  const trace = await recordTrace(file.input, {
    header,
    missingHeaderAdvice: 'use --header if it is in another file',
    mayReadAhead: await isRegularFile(context, file.path),
  });
  return trace.kind === 'invalid' ? trace : traceSubject(trace, name);
}
