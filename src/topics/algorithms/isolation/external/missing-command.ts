import { readdirSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';

/** Where a shell command was started. */
export interface ShellContext {
  readonly cwd: string;
  readonly platform: NodeJS.Platform;
  readonly env: NodeJS.ProcessEnv;
}

/**
 * Whether an exit code means that the shell could not find or start the command. cmd.exe exits with
 * 9009 or with 1. Programs that fail also exit with 1, so that code counts only if there is no file
 * that cmd.exe could have run. Its error message is no help, because Windows translates it.
 */
export function isMissingCommand(command: string, code: number, place: ShellContext): boolean {
  if (NOT_FOUND.includes(code)) return true;
  if (place.platform !== 'win32' || code !== 1) return false;
  const [, quoted, plain] = SIMPLE_COMMAND.exec(command) ?? [];
  const name = quoted ?? plain;
  return name !== undefined && !BUILT_IN.test(name) && !isOnPath(name, place);
}

/** The exit codes that sh and cmd.exe reserve for a command that is missing or not executable. */
const NOT_FOUND = [126, 127, 9009];

/** A single command whose name has no variables. In any other line, the 1 has too many sources. */
const SIMPLE_COMMAND = /^\s*(?:"([^"%]+)"|([\p{L}\p{N}_.:/\\-]+))(?:\s[^&|]*)?$/u;

/** The built-in commands of cmd.exe, which it also recognises before punctuation. */
const BUILT_IN = new RegExp(
  '^(assoc|break|call|cd|chdir|cls|color|copy|date|del|dir|echo|endlocal|erase|exit|for|ftype|' +
    'goto|if|md|mkdir|mklink|move|path|pause|popd|prompt|pushd|rd|rem|ren|rename|rmdir|set|' +
    'setlocal|shift|start|time|title|type|ver|verify|vol)($|[.:/\\\\])',
  'i',
);

/** Searches like cmd.exe: in the working directory and the PATH, with each executable extension. */
function isOnPath(name: string, { cwd, env }: ShellContext): boolean {
  const path = name.replaceAll('\\', '/');
  const folders = path.includes('/') ? [] : (env['PATH'] ?? '').replaceAll('"', '').split(';');
  const extensions = ['', ...(env['PATHEXT'] ?? '.COM;.EXE;.BAT;.CMD').split(';')];
  const wanted = extensions.map((extension) => (basename(path) + extension).toLowerCase());
  return ['.', ...folders].some((folder) =>
    namesIn(dirname(resolve(cwd, folder, path))).some((it) => wanted.includes(it.toLowerCase())),
  );
}

/** Listing a folder also finds app execution aliases such as python.exe, on which `stat` fails. */
function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch (error) {
    if (error instanceof Error && 'code' in error) return [];
    throw error;
  }
}
