/* What `--watch` needs to know about a tsconfig.json, which esbuild reads in another process. */

import { createPathsMatcher, getTsconfig, type TsConfigResult } from 'get-tsconfig';

/** The paths that the nearest tsconfig.json gives for an imported name. */
export function aliasTargets(name: string, folder: string): readonly string[] {
  const tsconfig = nearestTo(folder);
  return (tsconfig && createPathsMatcher(tsconfig)?.(name)) ?? [];
}

/** Reads the nearest tsconfig.json. Returns null if it is broken, which esbuild will report. */
export function nearestTo(folder: string): TsConfigResult | null {
  try {
    return getTsconfig(folder);
  } catch {
    return null;
  }
}
