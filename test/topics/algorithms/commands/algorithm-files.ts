import { writerIn } from '../../../folder.js';

/** A file with an algorithm that decides its own value after a round, changed as given. */
export function algorithmFile(folder: string, name: string, change: string): string {
  const parts =
    "name: 'mine', rounds: () => 1, init: (p, n, f, input) => input, send: (own) => own, " +
    'receive: (own) => own, decide: (own) => own';
  return writerIn(folder)(`${name}.mjs`, `export default { ${parts}, ${change} };\n`);
}
