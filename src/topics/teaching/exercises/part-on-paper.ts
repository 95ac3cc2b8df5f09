import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { isBinaryCrashModel } from '../../../model/variant.js';
import type { ExerciseSteps, PaperCopy, PaperTask } from '../exercise.js';
import { SHEET_LIMITS } from '../exercise-types.js';
import { type Wording, worded } from '../prose.js';
import type { SheetTexts } from '../texts/en.js';
import { MAX_PRINTED_LINKS } from './model-solution.js';
import { answerRow, describedSteps, type PaperSource } from './paper-answers.js';
import { solutionFigure } from './solution-figure.js';

/** A chain that students find on their own. */
interface AskedChain {
  readonly from: Execution | undefined;
  readonly to: Execution | undefined;
  readonly solution: ExerciseSteps | undefined;
  /** The task, given the names of the ends. It follows the instructor's text, and may be empty. */
  readonly sentence: (from: string | undefined, to: string | undefined) => string;
}

/** A longer chain is written down rather than drawn. */
const MAX_DRAWN_LINKS = 15;

const RULED_LINES = 24;

/** Frames for a short chain, and ruled lines for a long one. */
export function chainOnPaper(source: PaperSource, asked: AskedChain, copy: PaperCopy): PaperTask {
  const { model, texts } = source;
  const { solution } = asked;
  const task = taskWithEnds(source, asked);
  if (solution === undefined) {
    return linedTask(task, texts);
  }

  const links = solution.length - 1;
  if (!isDrawable(model) || links > MAX_PRINTED_LINKS) {
    const hasOutline = copy.isSolved && isDrawable(model);
    const outline = hasOutline && { picture: solutionFigure(model, solution, copy.names) };
    const key = [texts.part.longSolution(links)];
    return { ...linedTask(task, texts), ...outline, key, credit: texts.paper.credit.whole };
  }
  const hasFrames = links <= MAX_DRAWN_LINKS;
  const instruction = hasFrames ? texts.part.frames : texts.part.lines;
  const wholeTask: Wording = (names) => `${worded(task, names)} ${instruction}`.trim();
  if (copy.isSolved) {
    const { key = [], ...row } = answerRow(source, solution, { drawn: [] }, copy);
    const credit = hasFrames ? texts.paper.credit.chain : texts.paper.credit.whole;
    return { ...row, task: wholeTask, key: [...key, texts.paper.anyValid], credit };
  }
  return hasFrames
    ? { task: wholeTask, ...emptyFrames(source, asked, solution, copy) }
    : linedTask(task, texts);
}

/** Whether a worksheet's cells can show the executions of this model. */
export function isDrawable(model: Model): boolean {
  const fitsCell = model.n <= SHEET_LIMITS.processes && model.rounds <= SHEET_LIMITS.rounds;
  return fitsCell && isBinaryCrashModel(model);
}

/** A task that is answered on ruled lines, and has no solution in the key. */
export function linedTask(task: Wording, { part }: SheetTexts): PaperTask {
  return {
    task: (names) => `${worded(task, names)} ${part.lines}`.trim(),
    room: RULED_LINES,
    key: [part.noSolution],
  };
}

/** A sheet for paper does not explain the notation of files, so it describes the ends in words. */
function taskWithEnds(source: PaperSource, { from, to, sentence }: AskedChain): Wording {
  const task = sentence(from && 'γ_1', to && 'δ');
  const ends = [
    ...(from ? [{ execution: from, name: 'γ_1', index: 0n, witness: undefined }] : []),
    ...(to ? [{ execution: to, name: 'δ', index: 1n, witness: undefined }] : []),
  ];
  return (names) => `${task} ${describedSteps(source, ends, names)}`.trim();
}

/** The first execution, if it is given, and then frames. The goal has none of its own. */
function emptyFrames(
  source: PaperSource,
  { from }: AskedChain,
  solution: ExerciseSteps,
  copy: PaperCopy,
): Pick<PaperTask, 'picture'> {
  const steps = Array.from({ length: frameCount(solution.length - 1) + 1 }, (_, i) => ({
    ...solution[0]!,
    name: `γ_${i + 1}`,
  }));
  const drawn = [...steps.keys()].slice(from ? 1 : 0);
  const picture = answerRow(source, steps, { drawn }, copy).picture!;
  // The layout of a question continues a chain on the next line without repeating a frame.
  const rows = picture.rows.map((row) => ({ ...row, isQuestion: true }));
  return { picture: { ...picture, rows, question: { longAnswers: [], keyNotes: [] } } };
}

/** There are only two numbers of frames, each with some to spare, so they hide a chain's length. */
function frameCount(links: number): number {
  return links <= 6 ? 9 : 19;
}
