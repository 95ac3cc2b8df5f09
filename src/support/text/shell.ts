/**
 * The shells whose quoting rules differ. `posix` covers sh, bash, zsh, fish and Git Bash.
 * `windows-powershell` is version 5.1, which comes with Windows, and `powershell` is 7.3 or later.
 */
export type UserShell = 'posix' | 'cmd' | 'powershell' | 'windows-powershell';

/** Guesses the user's shell from the environment, which survives wrappers such as npx. */
export function shellOf(env: Readonly<Record<string, string | undefined>>): UserShell {
  // Git Bash and MSYS2 set MSYSTEM. Cygwin sets SHELL.
  if (env['OS'] !== 'Windows_NT' || env['MSYSTEM'] || env['SHELL']) return 'posix';
  // Each PowerShell puts the user's own module folder before those that it inherits.
  const folder = /Documents\\(Windows)?PowerShell\\Modules/i.exec(env['PSModulePath'] ?? '');
  if (folder === null) return 'cmd';
  return folder[1] === undefined ? 'powershell' : 'windows-powershell';
}

/** Quotes text as one word of a command line. The word never contains a control character. */
export function shellWord(text: string, shell: UserShell = 'posix'): string {
  return QUOTERS[shell](text);
}

const QUOTERS: Readonly<Record<UserShell, (text: string) => string>> = {
  posix: posixWord,
  cmd: cmdWord,
  powershell: powerShellWord,
  'windows-powershell': (text) => powerShellWord(forLegacyPassing(text)),
};

const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** Uses only the quoting that fish shares with the POSIX shells. */
function posixWord(text: string): string {
  // zsh expands a leading = and fish a leading %.
  if (/^(?![=%])[\w@%+=:,./-]+$/.test(text)) return text;
  if (text.search(INVISIBLE) >= 0) return printfWord(text);
  // Unlike the others, fish reads \\ and \' as escapes in single quotes.
  if (!/'|\\(\\|$)/.test(text)) return `'${text}'`;
  // In double quotes, no escape for ! or ` means the same in all these shells.
  return text.replace(/([!`]+)|[^!`]+/g, (part, isUnescapable: string | undefined) =>
    isUnescapable ? `'${part}'` : `"${part.replace(/["$]|\\(?=["$\\]|$)/g, '\\$&')}"`,
  );
}

/**
 * Spells invisible characters with `printf`, because dash and fish do not have `$'…'`. Only line
 * breaks at the end need that syntax, because a command substitution drops them.
 */
function printfWord(text: string): string {
  const body = text.replace(/\n+$/, '');
  const suffix = text.slice(body.length);
  const format = body.replace(/^-|['\\%!]/g, octal).replace(INVISIBLE, octal);
  return `"$(printf '${format}')"${suffix && `$'${octal(suffix)}'`}`;
}

function octal(characters: string): string {
  return [...new TextEncoder().encode(characters)]
    .map((byte) => `\\${byte.toString(8).padStart(3, '0')}`)
    .join('');
}

/** PowerShell reads other words that start with a hyphen as parameters, and may split them. */
const PLAIN_ON_WINDOWS = /^(?:-|--?\w[\w-]*|(?!-)[\w+:./\\-]+)$/;

/** cmd.exe cannot express every invisible character, so those are replaced. */
function cmdWord(text: string): string {
  if (PLAIN_ON_WINDOWS.test(text)) return text;
  // cmd.exe expands %NAME% even in quotes. A backslash before a quote would escape that quote.
  const quoted = (part: string): string =>
    `"${part.replace(/\\+(?="|$)/g, '$&$&').replaceAll('"', '""')}"`;
  return text.replace(INVISIBLE, '?').split('%').map(quoted).join('^%');
}

/** Prefers double quotes, so that most words are right even if the shell is really cmd.exe. */
function powerShellWord(text: string): string {
  if (PLAIN_ON_WINDOWS.test(text)) return text;
  // PowerShell also ends a string at a typographic quote.
  if (text.includes('"') && !/['‘’‚‛]/.test(text) && text.search(INVISIBLE) < 0) return `'${text}'`;
  const escaped = text.replace(/[`$"“”„]/g, '`$&');
  return `"${escaped.replace(INVISIBLE, (it) => it.replace(/./gs, codeUnit))}"`;
}

function codeUnit(unit: string): string {
  return `$([char]0x${unit.charCodeAt(0).toString(16)})`;
}

/**
 * Windows PowerShell copies a string into the program's command line without escaping it, and only
 * adds quotes around unquoted spaces. Where that would change the text, we quote it for the program
 * ourselves. Inner quotes are doubled, so that all spaces still count as quoted.
 */
function forLegacyPassing(text: string): string {
  if (!/^$|"|[\s\u0085].*\\$/s.test(text)) return text;
  const body = text.replace(/\\+$/, '');
  const escaped = body.replace(/(\\*)"/g, (_, slashes: string) =>
    slashes === '' ? '""' : `${slashes}${slashes}\\"`,
  );
  return `"${escaped}"${text.slice(body.length)}`;
}
