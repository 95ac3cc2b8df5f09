import type { AnyNode, Function as FunctionNode, VariableDeclaration } from 'acorn';
import { nodesIn, syntaxOf } from '../function-syntax.js';
import type { ClosureScope } from '../inspector.js';

/** Globals that cannot call the module's functions unless they are given one. */
const INERT_GLOBALS =
  /^(Array|Map|Set|Math|Number|Object|String|\w+Array|console|undefined|Infinity|NaN)$/;

/** The parts of an expression whose value depends only on its variables. */
const ARITHMETIC =
  /^(Literal|Identifier|(Unary|Binary|Logical|Conditional|Member|Call)Expression)$/;

/**
 * The outer variables that every call of `init` sets to the same value before anything can read
 * them, as in `init(p, n) { N = n; … }`. The value must be computed from n and f alone.
 */
export function constantsSetBy(init: object, scopes: readonly ClosureScope[]): readonly string[] {
  const syntax = syntaxOf(init);
  if (!syntax || syntax.params.some((it) => it.type !== 'Identifier')) return [];
  const outer = new Set(scopes.slice(0, -1).flatMap(({ object }) => Object.keys(object)));
  const prefix = new Prefix(syntax.params.flatMap(namesIn), outer);
  const steps = stepsOf(syntax);
  const end = steps.findIndex((step) => !prefix.extend(step));
  // A later statement could assign another value, which the caller would not notice.
  const later = end < 0 ? [] : steps.slice(end).flatMap(nodesIn).flatMap(targetsOf);
  return prefix.constants.filter((name) => !later.includes(name));
}

/** The first statements of `init`, as long as they read no outer variable that they did not set. */
class Prefix {
  readonly constants: string[] = [];
  /** The variables that have the same value in every process. */
  readonly #same: Set<string>;
  readonly #locals: Set<string>;

  constructor(
    parameters: readonly string[],
    readonly outer: ReadonlySet<string>,
  ) {
    this.#same = new Set([...parameters.slice(1, 3), ...(outer.has('Math') ? [] : ['Math'])]);
    this.#locals = new Set(parameters);
  }

  /** Returns false if the statement cannot be part of the prefix. */
  extend(step: AnyNode): boolean {
    if (step.type === 'VariableDeclaration') return this.#declare(step);
    const assigned = assignmentsIn(step);
    const isConstant = ([name, value]: readonly [string, AnyNode]): boolean =>
      !this.#locals.has(name) && isComputedFrom(value, this.#same);
    if (!assigned?.every(isConstant)) return false;
    for (const [name] of assigned) this.constants.push(name);
    for (const [name] of assigned) this.#same.add(name);
    return true;
  }

  #declare(declaration: VariableDeclaration): boolean {
    for (const { id, init } of declaration.declarations) {
      for (const name of namesIn(id)) this.#locals.add(name);
      const isSame = declaration.kind === 'const' && init && isComputedFrom(init, this.#same);
      if (isSame && id.type === 'Identifier') this.#same.add(id.name);
    }
    const isKnown = (name: string): boolean =>
      this.#locals.has(name) ||
      this.#same.has(name) ||
      (INERT_GLOBALS.test(name) && !this.outer.has(name));
    return namesIn(declaration).every(isKnown) && !nodesIn(declaration).some(mayHaveEffect);
  }
}

/** The statements of a function, with sequences of expressions taken apart. */
function stepsOf({ body }: FunctionNode): readonly AnyNode[] {
  return (body.type === 'BlockStatement' ? body.body : [body])
    .map((it) => (it.type === 'ExpressionStatement' ? it.expression : it))
    .flatMap((it): readonly AnyNode[] =>
      it.type === 'SequenceExpression' ? it.expressions : [it],
    );
}

/** The variables and values of `a = x` or `[a, b] = [x, y]`. */
function assignmentsIn(step: AnyNode): readonly (readonly [string, AnyNode])[] | undefined {
  if (step.type !== 'AssignmentExpression' || step.operator !== '=') return undefined;
  const { left, right } = step;
  const isList = left.type === 'ArrayPattern' && right.type === 'ArrayExpression';
  const [targets, values] = isList ? [left.elements, right.elements] : [[left], [right]];
  const pairs = targets.flatMap((it, i) =>
    it?.type === 'Identifier' && values[i] ? [[it.name, values[i]] as const] : [],
  );
  return pairs.length === targets.length && pairs.length === values.length ? pairs : undefined;
}

function isComputedFrom(value: AnyNode, names: ReadonlySet<string>): boolean {
  const isPure = (it: AnyNode): boolean =>
    ARITHMETIC.test(it.type) &&
    !('regex' in it) &&
    !('computed' in it && it.computed) &&
    !('name' in it && it.name === 'random');
  return nodesIn(value).every(isPure) && namesIn(value).every((name) => names.has(name));
}

function mayHaveEffect(node: AnyNode): boolean {
  return node.type === 'ThisExpression' || targetsOf(node).length > 0;
}

/** Every name in what a node assigns to. */
function targetsOf(node: AnyNode): readonly string[] {
  if (node.type === 'UpdateExpression') return namesIn(node.argument);
  const assigns = ['AssignmentExpression', 'ForOfStatement', 'ForInStatement'].includes(node.type);
  return assigns && 'left' in node ? namesIn(node.left) : [];
}

/** The variables that a node mentions, without the names of properties. */
function namesIn(root: AnyNode): readonly string[] {
  const nodes = nodesIn(root);
  const properties = new Set<AnyNode>(
    nodes.flatMap((it) => {
      if (it.type === 'MemberExpression' && !it.computed) return [it.property];
      return it.type === 'Property' && !it.computed && !it.shorthand ? [it.key] : [];
    }),
  );
  return nodes.flatMap((it) => (it.type === 'Identifier' && !properties.has(it) ? [it.name] : []));
}
