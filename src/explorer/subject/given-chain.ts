import { type Chunks, openInput } from '../../input/input.js';
import type { Accepted, LinkFault, Rejected } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { AgreementProblem, Model, Path } from '../../kernel/model/model.js';
import { type Step, stepsFrom } from '../../lower-bound/chain/chain.js';
import {
  type ChainFault,
  ChainJudge,
  isUnparsed,
} from '../../lower-bound/chain/check/chain-judge.js';
import type { ChainDemands } from '../../lower-bound/chain/check/demands.js';
import { claimOf } from '../../lower-bound/chain/check/demands.js';
import { explainFault } from '../../lower-bound/chain/check/explain-fault.js';
import { explainLinkFault, isLinkFault } from '../../lower-bound/chain/check/explain-rejection.js';
import { length } from '../../lower-bound/chain/derivation.js';
import type { Leap } from '../../lower-bound/chain/format/result.js';
import { Connector } from '../../lower-bound/connect/connector.js';
import { hasMoreWitnesses } from '../../lower-bound/link/deadline-witness.js';
import { checkFilled, fillGaps, type Sketch } from '../../lower-bound/sketch/judge-sketch.js';
import { formatExecution } from '../../model/notation/notation.js';
import { nameOrNotation } from '../../model/notation/textbook-name.js';
import { conclusion, validityRemarks } from '../../report/chain/conclusion.js';
import { sketchConclusion } from '../../report/chain/sketch.js';
import { runToEnd } from '../../work.js';
import { type GivenChain, refused, type SubjectResult } from './subject.js';

/** The maximum number of executions on a page, and their maximum total length in characters. */
const [MAX_KEPT, MAX_CHARACTERS] = [20_000, 6_000_000];

/**
 * Builds the data that a page embeds (its subject) to show a user-written chain, which is checked
 * while it is read. A sketch is shown with its gaps filled. A rejected chain also gets a page if it
 * has an execution to show.
 * @param demands the model, which replaces the header, and the default problem
 * @param share the part of the usual limit on filled links that there is time for
 * @param firstProcess the number of the first process on the page; by default, as in the file
 */
export async function givenChainSubject(
  chunks: Chunks,
  file: string,
  demands: ChainDemands = {},
  { share = 1, firstProcess }: { share?: number; firstProcess?: number | undefined } = {},
): Promise<SubjectResult> {
  const input = await openInput(chunks);
  const judge = new Collector(demands, () => ({ first: firstProcess ?? input.reading.first }));
  const { first = 0, ...written } = await judge.read(input);
  const names = judge.names();
  const filled = runToEnd(fillGaps(judge, { ...written, ...names }));
  const checked = runToEnd(checkFilled(filled, share));
  const result = filled.kind === 'sketch' ? filled : checked;
  if (result.kind === 'undecided') return refused(result.diagnostic);
  if (result.kind === 'faulty' && (isUnparsed(result) || judge.count === 0))
    return refused(explainFault(result.faults[0], result.model, demands, 'all', first));
  const { shown, ...part } =
    result.kind === 'faulty'
      ? rejectedPart(result.faults[0], judge, file)
      : result.kind === 'sketch'
        ? sketchPart(result, judge, checked === filled)
        : acceptedPart(result.verdict, judge);
  const executions = shown.map((it) => it.text);
  const witnesses = shown.map((it) => it.witness ?? null);
  const { model } = judge.checker;
  return {
    kind: 'subject',
    subject: { kind: 'given', file, model, ...part, executions, witnesses, names },
  };
}

/** Checks executions as they are read, and keeps the first and last `MAX_KEPT` of them. */
class Collector extends ChainJudge {
  readonly firsts: Step[] = [];
  readonly #ring: Step[] = [];
  /** The number of valid executions read, including one reached by an invalid link. */
  count = 0;

  /** `names` is a function because the numbering is known only after the model line. */
  constructor(
    readonly given: ChainDemands,
    readonly names: () => { readonly first: number },
  ) {
    super(given.model ? given : {}, false, []);
  }

  override get defaultProblem(): AgreementProblem | undefined {
    return this.given.problem;
  }

  override execution(
    execution: Execution,
    witness: number | undefined,
    name?: string,
    leap?: Leap,
  ): Path | undefined {
    if (this.isOver) return [];
    const before = this.#ring[(this.count - 1) % MAX_KEPT]?.execution;
    const renumbered = leap && {
      ...leap,
      ends: [
        nameOrNotation(before!, this.names()),
        nameOrNotation(execution, this.names()),
      ] as const,
    };
    const path = super.execution(execution, witness, name, renumbered);
    if (this.checker.count === 0 || (path && this.count === 0)) return path;
    if (this.count < MAX_KEPT) this.firsts.push({ execution, witness });
    this.#ring[this.count++ % MAX_KEPT] = { execution, witness };
    return path;
  }

  /** The last executions, back to the end of the last gap. */
  get lasts(): readonly Step[] {
    const start = this.count % MAX_KEPT;
    const afterGap = this.count - (this.gaps!.at(-1)?.index ?? 0);
    return [...this.#ring.slice(start), ...this.#ring.slice(0, start)].slice(-afterGap);
  }
}

type Part = Pick<GivenChain, 'verdict' | 'from' | 'total' | 'gaps'> & {
  readonly shown: ReturnType<typeof onPage>;
};

function acceptedPart(verdict: Accepted, { firsts, count, names }: Collector): Part {
  const words = [
    ...conclusion(verdict, names()),
    ...(verdict.model.problem ? validityRemarks(verdict, names().first) : []),
  ];
  const isProof = claimOf(verdict.model, verdict.start, verdict.end) === 'bound';
  return {
    verdict: { kind: 'accepted', words, isProof },
    from: 0,
    total: count,
    shown: onPage(firsts),
  };
}

const UNCHECKED = 'its gaps were filled, but they have too many links to check them all.';

/** The page repeats the textbook's construction, so only the other gaps are written out. */
function sketchPart(sketch: Sketch, { firsts, count }: Collector, isChecked: boolean): Part {
  const connector = new Connector(sketch.model);
  const filled = new Map(sketch.gaps.map((it) => [it.index, it]));
  const [steps, gaps]: [Step[], number[]] = [[], []];
  for (const [i, step] of firsts.entries()) {
    const gap = filled.get(i);
    const isLazy =
      gap &&
      length(gap.chain.derivation) > 1n &&
      connector.construct(gap.from, gap.to).kind === 'connected';
    if (isLazy) gaps.push(steps.length);
    for (const it of gap && !isLazy ? stepsFrom(gap.chain, 1n) : [step]) steps.push(it);
  }
  const words = isChecked ? sketchConclusion(sketch) : [UNCHECKED];
  const total = count + steps.length - firsts.length;
  return { verdict: { kind: 'sketch', words }, from: 0, total, gaps, shown: onPage(steps) };
}

/** The executions that lead to a fault. Those of a false ≈ are shown as one invalid link. */
function rejectedPart(fault: ChainFault, judge: Collector, file: string): Part {
  const { model } = judge.checker;
  const { first } = judge.names();
  const diagnostic = explainFault(fault, model, {}, 'all', first);
  const { at, message } = diagnostic;
  const place = at === undefined ? file : `${file}:${at.line}:${at.column}`;
  const verdict = {
    ...diagnostic,
    kind: 'rejected',
    place,
    link: undefined,
    reason: undefined,
  } as const;
  const total = judge.count;
  const gap = judge.gaps!.find((it) => it.at === at);
  if (gap) {
    const shown = onPage(
      [gap.from, gap.to].map((execution) => ({ execution, witness: undefined })),
    );
    return {
      verdict: { ...verdict, link: gap.index, reason: message },
      from: gap.index - 1,
      total,
      shown,
    };
  }
  const rejected = fault.kind === 'rejected' ? fault.rejected : undefined;
  const link = rejected &&
    isLinkFault(rejected.fault) && {
      link: rejected.index,
      reason: linkReason(rejected.fault, rejected, model, first),
    };
  const shown = onPage(judge.lasts.toReversed()).reverse();
  return { verdict: { ...verdict, ...link }, from: total - shown.length, total, shown };
}

/** Only a deadline or uniform agreement needs the executions for its reason. */
function linkReason(fault: LinkFault, at: Rejected, model: Model, first: number): string {
  const pair = hasMoreWitnesses(model) ? ([at.before!, at.execution!] as const) : undefined;
  return explainLinkFault(fault, model, first, pair).message;
}

/** Formats as many of these steps as fit on a page, starting from the first. */
export function onPage(steps: Iterable<Step>) {
  const shown = [];
  let characters = 0;
  for (const { execution, witness } of steps) {
    const text = formatExecution(execution);
    characters += text.length;
    if (shown.length === MAX_KEPT || (characters > MAX_CHARACTERS && shown.length > 2)) break;
    shown.push({ text, witness });
  }
  return shown;
}
