import nodePath, { type PlatformPath, resolve } from 'node:path';

/**
 * What the commands of a scenario may do. They may always read. Only a trusted scenario may run
 * user code, or write files, and it can write only inside its folder.
 */
export interface ScenarioPermissions {
  readonly folder: string;
  readonly isTrusted: boolean;
}

/** The environment variable that tells a command its rights. No scenario can change it. */
const PERMISSIONS_VARIABLE = 'SAMEVIEW_SCENARIO';

type Environment = Readonly<Record<string, string | undefined>>;

export function environmentOf({ folder, isTrusted }: ScenarioPermissions): Environment {
  return { [PERMISSIONS_VARIABLE]: `${isTrusted ? 'trusted' : 'stranger'}:${resolve(folder)}` };
}

/** The rights of a command; undefined if no scenario runs it. */
export function permissionsIn(environment: Environment): ScenarioPermissions | undefined {
  const [, trust, folder] = /^([a-z]*):(.*)$/s.exec(environment[PERMISSIONS_VARIABLE] ?? '') ?? [];
  return folder === undefined ? undefined : { folder, isTrusted: trust === 'trusted' };
}

export function isWithin(folder: string, path: string, paths: PlatformPath = nodePath): boolean {
  const relativePath = paths.relative(folder, path);
  // On Windows, there is no relative path to another drive or to a network share.
  return !paths.isAbsolute(relativePath) && relativePath.split(paths.sep)[0] !== '..';
}
