import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

interface Origin {
  readonly version: string;
  /** Missing if these files are not in git. */
  readonly commit?: string;
  readonly isClean?: boolean;
}

/** What is built, for `--version` and for the launcher, which notices a stale build. */
export function origin(): Origin {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
  try {
    // Without this, a copy inside of another repository would name the commit of that one.
    git('ls-files', '--error-unmatch', 'tools/build/origin.ts');
    const commit = git('rev-parse', '--short=10', 'HEAD');
    return { version, commit, isClean: git('status', '-s') === '' };
  } catch {
    return { version };
  }
}

function git(...words: readonly string[]): string {
  return execFileSync('git', words, {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  }).trim();
}
