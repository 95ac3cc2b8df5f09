import { CommandError } from '../../../commands/framework/command-error.js';
import type { Declare, OutputForm } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { pathArgument, withTable } from '../../../commands/framework/declare/option.js';
import {
  InvalidValue,
  type OptionTable,
  type ParsedOptions,
} from '../../../commands/framework/declare/option-spec.js';
import {
  DIAGNOSTICS,
  type ResultOf,
  reportOf,
  selected,
} from '../../../commands/framework/declare/result.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { type InputFile, openFile } from '../../../commands/framework/input/input.js';
import { assertNoOutputAmong, JoinedLogs } from '../../../commands/framework/input/joined-input.js';
import { otherCommand } from '../../../commands/framework/input/other-command.js';
import { namingOf } from '../../../commands/options/figure-names.js';
import { pictureOptions } from '../../../commands/options/picture.js';
import { REPORTER } from '../../../commands/options/specs/reporter.js';
import { FIGURE_FORMATS } from '../../../draw/output/formats.js';
import { type Answer, withWarnings } from '../../../report/answer.js';
import { toInvalid } from '../../../support/input/diagnostic.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { changingSteps } from '../report/slot-grid.js';
import { loggedName, traceEventText } from '../report/text.js';
import { traceAnswer, traceWarnings } from '../report/trace-answer.js';
import { traceSlots } from '../report/trace-slots.js';
import { type TraceVerdict, verifyTrace } from '../trace/check.js';
import { type RecordedTrace, recordTrace } from '../trace/recorded-trace.js';
import { MESSAGES, messageFigure } from './figure.js';
import { slotsAnswer } from './slots.js';
import { HEADER, headerIn, isRegularFile } from './trace-options.js';

const EXAMPLES: readonly HelpExample[] = [
  [
    'Check a generated Paxos trace',
    'replicate schedules --count 1 --format trace | sameview replicate trace -',
  ],
  [
    'Find the bug in a faulty trace',
    'replicate explore --break own-value --format trace | sameview replicate trace -',
  ],
];

const HELP = `
"sameview schema replication-trace" prints the log format.
--format and --output draw the events up to the first violation.
An etcd-io/raft trace (build tag with_tla) needs no header.

Exit codes: 0 accepted, 1 rule violated, 2 invalid input or usage, 3 no events.`;

const MISSING_HEADER_ADVICE = 'use --header if it is in another file, and --parser for text logs';

/** The figure formats. Report formats are selected with --reporter. */
const FORMATS = ['text', ...FIGURE_FORMATS] as const;

const RESULT: ResultOf = (answer) => {
  const report = reportOf(answer)!;
  const facts = selected(report, ['verdict', 'servers', 'chosen', 'executed', ...DIAGNOSTICS]);
  return { ...facts, excerpt: 'undecided' in report };
};

const OPTIONS = {
  header: HEADER,
  excerpt: {
    flags: '--excerpt',
    description: 'the Raft log starts in mid-run, so check only what its own lines decide',
    group: 'log',
    common: true,
  },
  parser: {
    flags: '--parser <regex>',
    description: 'regular expression for text logs, with a named group per field (repeatable)',
    group: 'log',
    multiple: 'repeated',
    parse: eventPattern,
  },
  slots: {
    flags: '--slots',
    description: 'draw the slot table (the default figure for Raft)',
    group: 'cluster',
    common: true,
    conflicts: ['reporter'],
  },
  messages: { ...MESSAGES, conflicts: ['slots'] },
  reporter: REPORTER,
  ...pictureOptions(FORMATS),
} as const satisfies OptionTable;

export const declareTrace: Declare = (replicate, context, toAction) => {
  const baseCommand = replicate
    .command('trace')
    .summary('check a log from your own Raft or Multi-Paxos implementation')
    .description(
      'Checks a log from your own Raft or Multi-Paxos implementation against the protocol rules, ' +
        'and reports the first event that violates one.',
    )
    .addArgument(pathArgument('<files...>', 'a log, or one for each server; - for standard input'));
  withTable(withExamples(baseCommand, EXAMPLES), OPTIONS)
    .addHelpText('after', HELP)
    .action(toAction(RESULT, (paths, options) => checkTraceFiles(context, paths, options)));
};

type TraceOptions = Partial<ParsedOptions<typeof OPTIONS>> & OutputForm;

async function checkTraceFiles(
  context: Context,
  paths: readonly string[],
  { reporter, header, parser, excerpt, ...picture }: TraceOptions,
) {
  await assertNoOutputAmong(paths, context);
  const files: InputFile[] = [];
  for (const path of paths) files.push(await openFile(context, path));
  const logs = new JoinedLogs(files);
  const file = await logs.open(context);
  const { path } = file;
  const settings = {
    header: await headerIn(context, header),
    parser,
    excerpt,
    fileStarts: logs.fileStarts,
    fileNames: logs.names,
    excerptAdvice: 'add --excerpt',
    missingHeaderAdvice: MISSING_HEADER_ADVICE,
    mayReadAhead: await isRegularFile(context, path),
  };
  // With a header or parser, the log may be in any format.
  const isOwn = (header ?? parser) !== undefined && !file.input.format?.isDeclared;
  const other = isOwn ? undefined : otherCommand(file, 'replicate trace');
  if (!other && (picture.slots || picture.format !== undefined || picture.output !== '-')) {
    const trace = await recordTrace(file.input, settings);
    if (trace.kind === 'invalid')
      throw new CommandError(...logs.located(trace.diagnostic, file.name));
    const data = answerFor(trace.verdict, logs, file.name).data!;
    if (logs.isSeveral) await context.note(`${SEVERAL_LOGS}\n`);
    const drawn = withWarnings(drawTrace(trace, logs, picture), traceWarnings(trace.verdict));
    return { ...drawn, data, form: picture };
  }
  const verdict = other ? toInvalid(other) : await verifyTrace(file.input, settings);
  return { ...answerFor(verdict, logs, file.name), form: { reporter } };
}

/** The answer, in which each line of several logs is named by its own file. */
function answerFor(given: TraceVerdict, logs: JoinedLogs, name: string): Answer {
  if (!logs.isSeveral) return traceAnswer(name, given);
  const own = 'remarks' in given ? given.remarks : [];
  const verdict = { ...given, remarks: [SEVERAL_LOGS, ...own.map((it) => logs.withFiles(it))] };
  if (verdict.kind === 'accepted') return traceAnswer(name, verdict);
  const [diagnostic, source] = logs.located(verdict.diagnostic, name);
  return traceAnswer(source, { ...verdict, diagnostic });
}

const SEVERAL_LOGS =
  'The logs were checked with "order":"servers", so only the order within each server counts.';

function eventPattern(source: string): string {
  try {
    new RegExp(source);
  } catch (error) {
    throw new InvalidValue(`${(error as SyntaxError).message}.`);
  }
  if (/\(\?<[^=!]/.test(source)) return source;
  throw new InvalidValue('Use named groups, such as (?<server>…) and (?<event>…).');
}

/** Maximum number of slides. Only the most recent changes are shown. */
const MAX_SLIDES = 30;

/** Draws the events up to the first violation. Throws CommandError. */
function drawTrace(trace: RecordedTrace, logs: JoinedLogs, options: TraceOptions): Answer {
  const outcome = trace.verdict.kind === 'accepted' ? 'holds' : 'fails';
  const names = namingOf(options) ?? DEFAULT_NAMES;
  if (options.slots || trace.raft) {
    const history = traceSlots(trace, names);
    const shown =
      options.format === 'beamer'
        ? changingSteps(history).slice(-MAX_SLIDES)
        : [history.steps.length - 1];
    const steps = history.steps.map((it) => ({ ...it, words: logs.withFiles(it.words) }));
    return { outcome, ...slotsAnswer({ ...history, steps }, shown, options) };
  }
  const hint = 'draw only the first lines of the log, or use --slots';
  const caption =
    trace.wrong &&
    `The diagram ends before this invalid event: ${traceEventText(trace.wrong, names)}.`;
  const processes = trace.run.names.map((it) => loggedName(it, names));
  const account = { title: logs.name, caption, names: { ...names, processes } };
  const figure = messageFigure(trace.recording, account, options, hint);
  return { outcome, drawable: () => figure };
}
