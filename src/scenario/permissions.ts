import { resolve } from 'node:path';

/**
 * What the commands of a scenario may do. They may always read. Only a trusted scenario may run
 * user code, or write files, and it can write only inside its folder.
 */
export interface ScenarioPermissions {
  readonly folder: string;
  readonly isTrusted: boolean;
  /** Whether output files are produced without being written, which needs no trust. */
  readonly discardsOutput?: boolean;
}

/** The environment variable that tells a command its rights. No scenario can change it. */
const PERMISSIONS_VARIABLE = 'SAMEVIEW_SCENARIO';

/** The variable that is set if a command's output files are discarded. */
export const DISCARD_VARIABLE = 'SAMEVIEW_SCENARIO_DISCARD';

type Environment = Readonly<Record<string, string | undefined>>;

export function environmentOf(permissions: ScenarioPermissions): Environment {
  const { folder, isTrusted, discardsOutput } = permissions;
  return {
    [PERMISSIONS_VARIABLE]: `${isTrusted ? 'trusted' : 'stranger'}:${resolve(folder)}`,
    [DISCARD_VARIABLE]: discardsOutput ? 'true' : undefined,
  };
}

/** The rights of a command; undefined if no scenario runs it. */
export function permissionsIn(environment: Environment): ScenarioPermissions | undefined {
  const [, trust, folder] = /^([a-z]*):(.*)$/s.exec(environment[PERMISSIONS_VARIABLE] ?? '') ?? [];
  return folder === undefined ? undefined : { folder, isTrusted: trust === 'trusted' };
}
