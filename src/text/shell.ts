/** The shells whose quoting rules differ. `posix` covers bash, zsh, fish and Git Bash. */
export type UserShell = 'posix' | 'cmd' | 'powershell';

/** Guesses the user's shell from the environment, which survives wrappers such as npx. */
export function shellOf(env: Readonly<Record<string, string | undefined>>): UserShell {
  // Git Bash and MSYS2 set MSYSTEM. Cygwin sets SHELL.
  if (env['OS'] !== 'Windows_NT' || env['MSYSTEM'] || env['SHELL']) return 'posix';
  // PowerShell adds the user's own module folder to those of the system.
  const hasUserModules = /Documents\\(Windows)?PowerShell\\Modules/i.test(
    env['PSModulePath'] ?? '',
  );
  return hasUserModules ? 'powershell' : 'cmd';
}

/** Quotes text as one word of a command line. The word never contains a control character. */
export function shellWord(text: string, shell: UserShell = 'posix'): string {
  return shell === 'posix' ? posixWord(text) : windowsWord(text, shell);
}

const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** Invisible characters become escapes in `$'…'`, which POSIX has defined since 2024. */
function posixWord(text: string): string {
  if (/^[\w@%+=:,./-]+$/.test(text)) return text;
  if (text.search(INVISIBLE) < 0) return `'${text.replaceAll("'", "'\\''")}'`;
  return `$'${text.replace(/['\\]/g, '\\$&').replace(INVISIBLE, octal)}'`;
}

function octal(character: string): string {
  return [...new TextEncoder().encode(character)]
    .map((byte) => `\\${byte.toString(8).padStart(3, '0')}`)
    .join('');
}

/**
 * Both shells understand double quotes, so most words are right even if the guess was wrong.
 * Neither can express every invisible character, so those are replaced.
 */
function windowsWord(text: string, shell: 'cmd' | 'powershell'): string {
  if (/^[\w+:./\\-]+$/.test(text)) return text;
  const shown = text.replace(INVISIBLE, '?');
  // PowerShell also ends a string at a typographic quote.
  if (shell === 'powershell') return `"${shown.replace(/[`$"“”„]/g, '`$&')}"`;
  // cmd.exe expands %NAME% even in quotes. A backslash before a quote would escape that quote.
  const quoted = (part: string): string =>
    `"${part.replace(/\\+(?="|$)/g, '$&$&').replaceAll('"', '""')}"`;
  return shown.split('%').map(quoted).join('^%');
}
