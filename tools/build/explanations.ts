import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** The core's folder, and that of each topic. */
const FOLDERS = ['support/input', ...readdirSync('src/topics').map((topic) => `topics/${topic}`)]
  .map((parent) => `src/${parent}/explanations`)
  .filter((folder) => existsSync(folder));

/** The Markdown pages that explain the diagnostics. Each has one section per code. */
export function explanationPages(): readonly { readonly file: string; readonly text: string }[] {
  return FOLDERS.flatMap((folder) =>
    readdirSync(folder)
      .filter((file) => file.endsWith('.md'))
      .map((file) => ({
        file,
        text: readFileSync(`${folder}/${file}`, 'utf8').replaceAll('\r\n', '\n'),
      })),
  );
}

/** Each section's code, and its text after the first paragraph, which repeats the code's meaning. */
export function sectionsOf(page: string): readonly (readonly [code: string, text: string])[] {
  return page
    .split(/^## /m)
    .slice(1)
    .map((section) => {
      const [heading = '', , ...rest] = section.split('\n\n');
      return [heading.replaceAll('`', ''), rest.join('\n\n').trim()];
    });
}

/** The example and the fix that `sameview explain` shows, by code. */
export function explanations(): Readonly<Record<string, string>> {
  return Object.fromEntries(explanationPages().flatMap(({ text }) => sectionsOf(text)));
}
