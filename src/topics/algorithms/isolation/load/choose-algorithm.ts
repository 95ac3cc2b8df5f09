import { basename } from 'node:path';
import { quote } from '../../../../support/text/json.js';
import { list } from '../../../../support/text/list.js';
import { type Algorithm, FUNCTIONS, shapeFault } from '../../algorithm/algorithm.js';
import { isCheck } from '../../engine/runtime/simulator/invariant.js';
import type { TestedCode } from '../../engine/runtime/tested-code.js';
import type { Exports } from './modules.js';
import type { Reference } from './reference.js';

/** The algorithm that a module exports, or the reason why none can be chosen, with a hint. */
export type Choice =
  | { readonly algorithm: Algorithm }
  | ({ readonly reason: string; readonly choices?: readonly string[] } & Hint);

interface Hint {
  readonly hint: string;
  readonly details?: readonly string[];
}

const EXPORT_HINT =
  `write export default { name: 'mine', ${FUNCTIONS.join(', ')} }, ` +
  'or export these functions individually';

const MISPLACED_CHECKS: Choice = {
  reason: 'the module exports "checks", but its algorithm has none',
  hint: 'add them to the algorithm with { …, checks }, or set checks: [] to ignore them',
};

/**
 * Returns the export called `name`. Without a name, it tries the default export, the export
 * `algorithm`, the five functions as individual exports, and the only export that is an algorithm.
 * @param path the module's path, which also names an unnamed algorithm
 */
export function chooseAlgorithm(module: Exports, name: string | undefined, path: string): Choice {
  const choice = findAlgorithm(module, name, path);
  const hasNoChecks = 'algorithm' in choice && choice.algorithm.checks === undefined;
  return hasNoChecks && exportsChecks(module) ? MISPLACED_CHECKS : choice;
}

/** The export that holds the chosen algorithm and, unless the user named it, the other ones. */
export function testedExport(
  module: Exports,
  chosen: Algorithm,
  { path, name }: Reference,
): TestedCode {
  const all = Object.entries(exportsOf(module));
  const isChosen = (it: unknown): boolean =>
    it === chosen || (Object(it).receive === chosen.receive && !isAlgorithm(it));
  const own = name ?? all.findLast(([, it]) => isChosen(it))?.[0];
  const others = all.filter(([, it]) => name === undefined && it !== chosen && isAlgorithm(it));
  return {
    file: path,
    kind: 'export',
    ...(own && { name: own }),
    others: others.map(([key]) => key),
  };
}

/** A CommonJS module's exports are all in its default export. */
function exportsOf(module: Exports): Exports {
  return { ...(Object(module['default']) as Exports), ...module };
}

function exportsChecks(module: Exports): boolean {
  // Unless the default export is itself an algorithm, it holds the CommonJS exports.
  const { init, checks } = Object(module['default']);
  const exportedChecks: unknown = module['checks'] ?? (init === undefined ? checks : undefined);
  return [exportedChecks, ...Object.values(Object(exportedChecks))].some(isCheck);
}

function findAlgorithm(module: Exports, name: string | undefined, path: string): Choice {
  const all = exportsOf(module);
  const algorithms = Object.keys(all).filter((it) => isAlgorithm(all[it]));
  if (name !== undefined) return exportNamed(name, all, algorithms);
  const main = module['default'] ?? module['algorithm'] ?? all;
  const named =
    typeof main === 'object' ? { name: basename(path).replace(/\.\w+$/, ''), ...main } : main;
  const found = [main, named, algorithms.length === 1 && all[algorithms[0]!]].find(isAlgorithm);
  if (found !== undefined) return { algorithm: found };
  const reason =
    algorithms.length === 0
      ? `the module does not export an algorithm: ${shapeFault(named)}`
      : `the module exports several algorithms: ${list(algorithms)}`;
  if (algorithms.length === 0) return { reason, ...exportHint(all) };
  return { reason, hint: `choose one, for example ${path}#${algorithms[0]}`, choices: algorithms };
}

function exportNamed(name: string, all: Exports, algorithms: readonly string[]): Choice {
  const it = all[name];
  if (isAlgorithm(it)) return { algorithm: it };
  const hint =
    algorithms.length === 0
      ? exportHint({ it, ...all })
      : { hint: `use ${list(algorithms, 'or')}` };
  if (it === undefined) return { reason: `the module has no export named ${quote(name)}`, ...hint };
  return { reason: `${quote(name)} is not an algorithm: ${shapeFault(it)}`, ...hint };
}

/** If the module exports a class for a process, as in Python, this shows how to wrap it. */
function exportHint(all: Exports): Hint {
  const found = Object.values(all).find((it) => 'receive' in Object(Object(it).prototype));
  if (typeof found !== 'function') return { hint: EXPORT_HINT };
  const name = /^(?!default$)\w+$/.test(found.name) ? found.name : 'Process';
  if ('init' in found.prototype) return { hint: `export an instance of the class: new ${name}()` };
  const details = [
    'export default {',
    `  rounds: (n, f) => ${'rounds' in found ? `${name}.rounds(n, f)` : 'f + 1'},`,
    `  init: (p, n, f, input) => new ${name}(p, n, f, input),`,
    '  send: (state, round, to) => state.send(round, to),',
    '  receive: (state, round, inbox) => { state.receive(round, inbox); return state; },',
    '  decide: (state) => state.decide(),',
    '};',
  ];
  return { hint: 'instead of the class, export functions that use it:', details };
}

function isAlgorithm(candidate: unknown): candidate is Algorithm {
  return shapeFault(candidate) === undefined;
}
