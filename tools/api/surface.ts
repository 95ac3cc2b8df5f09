import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

/*
 * Reduces the library's declarations to what users' programs can depend on, so that a test can
 * compare them with earlier releases. Each key names something, and its value lists its parts:
 *
 *   "sameview/chain": the exported names
 *   "ChainSink": the fields, with "?" after an optional one
 *   "Verdict<accepted>": the fields of the union member with that `kind`
 *   "Code", "Model.failures": the alternatives of a union, each as "=value"
 *   "readChain()": the parameters by position, with "?" after an optional one
 */
export type Surface = Record<string, string[]>;

/** The public surface of the checkout in `root`. */
export function surfaceOf(root: string): Surface {
  const entries = entriesOf(root);
  const { config } = ts.readConfigFile(join(root, 'tsconfig.json'), ts.sys.readFile);
  const { options } = ts.parseJsonConfigFileContent(config, ts.sys, root);
  const program = ts.createProgram([...entries.values()], options);
  const checker = program.getTypeChecker();
  const describer = new Describer(checker);
  for (const [entry, file] of entries) {
    const module = checker.getSymbolAtLocation(program.getSourceFile(file)!)!;
    for (const symbol of checker.getExportsOfModule(module)) describer.addExport(entry, symbol);
  }
  return describer.surface;
}

function entriesOf(root: string): Map<string, string> {
  const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
    readonly exports: Readonly<Record<string, { readonly types?: string }>>;
  };
  return new Map(
    Object.entries(exports).flatMap(([entry, { types }]) =>
      types === undefined
        ? []
        : [
            [
              `sameview${entry.slice(1)}`,
              join(root, types.replace(/dist(.*)\.d\.ts$/, 'src$1.ts')),
            ],
          ],
    ),
  );
}

class Describer {
  readonly surface: Surface = {};

  constructor(readonly checker: ts.TypeChecker) {}

  addExport(entry: string, exported: ts.Symbol): void {
    const { checker } = this;
    const { name } = exported;
    const isAlias = exported.flags & ts.SymbolFlags.Alias;
    const symbol = isAlias ? checker.getAliasedSymbol(exported) : exported;
    this.#add(entry, `=${name}`);
    if (symbol.flags & ts.SymbolFlags.Type)
      this.#addType(name, checker.getDeclaredTypeOfSymbol(symbol), true);
    if (symbol.flags & ts.SymbolFlags.Value) this.#addCall(name, checker.getTypeOfSymbol(symbol));
  }

  #add(key: string, part: string): void {
    const parts = Object.hasOwn(this.surface, key) ? this.surface[key]! : [];
    this.surface[key] = parts.includes(part) ? parts : [...parts, part];
  }

  #addType(key: string, type: ts.Type, withFields: boolean): void {
    for (const member of type.isUnion() ? type.types : [type]) {
      if (member.isStringLiteral() || member.isNumberLiteral()) this.#add(key, `=${member.value}`);
      else if (withFields && this.#hasFields(member))
        this.#addFields(type.isUnion() ? `${key}<${this.#kindOf(member)}>` : key, member);
    }
  }

  #hasFields(type: ts.Type): boolean {
    const isObject = (type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)) !== 0;
    return isObject && !this.checker.isArrayLikeType(type);
  }

  #kindOf(type: ts.Type): string {
    const kind = ['code', 'kind', 'event'].flatMap((name) => type.getProperty(name) ?? [])[0];
    const value = kind && this.checker.getTypeOfSymbol(kind);
    return value?.isStringLiteral() ? value.value : '';
  }

  #addFields(key: string, type: ts.Type): void {
    // Members of a union without a discriminant cannot be told apart, so no field is required.
    const isMixed = key.endsWith('<>');
    // Users cannot implement a class's type, so a new method breaks nothing.
    const isClass = type.isClass();
    for (const field of type.getProperties()) {
      const file = field.declarations?.[0]?.getSourceFile().fileName ?? '';
      if (/^(?:#|__)/.test(field.name) || file.includes('node_modules')) continue;
      const isOptional = isMixed || isClass || field.flags & ts.SymbolFlags.Optional;
      this.#addField(key, field.name, Boolean(isOptional));
      const value = this.checker.getNonNullableType(this.checker.getTypeOfSymbol(field));
      // A named union is listed under its own name.
      if (value.isUnion() && !value.aliasSymbol)
        this.#addType(`${key}.${field.name}`, value, false);
    }
  }

  /** Two members of a union may share a key. A field is optional if it is in either of them. */
  #addField(key: string, name: string, isOptional: boolean): void {
    const parts = Object.hasOwn(this.surface, key) ? this.surface[key]! : [];
    if (parts.includes(`${name}?`)) return;
    if (isOptional) this.surface[key] = parts.filter((it) => it !== name);
    this.#add(key, isOptional ? `${name}?` : name);
  }

  #addCall(name: string, type: ts.Type): void {
    const signatures = [...type.getCallSignatures(), ...type.getConstructSignatures()];
    const lists = signatures.map(({ declaration }) =>
      (declaration?.parameters ?? []).filter(ts.isParameter),
    );
    const isOptional = (it: ts.ParameterDeclaration | undefined): boolean =>
      it === undefined || it.dotDotDotToken !== undefined || this.checker.isOptionalParameter(it);
    for (let i = 0; lists.some((list) => i < list.length); i++)
      this.#add(`${name}()`, `${i + 1}${lists.some((list) => isOptional(list[i])) ? '?' : ''}`);
  }
}
