import { basename } from 'node:path';
import { groupBy } from '../../support/collections/groups.js';
import { commandsOf } from '../command-line.js';
import { expectedExit, expectsVerdict } from '../format/expectation.js';
import { MANIFEST, PROOF_FILE } from '../format/file-names.js';
import { type Location, pathsAtOrAbove } from '../location.js';
import type { FoundFile, FoundJsonScenario } from './found.js';

/** How a scenario names a file: in its `fixtures`, or as the only operand of that command. */
export type Naming = 'fixtures' | 'check' | 'verify';

/** Returns the ways in which scenarios name a file. There are none if no scenario does. */
export type NamingsOf = (file: Location) => readonly Naming[];

/** Collects what the scenarios among these files name. It never infers what else they read. */
export function namingsIn(files: readonly FoundFile[]): NamingsOf {
  const scenarios = files.filter((file) => file.kind === 'scenario');
  const fixtures = scenarios.flatMap(({ paths }) => paths.fixtures);
  const fixturePaths = new Set(fixtures.flatMap(({ absolute, real }) => [absolute, real]));
  const checksByFile = groupBy(files.flatMap(singleFileCheck), ({ file }) => file.real);

  return (file) => {
    const isFixture = pathsAtOrAbove(file).some((path) => fixturePaths.has(path));
    const commands = (checksByFile.get(file.real) ?? []).map(({ command }) => command);
    return isFixture ? ['fixtures', ...commands] : commands;
  };
}

interface SingleFileCheck {
  readonly command: 'check' | 'verify';
  readonly file: Location;
}

/** Returns a scenario's check, if that is its whole command and expects one file's verdict. */
function singleFileCheck(found: FoundFile): SingleFileCheck | [] {
  // A proof with `# expect` checks its own file, and thereby any symbolic link to it.
  if (found.kind === 'proof' && found.comments.expectation) {
    return { command: 'check', file: found };
  }
  if (found.kind !== 'scenario') {
    return [];
  }

  const { run, expect } = found.scenario;
  const [[command] = [], ...laterCommands] = commandsOf(run);
  const [file, ...otherOperands] = found.paths.operands;
  const isAlone = laterCommands.length === 0 && otherOperands.length === 0;
  // The exit code 2 alone may be that of a usage error, which says nothing about the file.
  const isJudged = [0, 1].includes(expectedExit(expect)) || expectsVerdict(expect);
  const isCheck = command === 'check' || command === 'verify';
  return file && isCheck && isAlone && isJudged ? { command, file } : [];
}

/**
 * Leaves out the JSON scenarios, and the files that resemble one, that are only the input of
 * another scenario. That takes their exact path, so listing a folder turns off no scenario in it.
 */
export function withoutScenarioInputs(files: readonly FoundFile[]): readonly FoundFile[] {
  const scenarios = files.filter((file) => file.kind === 'scenario');
  // A scenario that is itself an input may never run, so it turns off no other.
  const allInputs = inputsOf(scenarios);
  const inputs = inputsOf(scenarios.filter(({ real }) => !allInputs.has(real)));

  const followsProofRule = (file: FoundFile): boolean =>
    file.kind === 'proof' || PROOF_FILE.test(file.path);
  return files.filter(
    (it) => !inputs.has(it.real) || followsProofRule(it) || it.origin === 'argument',
  );
}

/** Returns real paths. A `scenario.json` is meant to be replayed, unless `fixtures` lists it. */
function inputsOf(scenarios: readonly FoundJsonScenario[]): ReadonlySet<string> {
  const inputs = scenarios.flatMap(({ paths }) => [
    ...paths.fixtures,
    ...paths.operands.filter(({ path }) => basename(path) !== MANIFEST),
  ]);
  return new Set(inputs.map(({ real }) => real));
}
