/**
 * An object as Node prints it, written as JSON on the same lines. Of a string over several lines,
 * the first is kept. Nothing is evaluated.
 */
export function printedAsJson(text: string): string {
  return text.replace(TOKEN, (token, joint?: string, quoted?: string, key?: string) => {
    if (joint !== undefined) return '\n';
    if (key !== undefined) return `"${key}"`;
    if (quoted === undefined) return /^(?:true|false|-?\d)/.test(token) ? token : 'null';
    return JSON.stringify(quoted.slice(1, -1).replace(/\\(.)/g, (_, it) => ESCAPES[it] ?? it));
  });
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t' };

/** A string that lacks its end goes to the end of its line, so that nothing is scanned twice. */
const STRING = [...'\'"`'].map((q) => String.raw`${q}(?:[^${q}\\\n]|\\.){0,20000}${q}?`).join('|');

const TOKEN = new RegExp(
  [
    String.raw`( \+[ \t]*\n\s*)?(${STRING})(?:\.\.\. \d+ more characters?)?`,
    String.raw`([A-Za-z_$][\w$]*)(?=:)`,
    String.raw`\[[A-Z]\w*\]|\.\.\. \d+ more items?`,
    String.raw`_?TraceState\w{0,9} \{[^{}]*(?:\{[^{}]*\}\s*)?\}`,
    String.raw`-?[\w$][\w$.+-]*`,
  ].join('|'),
  'g',
);
