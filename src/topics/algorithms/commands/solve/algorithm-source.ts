import { bundled } from '../../algorithm/bundled/bundled.js';
import { textbookSource } from '../../algorithm/bundled/textbook-source.js';
import type { Possibility } from '../../analyses/solve/evidence.js';

/** An algorithm as an ES module that imports nothing. */
export function algorithmModule(possible: Possibility): string {
  if (possible.bundled === undefined) return possible.module;
  const { bundled: name, rounds, proven } = possible;
  const isOwn = bundled.get(name)!.rounds(proven.model.n, proven.model.f) === rounds;
  return textbookSource(name, isOwn ? undefined : rounds);
}
