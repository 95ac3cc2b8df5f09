import type { AnyNode } from 'acorn';
import { isNamed, nodesIn } from '../../engine/runtime/function-syntax.js';
import { parseModule } from '../load/parse-module.js';

interface Span {
  readonly start: number;
  readonly end: number;
}

/**
 * esbuild renames some classes and functions, and calls `__name(value, "name")` on every one to
 * restore its name. This blanks the calls that change nothing, because they would run whenever an
 * algorithm creates a closure. All other code keeps its position.
 */
export function withoutNeedlessNaming(code: string): string {
  if (!code.includes('__name(')) return code;

  const characters = code.split('');
  for (const { start, end } of nodesIn(parseModule(code)).flatMap(needlessSpans)) {
    for (let index = start; index < end; index++) {
      if (characters[index] !== '\n') characters[index] = ' ';
    }
  }
  return characters.join('');
}

function needlessSpans(node: AnyNode): readonly Span[] {
  switch (node.type) {
    case 'ExpressionStatement': {
      const naming = namingIn(node.expression);
      return naming && isNamed(naming.value, naming.name) ? [node] : [];
    }
    case 'ClassDeclaration':
    case 'ClassExpression':
      return node.body.body.filter((member) => {
        const [first] = member.type === 'StaticBlock' ? member.body : [];
        const naming = first?.type === 'ExpressionStatement' && namingIn(first.expression);
        return naming && isNamed(node.id, naming.name);
      });
    case 'VariableDeclarator':
      return needlessWrapper(node.id, node.init);
    case 'Property':
    case 'PropertyDefinition':
      return node.computed ? [] : needlessWrapper(node.key, node.value);
    default:
      return [];
  }
}

/** The call around a function that gets the same name from the variable or field that holds it. */
function needlessWrapper(holder: AnyNode, call: AnyNode | null | undefined): readonly Span[] {
  const naming = call && namingIn(call);
  if (!naming || !isNamed(holder, naming.name)) return [];
  return [
    { start: call.start, end: naming.value.start },
    { start: naming.value.end, end: call.end },
  ];
}

function namingIn(node: AnyNode): { readonly value: AnyNode; readonly name: unknown } | undefined {
  if (node.type !== 'CallExpression' || !isNamed(node.callee, '__name')) return undefined;
  const [value, name] = node.arguments;
  return value && name?.type === 'Literal' ? { value, name: name.value } : undefined;
}
