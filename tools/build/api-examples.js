import { readdirSync, readFileSync } from 'node:fs';
import { Comment, CommentTag, Converter, makeRecursiveVisitor, ReflectionKind } from 'typedoc';

/*
 * A plugin for TypeDoc. It gives each name of the library the shortest example that imports it, if
 * the manual or a transcript has one. Tests run the examples.
 */

const ROOT = new URL('../../', import.meta.url);
const FOLDERS = ['docs', 'docs/more', 'test/docs/transcripts'];

export function load(app) {
  const pages = FOLDERS.flatMap((folder) =>
    readdirSync(new URL(folder, ROOT)).map((file) => `${folder}/${file}`),
  ).filter((file) => file.endsWith('.md'));
  const examples = pages.flatMap(examplesOf).sort((a, b) => a.text.length - b.text.length);
  app.converter.on(Converter.EVENT_RESOLVE_END, ({ project }) => {
    const shown = assigned(examples, project);
    for (const [name, text] of shown) show(name.signatures?.at(-1) ?? name, text);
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
  const blocks = readFileSync(new URL(page, ROOT), 'utf8').matchAll(
    /^```[jt]s \S+\n([\s\S]*?)^```$(?:\n\n```console\n\$ (?:node|npx jiti) .*\n([\s\S]*?)^```$)?/gm,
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
