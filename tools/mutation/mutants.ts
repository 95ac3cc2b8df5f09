import { readFileSync } from 'node:fs';
import { Instrumenter } from '@stryker-mutator/instrumenter';

/** One small change of the code: how its line reads, and how it reads with the change. */
export interface Mutant {
  readonly id: string;
  readonly file: string;
  readonly line: number;
  readonly code: string;
  readonly changed: string;
}

/** The sources with all their mutants in them. `runner.ts` switches them on, one at a time. */
export interface Mutated {
  readonly code: ReadonlyMap<string, string>;
  readonly mutants: readonly Mutant[];
}

type Logger = ConstructorParameters<typeof Instrumenter>[0];

const SILENT = new Proxy({} as Logger, { get: () => () => false });

export async function mutated(files: readonly string[]): Promise<Mutated> {
  const texts = new Map(files.map((file) => [file, readFileSync(file, 'utf8')]));
  const sources = Array.from(texts, ([name, content]) => ({ name, content, mutate: true }));
  const options = { plugins: null, ignorers: [], excludedMutations: [], noHeader: true };
  const { files: changed, mutants } = await new Instrumenter(SILENT).instrument(sources, options);
  return {
    code: new Map(changed.map(({ name, content }) => [name, content])),
    mutants: mutants.map(({ id, fileName: file, location: { start, end }, replacement }) => {
      const lines = texts.get(file)!.split('\n');
      const [before, after] = [lines[start.line]!, lines[end.line]!];
      const text = before.slice(0, start.column) + replacement + after.slice(end.column);
      return { id, file, line: start.line + 1, code: spaced(before), changed: spaced(text) };
    }),
  };
}

function spaced(code: string): string {
  return code.replace(/\s+/g, ' ').trim();
}
