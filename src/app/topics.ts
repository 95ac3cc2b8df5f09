import type { Declare } from '../commands/framework/declare/declaration.js';
import { once } from '../support/collections/lazy.js';
import type { CodeTable } from '../support/input/codes.js';
import type { Diagnostic } from '../support/input/diagnostic.js';
import type { Input } from '../support/input/input.js';
import { ALGORITHMS } from '../topics/algorithms/topic.js';
import { REPLICATION } from '../topics/replication/topic.js';
import { ROLLBACK_RECOVERY } from '../topics/rollback-recovery/topic.js';
import { TEACHING } from '../topics/teaching/topic.js';

/**
 * All topics. No entry of the library may import this list, because a bundler would follow it to
 * every command.
 */
export const TOPICS: readonly Topic[] = [ROLLBACK_RECOVERY, REPLICATION, TEACHING, ALGORITHMS];

/** `explain` mixes these groups of codes with each other, after the core's first groups. */
const GROUP_ORDER = (
  'run log recovery spans shard merge trace bound double window simplices graph story ' +
  'replication scenario submission answer picture algorithm'
).split(' ');

/** Loads every diagnostic code and its meaning, in the order in which `explain` lists them. */
export const allCodes = once(async (): Promise<CodeTable> => {
  const { CODES } = await import('../support/input/codes.js');
  const tables = await Promise.all(TOPICS.map((topic) => topic.codes()));

  // A topic's group that has no place in `GROUP_ORDER` comes last.
  const rankOf = (code: string): number => {
    const rank = GROUP_ORDER.indexOf(code.slice(0, code.indexOf('.')));
    return rank < 0 && !Object.hasOwn(CODES, code) ? GROUP_ORDER.length : rank;
  };
  const entries = [...tables, CODES].flatMap((table) => Object.entries(table));
  return Object.fromEntries(entries.sort(([first], [second]) => rankOf(first) - rankOf(second)));
});

/** What a topic adds to the program. Every start reads this, so it loads its code on demand. */
interface Topic {
  readonly commands: readonly (CommandEntry & { readonly group: TopicGroup })[];
  /** The build finds their explanations by itself, in the topic's folder `explanations/`. */
  readonly codes: () => Promise<CodeTable>;
  readonly schemas: readonly SchemaEntry[];
  /** Why each protocol needs a rule, by the protocol's name and the rule's code. */
  readonly reasons?: () => Promise<Readonly<Record<string, CodeTable>>>;
  /** By the format's name, which is also its file extension. */
  readonly editors?: Readonly<Record<string, () => Promise<FormatEditor>>>;
}

/** A top-level command. Its module is loaded only when the command is used. */
export interface CommandEntry {
  readonly name: string;
  /** The heading under which `--help` lists the command. */
  readonly group: string;
  readonly summary: string;
  /**
   * Whether the command only produces output and gives no verdict, either always or with the given
   * option. Such a command stops when its output pipe is closed. Other commands keep running,
   * because their exit code is the verdict.
   */
  readonly produces?: 'always' | `--${string}`;
  /** Absent for commands that need a shell, which `app/cli/node-host.ts` provides. */
  readonly load?: () => Promise<{ readonly declare: Declare }>;
}

/** The headings of the help under which `COMMANDS` has a place for the commands of topics. */
export type TopicGroup =
  | 'Draw an assignment'
  | 'Study other bounds and large chains'
  | 'Test algorithms'
  | 'Recovery and replication';

/** A JSON Schema that `sameview schema` prints. */
export interface SchemaEntry {
  readonly name: string;
  readonly summary: string;
  /** Set if it describes what a command prints, and not a file that a command reads. */
  readonly isOutput?: true;
  readonly load: () => Promise<object>;
}

/** What the language server needs for a topic's format. */
export interface FormatEditor {
  readonly diagnose: (input: Input) => Promise<readonly Diagnostic[]>;
  /** Returns the hover text for a line, which counts from 1. */
  readonly describeLine: (input: Input, line: number) => Promise<string | undefined>;
}
