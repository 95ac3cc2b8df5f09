import { explanationPages } from '../../tools/build/explanations.js';
import { sideOf } from '../../tools/site/diff-block.js';

const TEXTS = new Map(explanationPages().map(({ file, text }) => [file, text]));
export const PAGES = [...TEXTS.keys()];
export const FILE = /^```(text|ts|json|diff) (\S+)\n([\s\S]*?)^```$/gm;
const COMMANDS = /^```sh\n([\s\S]*?)^```$/gm;

/** A code's entry: its meaning, an example that triggers it, and the fix. */
export interface Section {
  readonly code: string;
  readonly text: string;
}

/** The sections of a page, completed with the files and the command that its introduction gives. */
export function sectionsOf(page: string): readonly Section[] {
  const [intro = '', ...sections] = (TEXTS.get(page) ?? '').split(/^## /m);
  const command = /`(sameview \w+ FILE.*?)`/.exec(intro)?.[1];
  const shared = new Map(Array.from(intro.matchAll(FILE), ([, , name, body]) => [name!, body!]));
  return sections.map((section) => {
    const names = Array.from(section.matchAll(FILE), ([, , name]) => name!);
    let text = section.replace(FILE, (whole, kind: string, name: string, body: string) =>
      shared.has(name) ? block(`${kind} ${name}`, wholeDiff(body, shared.get(name)!)) : whole,
    );
    for (const [name, body] of shared)
      if (!names.includes(name)) text += block(`text ${name}`, body);
    if (command && names[0] && commandsOf(text).length === 0)
      text += block('sh', `${command.replace('FILE', names[0])}\n`);
    return { code: /`(.*)`/.exec(text)![1]!, text };
  });
}

/** Surrounds a diff with the rest of the file, in which its fixed side must occur exactly once. */
function wholeDiff(excerpt: string, file: string): string {
  const around = file.split(sideOf(excerpt, '+'));
  if (around.length !== 2) throw new Error(`not an excerpt from the page's file:\n${excerpt}`);
  return around.map((lines) => lines.replace(/^(?=.)/gm, ' ')).join(excerpt);
}

export function block(info: string, body: string): string {
  return `\`\`\`${info}\n${body}\`\`\`\n`;
}

/** The commands of a section: first the example, then the fixed command if there is one. */
export function commandsOf(text: string): readonly string[] {
  return Array.from(text.matchAll(COMMANDS), ([, commands]) => commands!);
}
