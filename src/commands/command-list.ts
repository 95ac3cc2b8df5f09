import type { Declare } from './framework/question.js';

/** A command of the program. Only the command that is called is loaded. */
interface CommandEntry {
  readonly name: string;
  readonly summary: string;
  /**
   * When the command only writes something, and gives no verdict: always, or with an option. Such a
   * command stops when its output pipe is closed. All others go on, since their exit code is the
   * verdict.
   */
  readonly produces?: 'always' | `--${string}`;
  /** Left out for a command that needs a shell: `cli/node-host.ts` has it. */
  readonly load?: () => Promise<{ readonly declare: Declare }>;
}

/** All commands, in the order in which the help lists them. */
export const COMMANDS: readonly CommandEntry[] = [
  {
    name: 'generate',
    summary: 'write the chain of executions that proves the bound',
    produces: 'always',
    load: () => import('./generate.js'),
  },
  {
    name: 'expand',
    summary: 'write the chain that a proof stands for',
    produces: 'always',
    load: () => import('./expand.js'),
  },
  {
    name: 'check',
    summary: 'check a chain or a proof, and say what it proves',
    load: () => import('./check.js'),
  },
  {
    name: 'merge',
    summary: 'say what the shards of a chain prove together',
    produces: '--missing',
    load: () => import('./merge.js'),
  },
  {
    name: 'similar',
    summary: 'compare two executions, process by process',
    load: () => import('./similar.js'),
  },
  {
    name: 'view',
    summary: 'show what each process sees of an execution',
    produces: 'always',
    load: () => import('./view.js'),
  },
  {
    name: 'draw',
    summary: 'draw an execution, a link, or a chain',
    produces: 'always',
    load: () => import('./draw.js'),
  },
  {
    name: 'explore',
    summary: 'write a web page to explore a proof, a run or a story',
    produces: 'always',
    load: () => import('./explore.js'),
  },
  {
    name: 'worksheet',
    summary: 'write exercises about a chain, or their solution',
    produces: 'always',
    load: () => import('./worksheet.js'),
  },
  {
    name: 'grade',
    summary: 'grade what a class has handed in',
    load: () => import('./grade.js'),
  },
  {
    name: 'refute',
    summary: 'find an execution in which an algorithm fails',
    load: () => import('./refute.js'),
  },
  {
    name: 'run',
    summary: 'run an algorithm in one execution',
    load: () => import('./run.js'),
  },
  {
    name: 'graph',
    summary: 'search all executions: which are connected, and how closely',
    produces: '--export',
    load: () => import('./graph.js'),
  },
  {
    name: 'recover',
    summary: 'rollback-recovery: how far processes go back after a crash',
    load: () => import('./recover.js'),
  },
  {
    name: 'replicate',
    summary: 'state machine replication: Multi-Paxos, its safety and its liveness',
    load: () => import('./replicate.js'),
  },
  {
    name: 'scenarios',
    summary: 'replay scenarios and compare the results with what is expected',
  },
  {
    name: 'schema',
    summary: 'print the JSON Schema of a format',
    produces: 'always',
    load: () => import('./schema.js'),
  },
  {
    name: 'lsp',
    summary: 'help an editor with chains, proofs and runs, while you type',
  },
  {
    name: 'completion',
    summary: 'print a script with which a shell completes commands',
    produces: 'always',
    load: () => import('./completion.js'),
  },
];
