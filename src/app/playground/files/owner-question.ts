import { basename, dirname } from 'pathe';
import { h } from '../../../explorer/browser/dom.js';
import type { Session } from '../session.js';
import { fileList, SUBMISSIONS } from './joining-files.js';

export type FileMove = readonly [from: string, to: string];

/**
 * A form that asks whose the opened `files` are, because a worksheet prescribes the same names for
 * everyone. It also asks about earlier files of those names that are in no student's folder.
 * `onAnswer` gets the new paths of both. Undefined if no submission has such a name.
 */
export function ownerQuestion(
  session: Session,
  files: Session['files'],
  onAnswer: (files: Session['files'], moves: readonly FileMove[]) => void,
): HTMLElement | undefined {
  const submitted = Object.keys(session.files).filter((name) => name.startsWith(SUBMISSIONS));
  const unowned = Object.keys(files).filter((name) => `${dirname(name)}/` === SUBMISSIONS);
  const taken = unowned.filter((name) => submitted.some((it) => basename(it) === basename(name)));
  if (taken.length === 0) return undefined;

  const earlier = taken.filter((name) => submitted.includes(name));
  const owner = nameField();
  const earlierOwner = nameField();
  const onsubmit = (event: Event): void => {
    event.preventDefault();
    const moves = earlier
      .map((name): FileMove => [name, pathFor(earlierOwner, name)])
      .filter(([, path]) => !submitted.includes(path));
    const owned = Object.entries(files).map(([name, content]) => [
      unowned.includes(name) ? pathFor(owner, name) : name,
      content,
    ]);
    onAnswer(Object.fromEntries(owned), moves);
  };

  return h(
    'form',
    { class: 'row', onsubmit },
    `There is already a submission of ${fileList(taken.map((name) => basename(name)))}.`,
    h('label', {}, 'Whose is the new one? ', owner),
    earlier.length > 0 ? h('label', {}, 'Whose is the earlier one? ', earlierOwner) : undefined,
    h('button', {}, 'Add submission'),
  );
}

function nameField(): HTMLInputElement {
  const title = 'A name that starts with a letter or a digit, without #, / or \\';
  return h('input', { required: true, pattern: String.raw`[\p{L}\p{N}][^#\/\\]*`, title });
}

function pathFor(owner: HTMLInputElement, name: string): string {
  return `${SUBMISSIONS}${owner.value.trim()}/${basename(name)}`;
}
