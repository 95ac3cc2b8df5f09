import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'vitest';
import type { UserShell } from '../src/support/text/shell.js';
import { powerShell, tool } from './tool.js';

/** A shell that is installed on this machine, and into which a test can paste commands. */
export interface RealShell {
  readonly name: string;
  /** The quoting that it needs. */
  readonly quoting: UserShell;
  /** The environment from which sameview concludes that. */
  readonly env: Readonly<Record<string, string>>;
  /** The command line that runs a script, without the script's path. */
  readonly command: (context: TestContext) => readonly [string, ...string[]];
  /** The first line of every script. */
  readonly preamble?: string;
  /** Whether `sameview` is a PowerShell script that passes its arguments on, as npm's does. */
  readonly hasShim?: boolean;
}

const POSIX = { quoting: 'posix', env: {} } as const;

export const REAL_SHELLS: readonly RealShell[] = [
  { ...POSIX, name: 'dash', command: (it) => [tool('Dash', it)] },
  // History expansion is on, as it is at a prompt.
  { ...POSIX, name: 'bash', command: (it) => [tool('Bash', it)], preamble: 'set -H -o history' },
  { ...POSIX, name: 'zsh', command: (it) => [tool('Zsh', it), '-f'] },
  { ...POSIX, name: 'fish', command: (it) => [tool('Fish', it), '--no-config'] },
  ...powerShells('powershell', 'PowerShell', 'Standard'),
  // This mode passes arguments to programs in the way of Windows PowerShell 5.1.
  ...powerShells('windows-powershell', 'WindowsPowerShell', 'Legacy'),
];

function powerShells(quoting: UserShell, folder: string, mode: string): readonly RealShell[] {
  return [false, true].map((hasShim) => ({
    name: `PowerShell in ${mode} mode${hasShim ? ' with a shim' : ''}`,
    quoting,
    env: { OS: 'Windows_NT', PSModulePath: `C:\\Users\\ada\\Documents\\${folder}\\Modules` },
    command: (context) => [powerShell(context), '-NoProfile', '-NonInteractive', '-File'],
    preamble: `$PSNativeCommandArgumentPassing = '${mode}'`,
    hasShim,
  }));
}

/** Prints each argument before a null byte, and then a byte that ends the call. */
const RECORDER = `#!/bin/sh\nfor word do printf '%s\\0' "$word"; done\nprintf '\\1'\n`;

/** Runs the lines in a shell, and returns the arguments of each call of `sameview`. */
export function callsIn(
  shell: RealShell,
  lines: readonly string[],
  context: TestContext,
): readonly (readonly string[])[] {
  const [program, ...options] = shell.command(context);
  const home = mkdtempSync(join(tmpdir(), 'sameview-shell-'));
  context.onTestFinished(() => rmSync(home, { recursive: true }));
  const [script, cwd] = [join(home, 'script.ps1'), join(home, 'empty')];
  mkdirSync(cwd);
  writeFileSync(join(home, shell.hasShim ? 'recorder' : 'sameview'), RECORDER, { mode: 0o755 });
  if (shell.hasShim) writeFileSync(join(home, 'sameview.ps1'), '& "$PSScriptRoot/recorder" $args');
  writeFileSync(script, [shell.preamble, ...lines, ''].join('\n'));
  const env = {
    HOME: home,
    PATH: `${home}:/usr/bin:/bin`,
    LC_ALL: 'C.UTF-8',
    POWERSHELL_TELEMETRY_OPTOUT: '1',
    POWERSHELL_UPDATECHECK: 'Off',
  };
  const output = execFileSync(program, [...options, script], { cwd, env, encoding: 'utf8' });
  return output
    .split('\u0001')
    .slice(0, -1)
    .map((call) => call.split('\0').slice(0, -1));
}
