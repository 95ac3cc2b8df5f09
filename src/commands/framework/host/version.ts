import { createRequire } from 'node:module';

const load = createRequire(import.meta.url);

/** Metadata written by the build. A build made without git has no commit. */
interface Build {
  readonly version: string;
  readonly commit?: string;
  readonly isClean?: boolean;
}

/** The version that was built. After `git pull`, package.json may have a later one. */
export function version(): string {
  return (load('#build') as Build).version;
}

/** What a bug report needs: the versions of sameview and Node, and the source commit. */
export function versionText(): string {
  return `sameview ${version()}\nNode ${process.versions.node}\n${origin(load('#build'))}`;
}

function origin({ commit, isClean }: Build): string {
  if (commit === undefined) return 'built from source without git';
  return `built from commit ${commit}${isClean ? '' : ', with changes'}`;
}
