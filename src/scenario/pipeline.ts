import type { Facts } from '../report/answer.js';
import type { Warning } from '../report/warning.js';
import type { Diagnostic } from '../support/input/diagnostic.js';

/* What `scenarios` and its workers send each other. */

/** The commands of a scenario. Each reads what the one before it writes. */
export interface Pipeline {
  readonly commands: readonly (readonly string[])[];
  readonly directory: string;
  /** The variables that hold the commands' permissions. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The output files to compare with those on the disk. */
  readonly listedFiles?: readonly string[] | undefined;
}

/** A worker's answer. A string says why the pipeline has no result. */
export type PipelineReply = PipelineResult | string;

/** What a pipeline wrote, and the exit code of its last command. */
export interface PipelineResult {
  readonly exit: number;
  readonly stdout: string;
  readonly stderr: string;
  /** One for each command. It is empty if the command ended without an answer. */
  readonly reports: readonly CommandReport[];
}

/** What a command tells its scenario, whatever it has printed. */
export interface CommandReport {
  /** The result that the command declares, if it has one. */
  readonly facts?: Facts | undefined;
  /** Facts that are not recorded, but that an older or a hand-written scenario may expect. */
  readonly otherFacts?: Facts;
  readonly warnings?: readonly Warning[] | undefined;
  readonly exit?: number;
  /** If there are several verdicts, the file or the size that each is about. */
  readonly subjects?: readonly string[] | undefined;
  /** The number of the first process in each input, in the order of the facts about them. */
  readonly numberings?: readonly number[];
  /** Why the command could not run. */
  readonly failure?: Diagnostic | undefined;
  /** What a valid chain shows, if that is less than the bound. */
  readonly shortfall?: string | undefined;
  /** The first error in an input. */
  readonly cause?: { readonly source: string; readonly diagnostic: Diagnostic } | undefined;
  /** The values of the arguments and options that are declared as paths. */
  readonly inputs?: readonly string[];
  readonly outputs?: readonly string[];
  readonly format?: string | undefined;
  /** The output files that it has produced in full, if they were discarded. */
  readonly written?: readonly WrittenFile[];
  /** Set if the command ran without reading what the command before it wrote. */
  readonly ignoresPipe?: boolean;
}

/** An output file that was discarded. */
export interface WrittenFile {
  readonly path: string;
  /** The pipeline's `listedFiles` that name it. */
  readonly listedAs: readonly string[];
  /** Set if the file is listed. */
  readonly comparison?: FileComparison;
}

/** How the file on the disk compares with a command's output, apart from line ends. */
export type FileComparison =
  | { readonly kind: 'current' | 'stale' | 'missing' }
  | { readonly kind: 'incomparable'; readonly reason: string };

/** The pipeline was stopped or could not start; the message says why. */
export class PipelineStopped extends Error {}
