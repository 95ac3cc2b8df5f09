import {
  type CommandError,
  isLimitError,
  usageError,
} from '../../../commands/framework/command-error.js';
import type { OutputForm, Reply } from '../../../commands/framework/declare/declaration.js';
import type { OptionUse } from '../../../commands/framework/declare/option-traits.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { failedAnswer } from '../../../commands/framework/output/failed-answer.js';
import { figureNames } from '../../../commands/options/figure-names.js';
import { highlightedProcess } from '../../../commands/options/highlight.js';
import { type OptionalPicture, optionalPictureOptions } from '../../../commands/options/picture.js';
import { DIAGRAM_OPTIONS } from '../../../commands/options/specs/diagram.js';
import { formatOf } from '../../../commands/options/specs/output.js';
import type { Reporter } from '../../../commands/options/specs/reporter.js';
import { PICTURE_FORMATS } from '../../../draw/output/formats.js';
import { problemName } from '../../../model/problem/describe.js';
import type { Answer } from '../../../report/answer.js';
import { modelPhrase } from '../../../report/chain/conclusion.js';
import { visible } from '../../../support/text/escape.js';
import { propertyName } from '../analyses/explanation.js';
import type { Judgement, Refuted } from '../analyses/plan/refutation.js';
import { replayIsolated } from '../isolation/isolate.js';
import type { DrawnOutcome } from '../report/refute/figure.js';
import { reachedReproduction } from '../report/refute/reproduce.js';
import { tooFewProcesses } from './explore/too-few-processes.js';
import { DECISION_NAMES } from './option-table.js';
import {
  type LimitOptions,
  MAX_TRACED_PROCESSES,
  type SettingOptions,
  settingFrom,
} from './options.js';
import { performIsolated } from './run-search.js';

/*
 * The figure or page that `run` and `refute` write on request. A `reference` names an algorithm: a
 * bundled one, a file, a package or an `--exec` command.
 */

/** The options of `run` and `refute` that select and style a figure. */
export interface FigureOptions extends OptionalPicture {
  readonly reporter: Reporter;
  readonly first?: number | undefined;
  readonly trace?: true | undefined;
}

/**
 * Whether the options ask for a figure.
 * @throws CommandError if it would be mixed with a report for programs
 */
export function isDrawn(options: FigureOptions): boolean {
  const { format, output, reporter } = options;
  if ((format ?? output) === undefined || isReportFile(options)) return false;
  if (reporter === 'human' || (output ?? '-') !== '-') return true;
  throw usageError('the diagram and the report cannot both go to standard output', 'add -o FILE');
}

/** The options for the figure of one execution. `description` is that of `--output`. */
export function figureOptions(description: string) {
  // The names of the processes also apply to a page and to the text report.
  const whyIgnored = ({ options }: OptionUse): string | undefined => {
    const reporter = options['reporter'] as Reporter;
    const isUsed = reporter === 'human' || isDrawn({ ...options, reporter });
    return isUsed ? undefined : `with the reporter ${reporter}`;
  };
  return {
    ...optionalPictureOptions(EXECUTION_FORMATS, description),
    processNames: { ...DIAGRAM_OPTIONS.processNames, whyIgnored },
    firstProcess: { ...DIAGRAM_OPTIONS.firstProcess, whyIgnored },
    valueNames: DECISION_NAMES,
  } as const;
}

/** Whether `-o` names the file for a report, as in `--json -o result.json`. */
function isReportFile({ format, output = '', reporter }: FigureOptions): boolean {
  return reporter !== 'human' && format === undefined && /\.(json|sarif|xml)$/i.test(output);
}

/** Where the verdict goes, and for which reader. */
export function reportForm(options: FigureOptions): OutputForm {
  const { reporter, output } = options;
  return isReportFile(options) ? { reporter, output } : { reporter };
}

const EXECUTION_FORMATS = [...PICTURE_FORMATS, 'html'] as const;

type CounterexampleOptions = FigureOptions & SettingOptions & LimitOptions;

/**
 * Adds the counterexample to a verdict, as a figure or a page, or else an execution that a
 * `sometimes` check has found. If that is too large, the verdict is still printed, with the error.
 */
export async function withCounterexample(
  context: Context,
  reference: string,
  verdict: Reply,
  judgement: Judgement,
  options: CounterexampleOptions,
): Promise<Reply> {
  const ifTooLarge = (error: CommandError): Reply => ({
    ...verdict,
    outcome: 'incomplete',
    stderr: failedAnswer('refute', error).stderr!,
  });
  try {
    return { ...(await withFigure(context, reference, verdict, judgement, options)), ifTooLarge };
  } catch (error) {
    if (!isLimitError(error)) throw error;
    return ifTooLarge(error);
  }
}

/** If the figure takes standard output, the verdict goes to standard error. */
async function withFigure(
  context: Context,
  reference: string,
  verdict: Reply,
  judgement: Judgement,
  options: CounterexampleOptions,
): Promise<Reply> {
  const { output = '-' } = options;
  const figure =
    judgement.kind === 'refuted'
      ? await counterexampleReply(context, reference, judgement, options)
      : await reachedReply(context, reference, judgement, options);
  if (figure === undefined) {
    const file = output === '-' ? 'no diagram was written' : `${visible(output)} was not written`;
    await context.note(`note: there is no counterexample, so ${file}\n`);
    return verdict;
  }
  const all = { ...figure, ...(verdict.attachment && { attachment: verdict.attachment }) };
  return output === '-'
    ? { ...all, outcome: verdict.outcome, data: verdict.data!, stderr: verdict.text! }
    : { ...verdict, attachment: all };
}

/** The figure for the first `sometimes` check that is reached. A page needs a counterexample. */
async function reachedReply(
  context: Context,
  reference: string,
  judgement: Judgement,
  options: CounterexampleOptions,
): Promise<Reply | undefined> {
  const reached = judgement.sometimes?.find((it) => it.status === 'reached');
  if (!reached || isPage(options)) return undefined;
  const { execution, setting } = reachedReproduction(settingFrom(options), judgement, reached);
  const run = { ...setting, execution, isTraced: execution.inputs.length <= MAX_TRACED_PROCESSES };
  const replayed = await performIsolated(context, reference, options, (limits) =>
    replayIsolated(reference, context.files.directory, run, limits),
  );
  if (replayed.kind !== 'replayed') return undefined;
  const title = options.title ?? `${judgement.algorithm} reaches ${propertyName(reached.name)}`;
  return figureReply('holds', { ...replayed, violation: undefined }, { ...options, title });
}

async function counterexampleReply(
  context: Context,
  reference: string,
  refuted: Refuted,
  options: CounterexampleOptions,
): Promise<Reply> {
  if (isPage(options))
    return pageReply('fails', options, ({ counterexamplePage }) =>
      counterexamplePage(context, reference, refuted, options),
    );
  const { violation, ...outcome } = refuted.shrunk.counterexample;
  const remark =
    tooFewProcesses(reference, refuted.model, settingFrom(options)) ?? tooFewRoundsRemark(refuted);
  return figureReply('fails', { ...refuted, outcome, violation, remark }, options);
}

/** A counterexample on the lower bound's chain shows that no algorithm could do better. */
function tooFewRoundsRemark({ found, model }: Refuted): string | undefined {
  if (found.method !== 'proof' || found.tipping === undefined) return undefined;
  return `No algorithm solves ${problemName(model)} ${modelPhrase(model)}.`;
}

/** Whether the options ask for a page instead of a diagram. */
export function isPage({ format, output = '-' }: FigureOptions): boolean {
  return formatOf<string>(EXECUTION_FORMATS, { format, output }) === 'html';
}

/** The page that `build` makes. The code for pages is only loaded here. */
export async function pageReply(
  outcome: Answer['outcome'],
  { format, output = '-', rules }: FigureOptions & LimitOptions,
  build: (pages: typeof import('./explore/algorithm-page.js')) => Promise<string>,
): Promise<Reply> {
  if (rules !== undefined)
    throw usageError('a page cannot apply --rules', 'write a diagram instead, such as FILE.svg');
  const page = await build(await import('./explore/algorithm-page.js'));
  return { outcome, page, form: { format, output } };
}

/** The figure of an algorithm's execution, in the form that the options select. */
export async function figureReply(
  outcome: Answer['outcome'],
  drawn: DrawnOutcome,
  options: FigureOptions,
): Promise<Reply> {
  const { executionFigure } = await import('../report/refute/figure.js');
  const { format, output, title, caption, legend, standalone, width, scale, theme } = options;
  const { lost, messages, labels, marks, trace: isDetailed } = options;
  const highlight = highlightedProcess(options, drawn.model.n);
  const style = {
    highlight,
    lost,
    messages,
    labels,
    marks,
    isDetailed,
    names: figureNames(options),
  };
  return {
    outcome,
    drawable: () => executionFigure(drawn, style),
    form: { format, output, title, caption, legend, standalone, width, scale, theme },
  };
}
