import type { TranslatedModule } from './module-graph.js';
import type { Exports } from './modules.js';

/** The code of a CommonJS module, wrapped in a function. */
export type ModuleFactory = (
  module: object,
  exports: object,
  require: (name: string) => unknown,
) => void;

/** The part of Node's `module` that programs use. */
interface ModuleObject {
  exports: Exports;
  loaded: boolean;
  readonly id: string;
  readonly filename: string;
  /** The module that first required it. As in Node, an ES module is no parent. */
  readonly parent: object | undefined;
}

/**
 * Runs the first module of a graph, and each module that it imports, once.
 * @param external loads an import that is not part of the graph
 * @param locate the file for a name that the code computes, which may be in the graph after all
 */
export function runModules(
  modules: readonly TranslatedModule[],
  factories: readonly ModuleFactory[],
  external: (name: string, from: string) => unknown,
  locate?: (name: string, from: string) => string | undefined,
): Exports {
  const started = new Map<number, ModuleObject>();
  const load = (index: number, parent: object | undefined): Exports => {
    const known = started.get(index);
    if (known) return known.exports;

    const { file, imports } = modules[index]!;
    const module: ModuleObject = { exports: {}, loaded: false, id: file, filename: file, parent };
    const require = (name: string): unknown => {
      const isEsModule = Object(module.exports)[Symbol.toStringTag] === 'Module';
      const importer = isEsModule ? undefined : module;
      if (Object.hasOwn(imports, name)) return load(imports[name]!, importer);

      const located = locate?.(name, file);
      const target = modules.findIndex((it) => it.file === located);
      return target < 0 ? external(name, file) : load(target, importer);
    };

    started.set(index, module);
    try {
      factories[index]!.call(module.exports, module, module.exports, require);
    } catch (error) {
      // As in Node, the next `require` tries again, and does not get half of the exports.
      started.delete(index);
      throw error;
    }
    module.loaded = true;
    return module.exports;
  };
  // Without a parent, the first module could take itself for the main program.
  const exports = load(0, {});
  return exports['__esModule'] ? exports : { default: exports };
}
