import type { TranslatedModule } from './module-graph.js';
import type { Exports } from './modules.js';

/** The code of a CommonJS module, wrapped in a function. */
export type ModuleFactory = (
  module: object,
  exports: object,
  require: (name: string) => unknown,
) => void;

/**
 * Runs the first module of a graph, and each module that it imports, once.
 * @param external loads an import that is not part of the graph
 */
export function runModules(
  modules: readonly TranslatedModule[],
  factories: readonly ModuleFactory[],
  external: (name: string, from: string) => unknown,
): Exports {
  const loaded: { exports: Exports }[] = [];
  const load = (index: number): Exports => {
    if (loaded[index]) return loaded[index].exports;
    const { file, imports } = modules[index]!;
    const module = { exports: {} };
    loaded[index] = module;
    factories[index]!.call(module.exports, module, module.exports, (name) =>
      Object.hasOwn(imports, name) ? load(imports[name]!) : external(name, file),
    );
    return module.exports;
  };
  const exports = load(0);
  return exports['__esModule'] ? exports : { default: exports };
}
