import type { Model } from '../../../kernel/model/model.js';
import { failuresName } from '../../../model/failures/adversary.js';
import { type Names, processName, valueName } from '../../../support/text/names.js';
import { EXERCISES } from '../exercise-types.js';
import { isSameSize } from '../giveaways.js';
import { isAlgorithmPart } from '../grading/assignment.js';
import { type Prose, prose, type Wording } from '../prose.js';
import type { SheetTask } from '../tasks/task-list.js';
import type { Worksheet } from '../worksheet.js';
import type { SheetStyle } from './sheet-style.js';

/**
 * The definitions that a reader of these tasks needs.
 * @param labelOf says how the text refers to the task with an index
 */
export function preface(
  { texts, firstInChains }: Worksheet,
  tasks: readonly SheetTask[],
  { naming, answers, isSolved }: SheetStyle,
  labelOf = (index: number): string => `${index + 1}`,
): readonly Prose[] {
  const words = texts.preface;
  const [model] = tasks.flatMap((task) => describedModel(task) ?? []);
  const described = tasks.flatMap((task, i) => (describedModel(task) ? labelOf(i) : []));
  const scope = described.length < tasks.length ? `${words.scope([...new Set(described)])} ` : '';
  const size = model && (hasSeveralSizes(tasks) ? words.sizes : words.size(model));

  const processes = (it: Names) => [0, 1, 2].map((p) => processName(it, p));
  const values = (it: Names) => [0, 1].map((value) => valueName(it, value));
  const similar: Wording = (it) => words.similar(processName(it, 1));
  // The example names three processes.
  const n = Math.max(3, model?.n ?? 0);
  const notation: Wording = (it) =>
    words.notation(n, processes(it), processes({ first: firstInChains }));
  const valence: Wording = (it) => words.valence(processName(it, 0), values(it));
  const digits: Wording = (it) => words.digits(values(it));
  const onPaper = isSolved ? [texts.paper.marking] : [];
  const howToAnswer = answers === 'paper' ? onPaper : [notation];
  const typedSubjects = answers === 'paper' ? ['valence'] : ['chain', 'valence'];
  return [
    ...(size ? [`${scope}${size} ${words.model}`] : []),
    ...(coversSubject(tasks, 'chain') ? [similar, ...howToAnswer] : []),
    ...(coversSubject(tasks, 'valence') ? [valence] : []),
    ...(naming?.values && coversSubject(tasks, ...typedSubjects) ? [digits] : []),
  ].map((it) => prose(it, naming));
}

/** A task's model, unless the task has its own words for it. The preface describes only crashes. */
export function describedModel(task: SheetTask): Model | undefined {
  if (task.kind === 'generated') {
    return ['chain', 'views'].includes(EXERCISES[task.type].subject) ? task.model : undefined;
  }
  const { part, text } = task;
  if (isAlgorithmPart(part) || part.sizes || text === '') {
    return undefined;
  }
  const model = part.requirements.model as Model;
  return failuresName(model) === 'crash' ? model : undefined;
}

/** Whether the headings must give the sizes, because the preface cannot. */
export function hasSeveralSizes(tasks: readonly SheetTask[]): boolean {
  const models = tasks.flatMap((task) => describedModel(task) ?? []);
  return models.some((model) => !isSameSize(model, models[0]!));
}

/** True if one of these tasks belongs to one of these subjects. */
export function coversSubject(
  tasks: readonly SheetTask[],
  ...subjects: readonly string[]
): boolean {
  return tasks.some((task) =>
    task.kind === 'generated'
      ? subjects.includes(EXERCISES[task.type].subject)
      : subjects.includes('chain') && describedModel(task) !== undefined,
  );
}
