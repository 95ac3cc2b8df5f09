import type { Path } from '../../../kernel/model/model.js';
import { type Invalid, invalid, toInvalid } from '../../../support/input/diagnostic.js';
import type { Chunks } from '../../../support/input/input.js';
import { documentReader } from '../../../support/input/json/document.js';
import type { Located } from '../../../support/input/json/located.js';
import { MAX_LINE_BYTES } from '../../../support/input/lines.js';
import { read, WholeReader } from '../../../support/input/reader.js';
import {
  type AssignmentData,
  type AssignmentFile,
  isExerciseEntry,
  type TaskEntry,
} from './assignment-data.js';
import { assignmentSchema } from './assignment-schema.js';
import { entriesOf, entryTask } from './exercise-entry.js';
import { readPart } from './read-part.js';
import { EXERCISE_OPTIONS } from './saved-sheet.js';
import type { SheetTask } from './task-list.js';
import { whyTextNeeded } from './why-text-needed.js';

const readDocument = documentReader('assignment', assignmentSchema);

/** Reads an instructor's assignment file. Both versions give the same list of tasks. */
export function readAssignment(chunks: Chunks): Promise<AssignmentFile | Invalid> {
  return read<AssignmentFile | Invalid>(
    chunks,
    () => new WholeReader(MAX_LINE_BYTES, parseAssignment),
  );
}

/** An entry, and where the file has it. */
interface ListedEntry {
  readonly entry: TaskEntry;
  readonly path: Path;
}

function parseAssignment(bytes: Uint8Array): AssignmentFile | Invalid {
  const json = readDocument(bytes);
  if (json.kind === 'invalid') return json;
  const fields = json.value as AssignmentData;
  const { worksheet, first = worksheet?.first } = fields;
  if (worksheet && (first ?? 0) !== (worksheet.first ?? 0)) {
    const message = `the worksheet numbers the processes from ${worksheet.first ?? 0}`;
    return invalid('format.schema', json.at(['first']), message, 'remove "first" here');
  }

  const listed = fields.version === 1 ? listInVersion1(fields, json) : listIn(fields, json);
  if ('kind' in listed) return listed;

  const tasks: SheetTask[] = [];
  const byName = new Map<string, ListedEntry>();
  for (const [index, item] of listed.entries()) {
    const task = taskOf(item, index, fields, json);
    if (task.kind === 'invalid') return task;
    const namesake = byName.get(task.name.toLowerCase());
    if (namesake) return nameClash([namesake, item], json);
    byName.set(task.name.toLowerCase(), item);
    tasks.push(task);
  }
  const entries = listed.map(({ entry }, i) => ({ ...entry, text: tasks[i]!.text }));
  return { fields, entries, tasks };
}

function listIn(
  { worksheet, parts }: AssignmentData,
  json: Located,
): readonly ListedEntry[] | Invalid {
  const outdated = EXERCISE_OPTIONS.find((field) => worksheet && field in worksheet);
  if (outdated !== undefined) {
    const message = `"${outdated}" is only allowed here in version 1`;
    const hint = 'list the exercises in "parts", as in {"exercise": "witness", "points": 2}';
    return invalid('format.schema', json.at(['worksheet', outdated]), message, hint);
  }
  if (parts.length === 0) {
    return invalid('format.schema', json.at(['parts']), 'an assignment needs at least one task');
  }
  return listedParts(parts);
}

/** In version 1, the exercises are in `worksheet`, and come first. */
function listInVersion1(
  { worksheet, parts }: AssignmentData,
  json: Located,
): readonly ListedEntry[] | Invalid {
  const misplaced = parts.findIndex(isExerciseEntry);
  if (misplaced >= 0) {
    const at = json.at(['parts', misplaced, 'exercise']);
    const hint = 'set "version" to 2, and list all exercises in "parts"';
    return invalid('format.schema', at, '"exercise" requires version 2', hint);
  }
  if (worksheet === undefined) return listedParts(parts);

  const exercises = worksheet.exercises?.map((exercise) => ({ exercise }));
  const entries = entriesOf({ ...worksheet, exercises });
  if ('pointsFault' in entries) {
    const at = json.at(['worksheet', 'points']);
    return invalid('format.schema', at, `"points" ${entries.pointsFault}`);
  }
  return [...entries.map((entry) => ({ entry, path: ['worksheet'] })), ...listedParts(parts)];
}

function listedParts(parts: readonly TaskEntry[]): readonly ListedEntry[] {
  return parts.map((entry, i) => ({ entry, path: ['parts', i] }));
}

function taskOf(
  { entry, path }: ListedEntry,
  index: number,
  { version, worksheet, first = worksheet?.first }: AssignmentData,
  json: Located,
): SheetTask | Invalid {
  if (isExerciseEntry(entry)) {
    if (worksheet === undefined) {
      const message = 'an exercise requires the field "worksheet", which has the seed and the size';
      const hint = 'create the file with "sameview worksheet", and then add your own parts';
      return invalid('format.schema', json.at(path), message, hint);
    }
    const task = entryTask(entry, index, worksheet);
    if ('kind' in task) return task;
    const code = task.code === 'usage' ? 'format.schema' : task.code;
    return toInvalid({ ...task, code, at: json.at(path) });
  }

  const part = readPart(entry, first, (...field) => json.at([...path, ...field]));
  if (part.kind === 'invalid') return part;
  // Version 1 did not print its parts, so their tasks were handed out in another way.
  const isSetElsewhere = version === 1 && whyTextNeeded(part) !== undefined;
  const text = entry.text ?? (isSetElsewhere ? '' : undefined);
  const { name, points } = part;
  return { kind: 'part', name, points, text, part, definedAt: () => json.at(path) };
}

/** Blames the later of two tasks with one name, unless that is an exercise. */
function nameClash(clashing: readonly ListedEntry[], json: Located): Invalid {
  const named = clashing.flatMap(({ entry, path }) =>
    isExerciseEntry(entry) ? [] : { name: entry.name, path },
  );
  const { name, path } = named.at(-1)!;
  const at = json.at([...path, 'name']);
  if (named.length > 1) return invalid('format.duplicate-key', at, `two parts are named ${name}`);
  const message = `the worksheet already has an exercise named ${name}`;
  return invalid('format.duplicate-key', at, message, 'give this part another name');
}
