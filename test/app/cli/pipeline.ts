import { sameview } from './sameview.js';

type Result = Awaited<ReturnType<typeof sameview>>;

/**
 * Runs the commands one after the other in a folder, as a shell does with `a | b`, but in this
 * process: each reads what the one before wrote. A text to begin with may come from `printf`.
 */
export async function pipeline(
  commands: readonly (readonly string[])[],
  folder: string,
): Promise<Result> {
  const before = process.cwd();
  process.chdir(folder);
  try {
    let last: Result = { exit: 0, stdout: '', stderr: '' };
    for (const words of commands) {
      const next =
        words[0] === 'printf' ? printf(words[1]!) : await sameview(words, { stdin: last.stdout });
      last = { ...next, stderr: last.stderr + next.stderr };
    }
    return last;
  } finally {
    process.chdir(before);
  }
}

function printf(text: string): Result {
  return { exit: 0, stdout: text.replaceAll('\\n', '\n'), stderr: '' };
}
