import ts from 'typescript';
import { ROOT } from './folder.js';

interface ModuleExports {
  readonly current: readonly string[];
  readonly deprecated: readonly string[];
}

/**
 * Lists a module's exports in sorted order, including types and names from `export *`.
 * @param path the module's path, relative to the repository root
 */
export function moduleExports(path: string): ModuleExports {
  const file = ROOT + path;
  const program = ts.createProgram([file], {
    module: ts.ModuleKind.NodeNext,
    noLib: true,
    types: [],
  });
  const checker = program.getTypeChecker();
  const module = checker.getSymbolAtLocation(program.getSourceFile(file)!)!;
  const symbols = checker.getExportsOfModule(module);
  return {
    current: sortedNames(symbols.filter((it) => !isDeprecated(it))),
    deprecated: sortedNames(symbols.filter(isDeprecated)),
  };
}

/** An overloaded function is deprecated only if all its overloads are. */
function isDeprecated({ declarations = [] }: ts.Symbol): boolean {
  return declarations.every((it) => ts.getJSDocDeprecatedTag(it) !== undefined);
}

function sortedNames(symbols: readonly ts.Symbol[]): readonly string[] {
  return symbols.map((it) => it.name).sort();
}
