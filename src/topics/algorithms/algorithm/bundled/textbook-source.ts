import { createRequire } from 'node:module';

/*
 * The bundled algorithms pack their states for speed. Readers get the modules in examples/textbook
 * instead. Tests check that those decide the same values, and change nothing but their states.
 */

/** A bundled algorithm as a readable module, optionally with another number of rounds. */
export function textbookSource(name: string, rounds?: number): string {
  const source = sources()[name]!;
  return rounds === undefined
    ? source
    : source.replace(/(?<=^export default )\w+/m, `{ ...$&, rounds: () => ${rounds} }`);
}

/** Whether a text is a `textbookSource` without any edit. */
export function isTextbookSource(text: string): boolean {
  const plain = text.replace(/(?<=^export default )\{ \.{3}(\w+), rounds: \(\) => \d+ \}/m, '$1');
  return Object.values(sources()).includes(plain);
}

/** The build collects the sources. */
function sources(): Readonly<Record<string, string>> {
  return createRequire(import.meta.url)('#algorithm-sources');
}
