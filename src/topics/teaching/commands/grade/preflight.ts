/*
 * Checks the instructor's setup, so that its errors are not blamed on every student. The Python
 * interpreter and the rules (a module of properties and Byzantine messages) are each tried with an
 * algorithm that is known to run.
 */

import { CommandError, usageError } from '../../../../commands/framework/command-error.js';
import type { ScratchSpace } from '../../../../commands/framework/host/context.js';
import { bytesOf } from '../../../../support/input/bytes.js';
import { diagnosticOf } from '../../../../support/input/diagnostic.js';
import { quote } from '../../../../support/text/json.js';
import { list } from '../../../../support/text/list.js';
import { diagnose } from '../../../algorithms/algorithm/diagnose.js';
import type { Limits } from '../../../algorithms/algorithm/limits.js';
import type { ReplaySetting } from '../../../algorithms/analyses/replay.js';
import { performIsolatedTask, replayIsolated } from '../../../algorithms/isolation/isolate.js';
import { teachingCode } from '../../codes.js';
import type { AlgorithmPart } from '../../grading/assignment.js';

type CheckLimits = Pick<Limits, 'python' | 'rules' | 'signal' | 'log'>;

const GENEROUS_LIMITS = { timeout: 60_000, memory: 1024 };

/** @throws CommandError if the instructor's rules cannot be used for a part's tests */
export async function checkRules(
  { rules, tests }: AlgorithmPart,
  directory: string,
  limits: CheckLimits,
): Promise<void> {
  if (rules === undefined) return;
  for (const { setting } of tests) {
    const oneRound = {
      ...setting,
      properties: setting.properties ?? [],
      signatures: undefined,
      rounds: 1,
    };
    await runOnce({ source: rules, reference: 'floodset', directory }, oneRound, limits);
  }
}

/**
 * A test only checks the properties that it lists, so one that no test lists would have no effect.
 * @param sharing all the parts that have the same rules
 * @throws CommandError if the part's rules have such a property
 */
export async function checkAllListed(
  { rules }: AlgorithmPart,
  sharing: readonly AlgorithmPart[],
  directory: string,
  limits: CheckLimits,
): Promise<void> {
  if (rules === undefined) return;
  const tests = sharing.flatMap((part) => part.tests);
  const properties = tests.flatMap(({ setting }) => setting.properties ?? []);
  const job = { kind: 'load', setting: { n: 1, f: 0, properties } } as const;
  const task = { reference: 'floodset', directory, job };
  const result = await performIsolatedTask(task, { ...limits, ...GENEROUS_LIMITS });
  if (result.kind !== 'contents' || result.unchecked.length === 0) return;

  const names = list(result.unchecked.map((name) => quote(name)));
  const message = `the rules define ${names}, but no test checks that`;
  const example = ['agreement', 'validity', 'termination', ...result.unchecked];
  const hint = `add "properties": ${JSON.stringify(example)} to a test, or change the rules`;
  throw new CommandError(
    diagnosticOf(teachingCode('algorithm.property'), undefined, message, hint),
    rules,
  );
}

/**
 * The minor version of the Python 3 that will run the submissions.
 * @throws CommandError if Python cannot run
 */
export function pythonVersion(scratch: ScratchSpace, limits: CheckLimits): Promise<number> {
  return scratch.withCopy(new Map([['probe.py', bytesOf(PROBE)]]), async (directory) => {
    let printed = '';
    const log = (text: string): void => {
      printed += text;
    };
    const probe = { source: 'Python', reference: 'probe.py', directory };
    await runOnce(probe, { n: 1, f: 0 }, { ...limits, log });
    return Number(/minor version (\d+)/.exec(printed)?.[1]);
  });
}

/** @throws CommandError if a part requires a more recent Python */
export function checkPython({ name, python }: AlgorithmPart, minorVersion: number): void {
  if (python === undefined || minorVersion >= Number(python.split('.')[1])) return;
  throw usageError(
    `${name} requires Python ${python} or later, but the interpreter is Python 3.${minorVersion}`,
    'choose a more recent one with --python',
  );
}

/** Runs one execution without failures, and blames any error on `source`. */
async function runOnce(
  { source, reference, directory }: Readonly<Record<'source' | 'reference' | 'directory', string>>,
  setting: ReplaySetting & { readonly n: number },
  limits: CheckLimits,
): Promise<void> {
  const execution = { inputs: new Array<number>(setting.n).fill(0), crashes: [] };
  const generous = { ...limits, ...GENEROUS_LIMITS };
  const result = await replayIsolated(reference, directory, { ...setting, execution }, generous);
  if (result.kind === 'faulty') throw new CommandError(diagnose(result.fault), source);
}

const PROBE = `import sys

print("minor version", sys.version_info[1])

class Process:
    def __init__(self, p, n, f, value): self.value = value
    def send(self, round, to): return None
    def receive(self, round, inbox): pass
    def decide(self): return self.value

def rounds(n, f): return 1
`;
