import { createRequire } from 'node:module';

const load = createRequire(import.meta.url);

/** Metadata written by the build. A build made without git has no commit. */
interface Build {
  readonly commit?: string;
  readonly isClean?: boolean;
}

/** The version in package.json. */
export function version(): string {
  return load('sameview/package.json').version;
}

/** What a bug report needs: the versions of sameview and Node, and the source commit. */
export function versionText(): string {
  return `sameview ${version()}\nNode ${process.versions.node}\n${origin(load('#build'))}`;
}

function origin({ commit, isClean }: Build): string {
  if (commit === undefined) return 'built from source without git';
  return `built from commit ${commit}${isClean ? '' : ', with changes'}`;
}
