import { usageError } from '../../../commands/framework/command-error.js';
import type { Declare, OutputForm } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { pathArgument, withTable } from '../../../commands/framework/declare/option.js';
import type {
  OptionTable,
  ParsedOptions,
} from '../../../commands/framework/declare/option-spec.js';
import { reportFields } from '../../../commands/framework/declare/result.js';
import { assertDrawable } from '../../../commands/framework/output/figure-limits.js';
import { namingOf } from '../../../commands/options/figure-names.js';
import { pictureOptions } from '../../../commands/options/picture.js';
import { formatOf } from '../../../commands/options/specs/output.js';
import { REPORTER } from '../../../commands/options/specs/reporter.js';
import { namedCell, type Picture } from '../../../draw/model/picture.js';
import { FIGURE_FORMATS, PICTURE_FORMATS } from '../../../draw/output/formats.js';
import { render } from '../../../draw/output/render.js';
import type { NamedRun } from '../../../model/events/named-run.js';
import type { Answer, Screen } from '../../../report/answer.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { formatRun } from '../format/write.js';
import { garbage, uselessCheckpoints } from '../garbage.js';
import { patternOf } from '../pattern.js';
import { recover } from '../recovery.js';
import { recoveryDot } from '../report/dot.js';
import { type Findings, recoveryData, recoveryFinding, recoveryText } from '../report/findings.js';
import {
  fitsText,
  MAX_NAME_LENGTH,
  nameRemarks,
  questionFigure,
  recoveryFigure,
  recoveryPicture,
  recoverySlides,
} from '../report/picture.js';
import { shownNames } from '../report/row-names.js';
import { LOG_OPTIONS } from './log-options.js';
import { type LoggedMessages, loggedMessages } from './logged-messages.js';
import { crashedRun } from './names.js';
import { RUN_FILE, readRunFiles, SAMPLE_RUN } from './run-file.js';
import { withOrder } from './send-order.js';

const FORMATS = ['text', ...FIGURE_FORMATS, 'json', 'dot', 'run'] as const;

const HELP = `
Exit codes: 0 if there is no domino effect, 1 if there is one, 2 for invalid input or usage.
Writing a diagram, a graph or a run exits with 0 either way.`;

const EXAMPLES: readonly HelpExample[] = [
  SAMPLE_RUN,
  ['Find the recovery line if p0 crashes', 'recover line demo.run --crash p0'],
  ['Treat two messages as logged', 'recover line demo.run --crash p0 --logged m3,m5'],
];

const RESULT = reportFields(
  'verdict',
  'crashed',
  'line.process',
  'line.state',
  'line.checkpoint',
  'line.eventsKept',
  'inTransit',
  'useless',
);

const REPLAY_NOTE =
  'with --logged, every process is assumed to be deterministic, so it can replay its ' +
  'events up to the first receipt that is not logged';

const UNKNOWN_RECEIPT_NOTE =
  'this is the safe recovery line, because the replay stops at a receipt whose message the ' +
  'clocks do not identify; if that message is logged, add its line to --logged';

const OPTIONS = {
  ...LOG_OPTIONS,
  crash: {
    flags: '--crash <processes>',
    description: 'crash exactly these processes at the end, such as p1,p2',
    group: 'recovery',
    multiple: 'set',
    common: true,
  },
  logged: {
    flags: '--logged <messages>',
    description:
      "messages logged by their receivers, such as m3,m5 (for a log: the receipts' lines)",
    group: 'recovery',
    multiple: 'set',
    common: true,
  },
  steps: {
    flags: '--steps',
    description: 'draw one diagram per rollback step',
    group: 'output',
    common: true,
  },
  question: {
    flags: '--question',
    description: 'draw the run and its crashes, without the recovery line',
    group: 'output',
    conflicts: ['steps', 'reporter', 'json'],
  },
  ...pictureOptions(FORMATS),
  reporter: { ...REPORTER, conflicts: ['format'] },
} as const satisfies OptionTable;

export const declareLine: Declare = (recoverCommand, context, toAction) => {
  const line = recoverCommand
    .command('line', { isDefault: true })
    .addArgument(pathArgument('<files...>', RUN_FILE));
  const baseCommand = withExamples(line, EXAMPLES)
    .summary('find the recovery line after a crash')
    .description(
      'Finds the recovery line: which processes must roll back after a crash, how far, and why.',
    );
  withTable(baseCommand, OPTIONS)
    .addHelpText('after', HELP)
    .action(
      toAction(RESULT, async (paths, options) => {
        const read = await readRunFiles(context, paths, options);
        const { crash } = options;
        const logged =
          options.logged === undefined ? undefined : loggedMessages(read, options.logged);
        for (const note of logged ? [...logged.notes, REPLAY_NOTE] : [])
          await context.note(`note: ${note}\n`);
        const findingsIn = (named: NamedRun): Findings =>
          findingsOf(
            crash === undefined ? named : crashedRun(named, crash, namingOf(options)?.processes),
            logged,
          );
        const findings = findingsIn(read);
        if (options.question) return questionAnswer(findings, options);
        if (dependsOnUnknown(findings, logged)) {
          await context.note(`note: ${UNKNOWN_RECEIPT_NOTE}\n`);
        }
        const run = read.otherOrder?.();
        const other = run && findingsIn({ ...read, run }).recovery;
        const { line, extent } = findings.recovery;
        const differs = other && (other.extent !== extent || String(other.line) !== String(line));
        const answer = lineAnswer(findings, read.source, options);
        const isFigure = !['text', 'json'].includes(formatOf(FORMATS, options));
        const otherwise = differs && 'the recovery line is different';
        return withOrder(answer, { ...options, isFigure }, otherwise);
      }),
    );
};

type LineOptions = ParsedOptions<typeof OPTIONS> & OutputForm;

function lineAnswer(findings: Findings, source: string, options: LineOptions): Answer {
  const { subject, recovery } = findings;
  const isDomino = recovery.extent === 'domino';
  const draw = formatOf(FORMATS, options) === 'beamer' ? recoverySlides : recoveryFigure;
  return {
    outcome: isDomino && exitsWithVerdict(options) ? 'fails' : 'holds',
    text: (screen) => textWithPicture(findings, options, screen),
    textHasPicture: options.steps === true || fitsText(subject.run),
    // Computed lazily, because the data is larger than the run.
    get data() {
      return recoveryData(findings);
    },
    findings: [recoveryFinding(source, subject, recovery)],
    drawable: () => pictureOf(findings, options, draw),
    documents: {
      dot: () => recoveryDot(findings),
      run: () => formatRun(subject.run, subject.names),
    },
  };
}

function questionAnswer(findings: Findings, options: LineOptions): Answer {
  const format = formatOf(FORMATS, options);
  if (!PICTURE_FORMATS.some((it) => it === format))
    throw usageError(`--question draws a diagram, so it cannot be used with the format ${format}`);
  return { outcome: 'holds', drawable: () => pictureOf(findings, options, questionFigure) };
}

/**
 * Whether the exit code is the verdict. Diagrams, graphs and runs are files that `make` builds, and
 * the build must continue once they are written.
 */
function exitsWithVerdict(options: LineOptions): boolean {
  const format = formatOf(FORMATS, options);
  return options.reporter !== 'human' || format === 'text' || format === 'json';
}

function findingsOf(subject: NamedRun, logged: LoggedMessages | undefined): Findings {
  const recovery = recover(subject.run, logged?.messages, logged?.unknown);
  // Whether a checkpoint is useless depends only on the checkpoints, not on message logging.
  const useless = uselessCheckpoints(logged ? patternOf(subject.run) : recovery.pattern);

  const { checkpoints, messages } = garbage(recovery.pattern, logged?.messages);
  const isCertain = (process: number): boolean => !subject.withUnsavedCheckpoints?.has(process);
  const certainGarbage = {
    checkpoints: checkpoints.filter(({ process }) => isCertain(process)),
    messages: messages.filter((message) => isCertain(itemAt(subject.run.messages, message).to)),
  };
  return { subject, recovery, useless, garbage: certainGarbage };
}

/** Whether some process would keep more events if all unknown receipts were logged too. */
function dependsOnUnknown({ subject, recovery }: Findings, logged?: LoggedMessages): boolean {
  if (logged === undefined || logged.unknown.every(({ isLogged }) => isLogged)) {
    return false;
  }
  const allLogged = logged.unknown.map((receipt) => ({ ...receipt, isLogged: true }));
  const { losses } = recover(subject.run, logged.messages, allLogged);
  return losses.some(({ events }, p) => events !== recovery.losses[p]?.events);
}

/** The report, followed by a diagram if the run is small or `--steps` is set. */
function textWithPicture(findings: Findings, options: LineOptions, screen: Screen): string {
  const { subject } = findings;
  if (!options.steps && !fitsText(subject.run)) return recoveryText(findings, screen.style);
  const names = shownNames(subject, namingOf(options) ?? DEFAULT_NAMES);
  const words = recoveryText({ ...findings, subject: { ...subject, names } }, screen.style);
  const width = options.width ?? screen.width;
  const how = { ...options, format: 'text', width } as const;
  return `${words}\n${render(pictureOf(findings, options, recoveryPicture), how)}`;
}

function pictureOf(
  { subject, recovery }: Findings,
  options: LineOptions,
  draw: typeof recoveryPicture,
): Picture {
  const { steps = false } = options;
  assertDrawable(subject.run, steps ? recovery.steps.length : 1);
  const names = shownNames(subject, namingOf(options) ?? DEFAULT_NAMES, MAX_NAME_LENGTH);
  const picture = draw({ ...subject, names }, recovery, steps);
  const cells = picture.cells.map((it) =>
    namedCell(it, { ...namingOf(options), processes: names }),
  );
  return { ...picture, cells, notes: [...nameRemarks(subject, names), ...picture.notes] };
}
