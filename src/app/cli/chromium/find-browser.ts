import { accessSync, constants } from 'node:fs';
import { posix, win32 } from 'node:path';
import { usageError } from '../../../commands/framework/command-error.js';
import type { Io } from '../io.js';

const COMMANDS = [
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'microsoft-edge',
];
const WINDOWS_PROGRAMS = [
  'Google\\Chrome\\Application\\chrome.exe',
  'Chromium\\Application\\chrome.exe',
  'Microsoft\\Edge\\Application\\msedge.exe',
];
const MACOS_APPS = ['Google Chrome', 'Chromium', 'Microsoft Edge'];

/** The paths of the Chromium-based browsers. @throws CommandError if none is installed */
export function findBrowsers(env: Io['env']): readonly string[] {
  const found = browserCandidates(env, process.platform).filter(isExecutable);
  if (found.length > 0) return [...new Set(found)];
  throw usageError(
    'PNG and PDF output needs Chrome, Edge or Chromium, and none was found',
    "install one (Debian: apt-get install chromium), or set CHROMIUM to the browser's path; " +
      'SVG output needs no browser',
  );
}

/** Where to look, in order: only `CHROMIUM` if it is set, and otherwise the usual places. */
export function browserCandidates(env: Io['env'], platform: string): readonly string[] {
  if (env['CHROMIUM']) return [env['CHROMIUM']];
  const within = (folders: readonly (string | undefined)[], files: readonly string[]): string[] =>
    files.flatMap((file) =>
      folders.flatMap((it) => (it ? (platform === 'win32' ? win32 : posix).join(it, file) : [])),
    );
  if (platform === 'win32') {
    const roots = [env['ProgramFiles'], env['ProgramFiles(x86)'], env['LOCALAPPDATA']];
    const path = env['PATH']?.split(';') ?? [];
    return [...within(path, ['chrome.exe', 'msedge.exe']), ...within(roots, WINDOWS_PROGRAMS)];
  }
  const inPath = within(env['PATH']?.split(':') ?? [], COMMANDS);
  if (platform !== 'darwin') return inPath;
  const apps = MACOS_APPS.map((app) => `Applications/${app}.app/Contents/MacOS/${app}`);
  return [...inPath, ...within(['/', env['HOME']], apps)];
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
