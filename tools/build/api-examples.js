import { readdirSync, readFileSync } from 'node:fs';
import { Comment, CommentTag, Converter, makeRecursiveVisitor, ReflectionKind } from 'typedoc';

/*
 * A plugin for TypeDoc. It gives each name of the library the shortest example of the documentation
 * that imports it, and warns of a function, class or constant without one. Tests run the examples.
 */

const DOCS = new URL('../../docs/', import.meta.url);
const VALUES = ReflectionKind.Function | ReflectionKind.Class | ReflectionKind.Variable;

export function load(app) {
  const pages = readdirSync(DOCS, { recursive: true }).filter((it) => /^(?!api).*\.md$/.test(it));
  const examples = pages.flatMap(examplesOf).sort((a, b) => a.text.length - b.text.length);
  app.converter.on(Converter.EVENT_RESOLVE_END, ({ project }) => {
    const shown = assigned(examples, project);
    for (const [name, text] of shown) show(name.signatures?.at(-1) ?? name, text);
    for (const name of project.getReflectionsByKind(VALUES))
      if (!shown.has(name) && !name.isDeprecated())
        app.logger.warn(`No example in docs/ imports ${name.getFriendlyFullName()}`);
  });
}

function assigned(examples, project) {
  const shown = new Map();
  for (const { imports, text } of examples)
    for (const [entry, name] of imports) {
      // What the root exports stands in the entry of its subject, too.
      const entries = project.children.filter((it) => it.name.startsWith(entry));
      for (const it of entries) keepFirst(shown, it.getChildByName([name]), text);
    }
  // A type has the example of a name that takes or gives it. The map grows during this loop.
  for (const [name, text] of shown) for (const type of typesIn(name)) keepFirst(shown, type, text);
  return shown;
}

function examplesOf(page) {
  const blocks = readFileSync(new URL(page, DOCS), 'utf8').matchAll(
    /^```ts \S+\n([\s\S]*?)^```$(?:\n\n```console\n\$ npx jiti .*\n([\s\S]*?)^```$)?/gm,
  );
  return Array.from(blocks, ([, code, output]) => ({
    text: fenced('ts', code) + (output ? fenced('text', output) : ''),
    imports: [...code.matchAll(/import (?:type )?\{([^}]*)\} from '(sameview[^']*)'/g)].flatMap(
      ([, names, entry]) => names.match(/\w+/g).map((name) => [entry, name]),
    ),
  }));
}

function fenced(language, text) {
  return `\`\`\`${language}\n${text}\`\`\`\n\n`;
}

function keepFirst(shown, name, text) {
  const target = name?.tryGetTargetReflectionDeep?.() ?? name;
  if (target?.parent?.kindOf(ReflectionKind.Module) && !shown.has(target)) shown.set(target, text);
}

/** The names that a declaration mentions, also in its members and parameters. */
function typesIn(declaration) {
  const found = [];
  const visitor = makeRecursiveVisitor({
    reference: (type) => found.push(type.reflection),
    reflection: (type) => visit(type.declaration),
  });
  const visit = (it) => {
    for (const type of [it.type, ...(it.extendedTypes ?? [])]) type?.visit(visitor);
    it.traverse(visit);
  };
  visit(declaration);
  return found;
}

function show(declaration, text) {
  declaration.comment ??= new Comment();
  declaration.comment.blockTags.push(new CommentTag('@example', [{ kind: 'code', text }]));
}
