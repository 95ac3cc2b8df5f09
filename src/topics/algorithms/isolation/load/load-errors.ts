import { types } from 'node:util';
import { closest } from '../../../../support/text/closest.js';
import { quote } from '../../../../support/text/json.js';
import { bundled } from '../../algorithm/bundled/bundled.js';
import { describe, placeOf, safeSnippet } from '../../algorithm/describe.js';
import type { AlgorithmFault } from '../../algorithm/fault.js';
import { isFile } from './modules.js';

/** How the translator's errors start. Top-level await is valid code that sameview cannot run. */
export const SYNTAX_ERROR = 'SyntaxError: ';
export const TOP_LEVEL_AWAIT = 'top-level await is not supported';

const AWAIT_HINT = 'use an import statement, or a synchronous call such as readFileSync';

/**
 * The fault for an error while the module `path` was loaded. A bare name that is not found may be a
 * typo, so its hint lists the bundled algorithms.
 */
export function unloadableFault(error: unknown, path: string): AlgorithmFault {
  const code = 'algorithm.unloadable';
  const reason = reasonOf(error);
  const place = placeOf(error);
  if (place) return { code, reason, place };
  if (reason.startsWith(SYNTAX_ERROR)) return { code, reason, isSyntaxError: true };
  if (reason.startsWith(TOP_LEVEL_AWAIT)) return { code, reason, hint: AWAIT_HINT };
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
