import nodePath, { type PlatformPath, resolve } from 'node:path';

/**
 * What the commands of a scenario may do. They may always read. Only a trusted scenario may run
 * user code, or write files, and it can write only inside its folder.
 */
export interface ScenarioRights {
  readonly folder: string;
  readonly isTrusted: boolean;
}

/** The environment variable that tells a command its rights. No scenario can change it. */
const VARIABLE = 'SAMEVIEW_SCENARIO';

type Environment = Readonly<Record<string, string | undefined>>;

export function environmentOf({ folder, isTrusted }: ScenarioRights): Environment {
  return { [VARIABLE]: `${isTrusted ? 'trusted' : 'stranger'}:${resolve(folder)}` };
}

/** The rights of a command; undefined if no scenario runs it. */
export function rightsIn(environment: Environment): ScenarioRights | undefined {
  const [, trust, folder] = /^([a-z]*):(.*)$/s.exec(environment[VARIABLE] ?? '') ?? [];
  return folder === undefined ? undefined : { folder, isTrusted: trust === 'trusted' };
}

export function isWithin(folder: string, path: string, paths: PlatformPath = nodePath): boolean {
  const way = paths.relative(folder, path);
  // On Windows, there is no relative path to another drive or to a network share.
  return !paths.isAbsolute(way) && way.split(paths.sep)[0] !== '..';
}
