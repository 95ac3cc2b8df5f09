import { existsSync } from 'node:fs';
import { dirname, relative, resolve, sep } from 'node:path';
import { shellWord, type UserShell } from '../support/text/shell.js';
import type { ExpectedResult } from './expectation.js';
import type { CommandReport, Pipeline, PipelineResult } from './pipeline.js';

/* The files that a scenario lists in `expect.files`: how they differ, and how to redraw them. */

/** Returns a sentence for each listed file that is not what the commands write now. */
export function fileFaults(
  { reports }: PipelineResult,
  { files = [] }: ExpectedResult,
): readonly string[] {
  return files.flatMap((file) => faultOf(file, reports) ?? []);
}

function faultOf(file: string, reports: readonly CommandReport[]): string | undefined {
  for (const report of reports) {
    const { comparison } = report.written?.find(({ listedAs }) => listedAs.includes(file)) ?? {};
    if (comparison === undefined) {
      continue;
    }

    const format = binaryFormatOf(report);
    if (format !== undefined) {
      return `${file} cannot be compared, because it is a ${format}; remove it from "files"`;
    }
    switch (comparison.kind) {
      case 'current':
        return undefined;
      case 'stale':
        return `${file} differs from what the command writes now`;
      case 'missing':
        return `${file} is missing`;
      case 'incomparable':
        return `cannot compare ${file}: ${comparison.reason}`;
    }
  }
  return `the scenario lists ${file} in "files", but the command does not write that file`;
}

/** Names a command's output format if Chromium prints it, whose bytes vary between machines. */
export function binaryFormatOf({ format }: CommandReport): string | undefined {
  return format === 'png' || format === 'pdf' ? format.toUpperCase() : undefined;
}

/** A command line that brings a file up to date. Both start in the current directory. */
export interface Redraw {
  readonly file: string;
  readonly command: string;
}

/** Returns a redraw for each listed file that is stale or missing. */
export function redrawsOf(
  { commands, directory }: Pipeline,
  { reports }: PipelineResult,
  shell: UserShell,
): readonly Redraw[] {
  return reports.flatMap((report, index) => {
    const { written = [] } = report;
    const outdated = written.filter(
      ({ comparison }) => comparison?.kind === 'stale' || comparison?.kind === 'missing',
    );
    if (binaryFormatOf(report) !== undefined) {
      return [];
    }

    // The commands after the one that writes the file have no effect on it.
    const line = commands
      .slice(0, index + 1)
      .map((words) => ['sameview', ...words.map((word) => shellWord(word, shell))].join(' '))
      .join(' | ');
    return outdated.map(({ path }) => {
      const file = resolve(directory, path);
      // Git removes a folder together with its last file.
      const steps = existsSync(dirname(file)) ? [line] : [makeFolder(dirname(path), shell), line];
      return { file: relative('.', file), command: inDirectory(directory, steps, shell) };
    });
  });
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
