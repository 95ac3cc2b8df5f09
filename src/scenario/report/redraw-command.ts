import { existsSync } from 'node:fs';
import { dirname, relative, sep } from 'node:path';
import { list } from '../../support/text/list.js';
import { shellWord, type UserShell } from '../../support/text/shell.js';
import type { Redraw } from '../replay/redraws.js';
import { abridged } from './unchecked.js';

export function redrawnFiles({ files }: Redraw): string {
  return list(abridged(files));
}

/** Returns the line that a user can type in the working folder to redraw a figure. */
export function redrawCommand(redraw: Redraw, shell: UserShell): string {
  const { figures, commands, directory } = redraw;
  const line = commands.map((words) => typedCommand(words, shell)).join(' | ');
  // Git removes a folder together with its last file.
  const homeless = figures.filter(({ absolute }) => !existsSync(dirname(absolute)));
  const folders = new Set(homeless.map(({ path }) => dirname(path)));
  const steps = [...[...folders].map((folder) => makeFolder(folder, shell)), line];
  return inDirectory(directory, steps, shell);
}

/** Returns a command of sameview as a user has to type it. */
export function typedCommand(words: readonly string[], shell: UserShell): string {
  return ['sameview', ...words.map((word) => shellWord(word, shell))].join(' ');
}

function makeFolder(folder: string, shell: UserShell): string {
  return `mkdir ${shell === 'posix' ? '-p ' : ''}${folderWord(folder, shell)}`;
}

/** Joins steps into a line that runs them in a directory, and leaves the shell where it was. */
function inDirectory(directory: string, steps: readonly string[], shell: UserShell): string {
  const isPowerShell = shell === 'powershell' || shell === 'windows-powershell';
  const line = steps.join(isPowerShell ? '; ' : ' && ');
  const path = relative('.', directory);
  if (path === '') {
    return line;
  }

  const folder = folderWord(path, shell);
  if (shell === 'posix') {
    return `(cd ${folder} && ${line})`;
  }
  return isPowerShell ? `pushd ${folder}; ${line}; popd` : `pushd ${folder} && ${line} & popd`;
}

/** Quotes a folder so that it cannot be taken for an option. */
function folderWord(path: string, shell: UserShell): string {
  const native = path.replaceAll('/', sep);
  return shellWord(native.startsWith('-') ? `.${sep}${native}` : native, shell);
}
