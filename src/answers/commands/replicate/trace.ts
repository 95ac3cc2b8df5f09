import { refused } from '../../../input/diagnostic.js';
import type { Answer } from '../../../present/answer.js';
import { renamePicture } from '../../../present/pictures/naming.js';
import { FIGURE_FORMATS } from '../../../present/pictures/render.js';
import { runPicture } from '../../../present/replication/picture.js';
import { traceAnswer } from '../../../present/replication/trace-answer.js';
import { checkTrace, readTraceHeader, recordTrace } from '../../../replication/trace/check.js';
import type { TraceHeader } from '../../../replication/trace/event.js';
import type { Context } from '../../context.js';
import { assertDrawable } from '../../drawable.js';
import { type InputFile, openFile, otherCommand } from '../../input.js';
import { withPicture } from '../../options/picture.js';
import type { Declare } from '../../question.js';
import { Refusal } from '../../refusal.js';
import { reporterOption } from '../../reporters/report.js';

const HELP = `
With --format or --output it draws what happened, up to an event that breaks a rule.

Example:
  sameview replicate schedules --count 1 --seed 7 --format trace | sameview replicate trace -

Exit codes: 0 the trace keeps all rules, 1 it breaks one, 2 bad input or usage,
3 it has no event, so nothing was checked.`;

/** The formats of a picture; a report has its own option. */
const FORMATS = ['text', ...FIGURE_FORMATS] as const;

export const declareTrace: Declare = (replicate, context, answering) => {
  const ofTrace = replicate
    .command('trace')
    .summary('check a log of your own Multi-Paxos against the rules')
    .description(
      'Checks a log that your own implementation of Multi-Paxos has written against the rules of ' +
        'the protocol, event by event, and stops at the first event that breaks one.',
    )
    .argument(
      '<file>',
      'the log: "sameview schema replication-trace" describes it; - is standard input',
    )
    .option(
      '--header <file>',
      'the header, if the log has none; it can map the fields of your own log',
    )
    .addOption(reporterOption());
  withPicture(ofTrace, FORMATS)
    .addHelpText('after', HELP)
    .action(
      answering(async (path, { reporter, header: headerPath, ...picture }) => {
        const file = await openFile(context, path);
        const other = otherCommand(file, 'replicate trace');
        const header = headerPath === undefined ? undefined : await headerIn(context, headerPath);
        if (!other && (picture.format !== undefined || picture.output !== '-'))
          return { ...(await drawing(file, header)), form: picture };
        const verdict = other ? refused(other) : await checkTrace(file.input, header);
        return { ...traceAnswer(file.name, verdict), form: { reporter } };
      }),
    );
};

/** What happened, up to an event that breaks a rule. Throws Refusal. */
async function drawing(
  { name, input }: InputFile,
  header: TraceHeader | undefined,
): Promise<Answer> {
  const trace = await recordTrace(input, header);
  if (trace.kind === 'invalid') throw new Refusal(trace.diagnostic, name);
  const { run, names } = trace.run;
  assertDrawable(run, 1, 'draw the first part of the log: it is a log, too');
  return {
    outcome: trace.verdict.kind === 'accepted' ? 'holds' : 'fails',
    picture: () => renamePicture(runPicture(run, name), { processes: names }),
  };
}

/** Throws Refusal. */
async function headerIn(context: Context, path: string): Promise<TraceHeader> {
  const { name, input } = await openFile(context, path);
  const result = await readTraceHeader(input);
  if (result.kind === 'invalid') throw new Refusal(result.diagnostic, name);
  return result.header;
}
