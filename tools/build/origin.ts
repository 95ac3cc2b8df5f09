import { execFileSync } from 'node:child_process';

/** The commit that is built, for `--version`; nothing where these files are not in git. */
export function origin(): { readonly commit?: string; readonly isClean?: boolean } {
  try {
    // Without this, a copy inside of another repository would name the commit of that one.
    git('ls-files', '--error-unmatch', 'tools/build/origin.ts');
    return { commit: git('rev-parse', '--short=10', 'HEAD'), isClean: git('status', '-s') === '' };
  } catch {
    return {};
  }
}

function git(...words: readonly string[]): string {
  return execFileSync('git', words, {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  }).trim();
}
