import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** What the configuration files above a source file say about it. */
export interface SourceSettings {
  /** The path of the tsconfig.json that applies, if any. */
  readonly tsconfig: string | undefined;
  /** The kind of module that tsc makes of a TypeScript file. Undefined if nothing says so. */
  readonly output: 'commonjs' | 'module' | undefined;
}

/** @throws if the file is TypeScript, and its tsconfig.json is incomplete */
export async function settingsOf(file: string): Promise<SourceSettings> {
  const { tsconfigOf, readableTsconfigOf } = await import('./tsconfig.js');
  const read = isTypeScript(file) ? tsconfigOf : readableTsconfigOf;
  const project = /[\\/]node_modules[\\/]/.test(file) ? undefined : read(file);
  const moduleOption = project?.config.compilerOptions?.module?.toLowerCase();
  return { tsconfig: project?.path, output: outputOf(file, moduleOption) };
}

export function isTypeScript(file: string): boolean {
  return /\.[cm]?tsx?$/.test(file);
}

function outputOf(file: string, moduleOption: string | undefined): SourceSettings['output'] {
  if (file.endsWith('.cts')) return 'commonjs';
  if (file.endsWith('.mts')) return 'module';
  if (!isTypeScript(file) || moduleOption === undefined) return undefined;
  if (moduleOption.startsWith('node')) return packageType(dirname(file));
  return moduleOption === 'commonjs' ? 'commonjs' : 'module';
}

function packageType(folder: string): 'commonjs' | 'module' {
  const path = join(folder, 'package.json');
  if (!existsSync(path)) {
    return folder === dirname(folder) ? 'commonjs' : packageType(dirname(folder));
  }
  const { type } = JSON.parse(readFileSync(path, 'utf8').trim());
  return type === 'module' ? 'module' : 'commonjs';
}
