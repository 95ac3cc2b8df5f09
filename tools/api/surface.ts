import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { emptyShape, type Shape } from './shape.js';

/** The shapes of all types that are reachable from an export of the checkout in `root`. */
export function surfaceOf(root: string): Shape {
  const entries = entriesOf(root);
  const { config } = ts.readConfigFile(join(root, 'tsconfig.json'), ts.sys.readFile);
  const { options } = ts.parseJsonConfigFileContent(config, ts.sys, root);
  const program = ts.createProgram([...entries.values()], options);
  const describer = new Describer(program);
  const surface = emptyShape();
  for (const [entry, file] of entries)
    surface.members.set(entry, { presence: 'required', shape: describer.moduleShape(file) });
  return surface;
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

const PRIMITIVES: readonly (readonly [ts.TypeFlags, string])[] = [
  [ts.TypeFlags.StringLike, 'string'],
  [ts.TypeFlags.NumberLike, 'number'],
  [ts.TypeFlags.BigIntLike, 'bigint'],
  [ts.TypeFlags.BooleanLike, 'boolean'],
  [ts.TypeFlags.ESSymbolLike, 'symbol'],
  [ts.TypeFlags.VoidLike, 'undefined'],
  [ts.TypeFlags.Null, 'null'],
  [ts.TypeFlags.NonPrimitive, 'object'],
  [ts.TypeFlags.Any, 'any'],
  [ts.TypeFlags.Unknown | ts.TypeFlags.Instantiable, 'unknown'],
];

const DISCRIMINANTS = ['code', 'kind', 'event'];

class Describer {
  readonly #checker: ts.TypeChecker;
  readonly #ids = new Map<ts.Type, number>();
  /** The shapes by the IDs of their alternatives, which ends the recursion of recursive types. */
  readonly #shapes = new Map<string, Shape>();

  constructor(readonly program: ts.Program) {
    this.#checker = program.getTypeChecker();
  }

  moduleShape(file: string): Shape {
    const checker = this.#checker;
    const shape = emptyShape();
    const module = checker.getSymbolAtLocation(this.program.getSourceFile(file)!)!;
    for (const exported of checker.getExportsOfModule(module)) {
      const isAlias = exported.flags & ts.SymbolFlags.Alias;
      const symbol = isAlias ? checker.getAliasedSymbol(exported) : exported;
      if (symbol.flags & ts.SymbolFlags.Type)
        this.#add(shape, `type ${exported.name}`, [checker.getDeclaredTypeOfSymbol(symbol)]);
      if (symbol.flags & ts.SymbolFlags.Value)
        this.#add(shape, exported.name, [checker.getTypeOfSymbol(symbol)]);
    }
    return shape;
  }

  /** Adds a member that may have any of these types. */
  #add(owner: Shape, label: string, types: readonly ts.Type[], isOptional = false): void {
    const absent = ts.TypeFlags.Never | (isOptional ? ts.TypeFlags.Undefined : 0);
    const alternatives = new Set(types.flatMap((it) => this.#alternativesOf(it)));
    const shape = this.#shapeOf([...alternatives].filter((it) => !(it.flags & absent)));
    owner.members.set(label, { presence: isOptional ? 'optional' : 'required', shape });
  }

  /** A type parameter counts as its default, so that adding one to a type changes nothing. */
  #alternativesOf(type: ts.Type): readonly ts.Type[] {
    if (type.isUnion()) return type.types.flatMap((it) => this.#alternativesOf(it));
    const fallback = type.isTypeParameter() && type.getDefault();
    return fallback ? this.#alternativesOf(fallback) : [type];
  }

  #shapeOf(types: readonly ts.Type[]): Shape {
    return this.#cached('union', types, (shape) => {
      const groups = new Map<string, ts.Type[]>();
      const numbers = types.filter((it) => it.isNumberLiteral());
      for (const type of types) {
        const kind = this.#kindOf(type, numbers.length > 1);
        shape.kinds.add(kind);
        if (kind === 'literal') shape.kinds.add(`=${(type as ts.LiteralType).value}`);
        const group = kind === 'variant' ? `{${this.#discriminantOf(type)}}` : kind;
        groups.set(group, [...(groups.get(group) ?? []), type]);
      }
      for (const [group, members] of groups) this.#addGroup(shape, group, members);
    });
  }

  #cached(role: string, types: readonly ts.Type[], describe: (shape: Shape) => void): Shape {
    for (const type of types) if (!this.#ids.has(type)) this.#ids.set(type, this.#ids.size);
    const key = `${role} ${types.map((it) => this.#ids.get(it)).sort()}`;
    if (!this.#shapes.has(key)) {
      this.#shapes.set(key, emptyShape());
      describe(this.#shapes.get(key)!);
    }
    return this.#shapes.get(key)!;
  }

  #kindOf(type: ts.Type, hasOtherNumbers: boolean): string {
    // The value of a numeric constant and the wording of a text may change.
    if (type.isStringLiteral() && /^[\w./-]+$/.test(type.value)) return 'literal';
    if (type.isNumberLiteral() && hasOtherNumbers) return 'literal';
    const parts = type.isIntersection() ? type.types : [type];
    const primitive = PRIMITIVES.find(([flags]) => parts.some((it) => it.flags & flags));
    if (primitive) return primitive[1];
    if (this.#checker.isArrayType(type) || this.#checker.isTupleType(type)) return 'array';
    if (signaturesOf(type).length > 0) return 'callable';
    const symbol = type.getSymbol();
    const isNamed = symbol && symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface);
    if (isNamed && isForeign(symbol)) return symbol.name.replace(/^Readonly/, '');
    if (isNamed && symbol.flags & ts.SymbolFlags.Class) return 'instance';
    return this.#discriminantOf(type) === undefined ? 'object' : 'variant';
  }

  /** What identifies an object as a member of a union, even if it is not in one yet. */
  #discriminantOf(type: ts.Type): string | undefined {
    const field = DISCRIMINANTS.flatMap((name) => type.getProperty(name) ?? [])[0];
    const value = field && this.#checker.getTypeOfSymbol(field);
    return value?.isStringLiteral() ? value.value : undefined;
  }

  /** Adds the members of the alternatives that have the same kind or the same discriminant. */
  #addGroup(shape: Shape, group: string, types: readonly ts.Type[]): void {
    if (group.startsWith('{')) {
      const variant = this.#cached('variant', types, (it) => {
        it.kinds.add('object');
        this.#addFields(it, types);
      });
      shape.members.set(group, { presence: 'required', shape: variant });
    } else if (group === 'callable') {
      this.#addSignatures(shape, types.flatMap(signaturesOf));
      this.#addFields(shape, types);
    } else if (group === 'object' || group === 'instance') this.#addFields(shape, types);
    else if (group === 'array') {
      const elements = types.flatMap((it) => this.#argumentsOf(it));
      this.#add(shape, '[]', elements);
    } else {
      const lists = types.map((it) => this.#argumentsOf(it));
      for (const [i, column] of columnsOf(lists).entries()) this.#add(shape, `<${i + 1}>`, column);
    }
  }

  #argumentsOf(type: ts.Type): readonly ts.Type[] {
    const { target } = type as Partial<ts.TypeReference>;
    if (!target?.typeParameters) return [];
    const all = this.#checker.getTypeArguments(type as ts.TypeReference);
    // The checker appends the type of `this`.
    return all.slice(0, target.typeParameters.length);
  }

  /** A field is optional unless all of the types require it. */
  #addFields(shape: Shape, types: readonly ts.Type[]): void {
    const fields = types.flatMap((type) => type.getProperties().filter(isPublic));
    for (const name of new Set(fields.map(nameOf))) {
      const found = fields.filter((it) => nameOf(it) === name);
      const isOptional =
        found.length < types.length || found.some((it) => it.flags & ts.SymbolFlags.Optional);
      this.#add(shape, `.${name}`, this.#typesOf(found), isOptional);
    }
    const values = types.flatMap((type) => type.getStringIndexType() ?? []);
    if (values.length > 0) this.#add(shape, '[string]', values);
  }

  /** A parameter is optional unless all of the overloads require it. */
  #addSignatures(shape: Shape, signatures: readonly ts.Signature[]): void {
    const isOptional = ({ valueDeclaration: node }: ts.Symbol): boolean =>
      node !== undefined &&
      ts.isParameter(node) &&
      (node.dotDotDotToken !== undefined || this.#checker.isOptionalParameter(node));
    for (const [i, found] of columnsOf(signatures.map((it) => it.parameters)).entries()) {
      const mayOmit = found.length < signatures.length || found.some(isOptional);
      this.#add(shape, `(${i + 1})`, this.#typesOf(found), mayOmit);
    }
    const results = signatures.map((it) => it.getReturnType());
    this.#add(shape, '()', results);
  }

  #typesOf(symbols: readonly ts.Symbol[]): ts.Type[] {
    return symbols.map((it) => this.#checker.getTypeOfSymbol(it));
  }
}

function signaturesOf(type: ts.Type): ts.Signature[] {
  return [...type.getCallSignatures(), ...type.getConstructSignatures()];
}

function isForeign(symbol: ts.Symbol): boolean {
  return symbol.declarations?.[0]?.getSourceFile().fileName.includes('/node_modules/') ?? false;
}

/** Whether a field is this library's own, and is in its API reference. */
function isPublic(field: ts.Symbol): boolean {
  const modifiers = field.valueDeclaration
    ? ts.getCombinedModifierFlags(field.valueDeclaration)
    : 0;
  const isHidden = modifiers & ts.ModifierFlags.NonPublicAccessibilityModifier;
  const isInherited = isForeign(field) && !field.name.startsWith('__@');
  const isInternal = field.getJsDocTags().some((tag) => tag.name === 'internal');
  return !(isHidden || isInherited || isInternal || /^(?:#|prototype$)/.test(field.name));
}

/** The checker calls `[Symbol.iterator]` `__@iterator@12`, with a number that varies. */
function nameOf(field: ts.Symbol): string {
  return field.name.replace(/^__(@\w+)@\d+$/, '$1');
}

/** The items at each position, from the lists that are long enough. */
function columnsOf<T>(lists: readonly (readonly T[])[]): T[][] {
  const length = Math.max(...lists.map((list) => list.length));
  return Array.from({ length }, (_, i) => lists.flatMap((list) => list.slice(i, i + 1)));
}
