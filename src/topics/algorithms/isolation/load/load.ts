import { types } from 'node:util';
import { platform } from '#platform';
import { once } from '../../../../support/collections/lazy.js';
import { closest } from '../../../../support/text/closest.js';
import { quote } from '../../../../support/text/json.js';
import type { Algorithm } from '../../algorithm/algorithm.js';
import { bundled } from '../../algorithm/bundled/bundled.js';
import { describe, placeOf, safeSnippet } from '../../algorithm/describe.js';
import { type AlgorithmFault, AlgorithmFaultError, type Unjudged } from '../../algorithm/fault.js';
import { guarded } from '../../engine/runtime/guarded.js';
import { DEFAULT_OPTIONS, type ExternalOptions } from '../external/options.js';
import { chooseAlgorithm } from './choose-algorithm.js';
import { isExternal, isFile, type Translations } from './modules.js';
import { readReference, sourceOf } from './reference.js';

/** A loaded algorithm, or the reason why loading failed. */
export type Loaded = { readonly kind: 'loaded'; readonly algorithm: Algorithm } | Unjudged;

/**
 * Loads a bundled algorithm (`floodset`), a JavaScript, TypeScript or Python file (`./mine.ts` or
 * its URL), an installed package (`their-package/consensus`), or a program (`exec:./mine`). `#name`
 * selects an export or a class. Without it, the candidates in a module are the default export, the
 * export `algorithm`, the individual functions, and the only export that is an algorithm. Loading
 * runs the code.
 * @param directory the base for resolving files and packages
 * @param translations a cache of transpiled sources, which this call extends
 */
export async function loadAlgorithm(
  reference: string,
  directory: string,
  translations: Translations = new Map(),
): Promise<Loaded> {
  return loadWith(reference, directory, translations, DEFAULT_OPTIONS);
}

/** Like `loadAlgorithm`, with options for code in other languages. */
export async function loadWith(
  reference: string,
  directory: string,
  translations: Translations,
  options: ExternalOptions,
): Promise<Loaded> {
  if (!isExternal(reference)) return load(reference, directory, translations, guarded);
  try {
    return {
      kind: 'loaded',
      algorithm: await platform.loadExternal(reference, directory, options),
    };
  } catch (error) {
    const fault =
      error instanceof AlgorithmFaultError
        ? error.fault
        : unloadableFault(error, sourceOf(reference, directory));
    return { kind: 'faulty', fault };
  }
}

/** Loads an algorithm for a debugger, which needs the module's unwrapped functions. */
export function loadForDebugger(reference: string, directory: string): Promise<Loaded> {
  return load(reference, directory, new Map(), (it) => it);
}

async function load(
  reference: string,
  directory: string,
  translations: Translations,
  wrap: typeof guarded,
): Promise<Loaded> {
  const known = bundled.get(reference);
  if (known) return { kind: 'loaded', algorithm: known };
  try {
    const { path, name } = readReference(reference, directory);
    const module = await platform.importModule(path, directory, translations);
    const choice = chooseAlgorithm(module, name, path);
    if ('reason' in choice)
      return { kind: 'faulty', fault: { code: 'algorithm.shape', ...choice } };
    return {
      kind: 'loaded',
      algorithm: wrap(choice.algorithm, instancesOf(path, name, directory), choice.tested()),
    };
  } catch (error) {
    return { kind: 'faulty', fault: unloadableFault(error, sourceOf(reference, directory)) };
  }
}

/** Transpiling is slow, so it is deferred until the first instance is needed. */
function instancesOf(
  path: string,
  name: string | undefined,
  directory: string,
): (() => Algorithm) | undefined {
  const { instantiator } = platform;
  if (!instantiator) return undefined;
  const run = once(() => instantiator(path, directory));
  return () => {
    const choice = chooseAlgorithm(run()(), name, path);
    if ('reason' in choice) throw new Error(choice.reason);
    return choice.algorithm;
  };
}

/** A bare name may be a typo, so the hint lists the bundled algorithms. */
export function unloadableFault(error: unknown, path: string): AlgorithmFault {
  const code = 'algorithm.unloadable';
  const reason = reasonOf(error);
  const place = placeOf(error);
  if (place) return { code, reason, place };
  // A file that Node cannot parse goes to jiti, which reports the error in this way.
  if (reason.startsWith('ParseError: ')) return { code, reason, isSyntaxError: true };
  if (isFile(path) && /^Cannot find (module|package) '[^./]/.test(reason))
    return { code, reason, hint: MISSING_IMPORT };
  if (isFile(path) || !/^Cannot find (module|package) /.test(reason) || !reason.includes(path))
    return { code, reason };
  const names = [...bundled.keys()];
  const suggestion = closest(path, names);
  return {
    code,
    reason: `cannot find an algorithm or package named ${quote(path)}`,
    hint:
      `${suggestion === undefined ? '' : `did you mean ${suggestion}? `}` +
      'for a file, write a path such as ./mine.py or ./mine.ts; ' +
      `the bundled algorithms are ${names.join(', ')}`,
  };
}

const MISSING_IMPORT =
  'install the package, or add the alias to "paths" in the nearest tsconfig.json ' +
  '(bundler and test runner aliases are not supported)';

/** Strips the require stack, which only points at sameview. */
function reasonOf(error: unknown): string {
  if (!types.isNativeError(error)) return describe(error);
  return safeSnippet(() =>
    error.message
      .split('\n')
      .slice(0, 2)
      .join(' ')
      .replace(/\s*Require stack:.*/, '')
      .replace(/\s+/g, ' ')
      .trim(),
  );
}
