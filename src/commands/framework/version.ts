import { createRequire } from 'node:module';

const load = createRequire(import.meta.url);

/** What the build writes beside the code; without a commit where it was built without git. */
interface Build {
  readonly commit?: string;
  readonly isClean?: boolean;
}

/** The version of this program, as its package says. */
export function version(): string {
  return load('sameview/package.json').version;
}

/** What a report of a bug has to say: the version, that of Node, and what this was built from. */
export function versionText(): string {
  return `sameview ${version()}\nNode ${process.versions.node}\n${origin(load('#build'))}`;
}

function origin({ commit, isClean }: Build): string {
  if (commit === undefined) return 'built from sources without git';
  return `built from commit ${commit}${isClean ? '' : ', with changes'}`;
}
