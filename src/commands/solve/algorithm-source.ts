import { createRequire } from 'node:module';
import { bundled } from '../../refute/bundled/bundled.js';
import type { Possibility } from '../../refute/solve/evidence.js';

/** The JavaScript source of a bundled algorithm, and the variable that holds it there. */
export interface AlgorithmSource {
  readonly code: string;
  readonly variable: string;
}

/** An algorithm as an ES module that imports nothing. */
export function algorithmModule(possible: Possibility): string {
  if (possible.bundled === undefined) return possible.module;
  const { bundled: name, rounds, proven } = possible;
  // The build writes these sources.
  const sources: Readonly<Record<string, AlgorithmSource>> = createRequire(import.meta.url)(
    '#algorithm-sources',
  );
  const { code, variable } = sources[name]!;
  const isOwn = bundled.get(name)!.rounds(proven.model.n, proven.model.f) === rounds;
  const exported = isOwn ? variable : `{ ...${variable}, rounds: () => ${rounds} }`;
  return `${code}\nexport default ${exported};\n`;
}
