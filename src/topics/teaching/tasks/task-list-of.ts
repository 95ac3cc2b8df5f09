import type { FeedbackHints } from '../grading/assignment.js';
import { generatorOf } from './generator.js';
import type { SheetFields } from './saved-sheet.js';
import type { RosterChoice, SheetTask, TaskList } from './task-list.js';

/** What the tasks share, under the names that options and assignment files use. */
export type SheetSettings = SheetFields & RosterChoice & { readonly title?: string | undefined };

/** What only an assignment file can say. */
export interface FileSettings {
  readonly savedTitle?: string | undefined;
  readonly statedFirst?: number | undefined;
  readonly hints?: FeedbackHints | undefined;
}

/** Puts tasks and their settings together, and fills in the defaults. */
export function taskListOf(
  tasks: readonly SheetTask[],
  shared: SheetSettings,
  { savedTitle, statedFirst, hints = 'few' }: FileSettings = {},
): TaskList {
  const { answers = 'files', paper = 'a4', course, date, processNames, valueNames } = shared;
  const { roster, savedRoster, variants } = shared;
  return {
    tasks,
    title: shared.title ?? savedTitle,
    savedTitle,
    language: shared.language,
    hints,
    isPartial: shared.partial ?? false,
    generator: generatorOf(shared),
    numbering: {
      inChains: statedFirst ?? shared.first,
      inText: shared.firstProcess,
      stated: statedFirst,
    },
    layout: { answers, paper, course, date, processNames, valueNames },
    students: { roster, savedRoster, variants },
  };
}
