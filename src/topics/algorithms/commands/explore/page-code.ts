import { basename } from 'node:path';
import { platform } from '#platform';
import { quote } from '../../../../support/text/json.js';
import { bundled } from '../../algorithm/bundled/bundled.js';
import { isBuiltIn } from '../../isolation/load/built-in-modules.js';
import { moduleGraph } from '../../isolation/load/module-graph.js';
import { isExternal } from '../../isolation/load/modules.js';
import { readReference } from '../../isolation/load/reference.js';
import type { AlgorithmSubject } from '../../page/place.js';

/** The code that a page runs, or else what keeps a JavaScript module from running in a page. */
type PageCode =
  Pick<AlgorithmSubject, 'modules' | 'exported'> | { readonly obstacle: string | undefined };

/** Collects an algorithm's modules. A page cannot run other languages. */
export function pageCode(reference: string, directory: string): PageCode {
  if (bundled.has(reference)) return { modules: [], exported: undefined };
  if (isExternal(reference)) return { obstacle: undefined };
  const { path, name } = readReference(reference, directory);
  const { modules, missing } = moduleGraph(platform, path, directory);
  // Packages often import optional modules, so their missing imports are ignored.
  const needed = missing.find(
    ({ name, from }) => !isBuiltIn(name) && !from.includes('node_modules'),
  );
  if (needed) return { obstacle: `${basename(needed.from)} imports ${quote(needed.name)}` };
  const unsupportedModule = modules.find(({ code }) => !isFunctionBody(code));
  if (unsupportedModule)
    return { obstacle: `${basename(unsupportedModule.file)} uses import.meta or top-level await` };
  return { modules: modules.map((it) => ({ ...it, file: basename(it.file) })), exported: name };
}

/** Compiles the code without running it. */
function isFunctionBody(code: string): boolean {
  try {
    return Boolean(new Function(code));
  } catch {
    return false;
  }
}
