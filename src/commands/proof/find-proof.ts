import { plainNotation } from '../../proof/read/markup.js';
import { readableText } from '../../support/input/bytes.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import type { Input } from '../../support/input/input.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';
import { otherCommand } from '../framework/input/other-command.js';
import {
  asChainOptions,
  impliedProcesses,
  type ModelOptions,
  type OrByzantine,
} from '../model/model-of.js';
import type { QuestionOptions } from '../model/question.js';
import { openFileOrChain } from './chain-argument.js';
import { redirectedProof, standardInput } from './standard-input.js';

/** The options that say which proof is meant, and which question it answers. */
export interface ProofOptions
  extends OrByzantine<Partial<Omit<ModelOptions, 'values'>>>,
    QuestionOptions {
  readonly first?: number | undefined;
}

/** The options `O`, with the failures of the chain that answers their question. */
type ForChain<O> = Omit<O, 'failures'> & Pick<ModelOptions, 'failures'>;

/** A chain in any notation, a proof with lemmas, or the proof for k-set agreement. */
export interface ProofFile {
  readonly kind: 'chain' | 'lemmas' | 'simplices';
  readonly file: InputFile;
}

/** The proof that a command line means. A file may also be standard input or a chain in quotes. */
export type FoundProof<O> =
  | (ProofFile & { readonly options: ForChain<O> })
  /** The proof that Byzantine agreement needs n > 3f. Without a file, it is generated. */
  | { readonly kind: 'windows'; readonly file: InputFile | undefined }
  | {
      readonly kind: 'generated';
      readonly file?: undefined;
      readonly options: ForChain<O> & Pick<ModelOptions, 'processes' | 'faulty'>;
    }
  /** A file that the command does not read. The diagnostic names a command that does. */
  | { readonly kind: 'other'; readonly file: InputFile; readonly diagnostic: Diagnostic }
  /** There is no input, and -n or -f is missing. */
  | { readonly kind: 'none'; readonly file?: undefined };

type ProofCommand = 'check' | 'expand' | 'draw' | 'explore';

/**
 * Finds the proof that a command works on.
 * @param argument a path, `-` or a chain, if the command line has one
 * @throws CommandError if the input cannot be opened
 */
export async function findProof<O extends ProofOptions>(
  context: Context,
  command: ProofCommand,
  argument: string | undefined,
  given: O,
): Promise<FoundProof<O>> {
  const found = proofIn(await inputOf(context, command, argument, given), command, given);
  if (found.kind === 'other') await found.file.input.close();
  if (found.kind !== 'chain' || !mayNeedModel(found.file.input, given)) return found;
  const { impliedModel } = await import('./implied-model.js');
  const { values, ...implied } = await impliedModel(
    context,
    found.file,
    found.options as ForChain<ProofOptions>,
  );
  // In `draw`, the field `values` belongs to --no-values.
  const inputs = values && values > 2 && { [command === 'draw' ? 'valueCount' : 'values']: values };
  return { ...found, options: { ...inputs, ...found.options, ...implied } };
}

function mayNeedModel({ isJson, reading }: Input, { processes, faulty }: ProofOptions): boolean {
  if (isJson || reading.isStrict) return false;
  return faulty === undefined ? !reading.expectsHeader : processes === undefined;
}

/** The options for a generated proof, in which -n is optional. */
export function withImpliedSize<O extends ProofOptions>(requested: O): O {
  return { ...requested, processes: requested.processes ?? impliedProcesses(requested.faulty) };
}

function inputOf(
  context: Context,
  command: ProofCommand,
  argument: string | undefined,
  given: ProofOptions,
): Promise<InputFile | undefined> {
  // `explore` may pass the file on to a reader of runs, which keeps the chunks that it is given.
  const reusesBuffer = command !== 'explore';
  if (argument !== undefined) return openFileOrChain(context, argument, { reusesBuffer });
  const hasSize = given.processes !== undefined && given.faulty !== undefined;
  // Without a size, `explore` opens the lesson.
  const canGenerate = command === 'explore' || (command !== 'expand' && hasSize);
  return canGenerate ? redirectedProof(context) : standardInput(context);
}

/** The second half of `findProof`, for an input that is open already, or that is missing. */
export function proofIn<O extends ProofOptions>(
  file: InputFile | undefined,
  command: ProofCommand,
  given: O,
): FoundProof<O> {
  // `check -f 2` must not pass because its pipe happens to be empty.
  if (file === undefined)
    return generatedProof(command === 'check' ? given : withImpliedSize(given));
  const diagnostic = otherCommand(file, command);
  if (diagnostic) return { kind: 'other', file, diagnostic };
  file.input.reading.first = given.first ?? 0;
  const kind = kindOf(file.input);
  const { failures, rounds } = given;
  if (kind === 'windows') return { kind, file };
  if (failures !== 'lying') return { kind, file, options: { ...given, failures } };
  // A bound for crashes also holds for Byzantine failures, which the options call `lying`.
  if (kind === 'lemmas') return { kind, file, options: { ...given, failures: undefined } };
  const { format } = file.input;
  const isForCrashes = format
    ? format.name === 'chain'
    : rounds !== undefined || command === 'expand';
  return isForCrashes
    ? { kind, file, options: { ...given, failures: 'crash' } }
    : { kind: 'windows', file };
}

function generatedProof<O extends ProofOptions>(given: O): FoundProof<O> {
  const options = asChainOptions(given);
  if (options === undefined) return { kind: 'windows', file: undefined };
  const { processes, faulty } = given;
  if (processes === undefined || faulty === undefined) return { kind: 'none' };
  return { kind: 'generated', options: { ...options, processes, faulty } };
}

function kindOf({ format, head }: Input): 'chain' | 'lemmas' | 'simplices' | 'windows' {
  if (format?.name === 'simplices' || format?.name === 'windows') return format.name;
  return (format ? format.name === 'proof' : hasLemmas(readableText(head))) ? 'lemmas' : 'chain';
}

/** Either format may lack its header. A chain may have a "lemma" too, but it also has signs. */
function hasLemmas(text: string): boolean {
  const hasSign = (line: string): boolean => /^[^#]*[~≈]/.test(plainNotation(line));
  return /^[> \t]*(?:lemma|theorem)\b/m.test(text) && !text.split('\n').some(hasSign);
}
