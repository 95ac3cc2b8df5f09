import type { ProcessComparison } from '../../kernel/chain/standing.js';
import type { ClaimFault, Fault, LinkFault, Rejected } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { range } from '../../text/count.js';
import { list } from '../../text/list.js';
import { type Explanation, explainExecution } from './explain-execution.js';
import { explainStanding, sideName, standingWords } from './explain-standing.js';
import { briefExecution } from './notation.js';

/** The reasons of this many processes are shown. */
const MOST_SHOWN = 6;

/**
 * Why a chain was rejected: the execution, the link, the process, and where its views differ.
 * @param first the number to print for the first process
 */
export function explainRejection(rejected: Rejected, model: Model, first = 0): Explanation {
  const { fault, index, execution } = rejected;
  if (isClaimFault(fault)) return explainClaimFault(fault.code, execution, model, first);
  if (!isLinkFault(fault)) return explainExecution(index, fault, model, first);
  const reason = explainLinkFault(fault, model, first);
  if (fault.code === 'link.first') return reason;
  const predicate = fault.code === 'link.no-witness' ? ' has no witness' : '';
  return { ...reason, message: `${linkName(rejected, first)}${predicate}: ${reason.message}` };
}

/** `link 3, 0000 ~ 0000 p0@1-p3`. */
export function linkName({ index, before, execution }: Rejected, first: number): string {
  return `link ${index}, ${nameOf(before, first)} ~ ${nameOf(execution, first)}`;
}

export function explainClaimFault(
  code: ClaimFault['code'],
  execution: Execution | undefined,
  { n }: Model,
  first = 0,
): Explanation {
  const name = nameOf(execution, first);
  switch (code) {
    case 'chain.empty':
      return {
        message: 'the chain has no execution, so it proves nothing',
        hint: 'write at least one execution after the model',
      };
    case 'claim.start':
      return { message: `the chain starts at ${name}, not at α^0 = ${all('0', n)}` };
    case 'claim.end':
      return { message: `the chain ends at ${name}, not at α^${n} = ${all('1', n)}` };
  }
}

function all(digit: string, n: number): string {
  return `${digit.repeat(Math.min(n, 40))} without failures`;
}

function nameOf(execution: Execution | undefined, first: number): string {
  return execution === undefined ? 'nothing' : briefExecution(execution, first);
}

export function isLinkFault(fault: Fault): fault is LinkFault {
  return fault.code.startsWith('link.');
}

function isClaimFault(fault: Fault): fault is ClaimFault {
  return fault.code.startsWith('claim.') || fault.code === 'chain.empty';
}

/** Explains why a link is invalid without naming it, for callers that already show the link. */
export function explainLinkFault(fault: LinkFault, model: Model, first = 0): Explanation {
  if (fault.code === 'link.no-witness') {
    const hint = silenceHint(fault.standings, model, first);
    return { message: reasons(fault.standings, first), ...(hint && { hint }) };
  }
  const witness = `p${fault.witness + first}`;
  switch (fault.code) {
    case 'link.first':
      return { message: `no link leads to the first execution, so ${witness} is not a witness` };
    case 'link.witness-range':
      return { message: `there is no ${witness}: ${range('process', first, first + model.n - 1)}` };
    case 'link.witness-faulty': {
      const side = fault.standings[fault.witness]?.faulty ?? 'both';
      return {
        message: `the witness ${witness} is faulty in ${sideName(side)}`,
        hint: witnessHint(fault.standings, first),
      };
    }
    case 'link.view-differs': {
      const difference = explainStanding(fault.witness, fault.standings, first);
      return {
        message: `${witness} sees a difference: it ${difference}`,
        hint: silenceHint(fault.standings, model, first) ?? witnessHint(fault.standings, first),
      };
    }
  }
}

/** The way out where one process notices a message and tells all others, if it may still crash. */
function silenceHint(
  standings: readonly ProcessComparison[],
  model: Model,
  first: number,
): string | undefined {
  const [teller, another] = standings.filter(
    (it) => it.difference && it.difference.cause.kind !== 'told',
  );
  if (another || teller?.difference?.cause.kind !== 'only') return undefined;
  const correct = standings.filter((it) => it !== teller && it.faulty === undefined);
  const mayCrash = (model.failures ?? 'crash') === 'crash' && model.n - correct.length <= model.f;
  if (!mayCrash || correct.length === 0 || correct.some((it) => it.witness)) return undefined;
  const [name, { round }] = [`p${teller.process + first}`, teller.difference];
  return (
    `${name} notices in round ${round} and can still tell in round ${round + 1}: ` +
    `silence ${name} in round ${round + 1} first`
  );
}

function witnessHint(standings: readonly ProcessComparison[], first: number): string {
  const witnesses = standings.filter((it) => it.witness).map((it) => `p${it.process + first}`);
  return witnesses.length > 0
    ? `this link has the ${witnesses.length === 1 ? 'witness' : 'witnesses'} ${list(witnesses)}`
    : 'no process is a witness of this link: its two executions differ too much';
}

/** Why each process is not a witness. */
function reasons(standings: readonly ProcessComparison[], first: number): string {
  const shown = standings
    .slice(0, MOST_SHOWN)
    .map((standing) => `p${standing.process + first} ${standingWords(standing, first)}`);
  const more = standings.length - MOST_SHOWN;
  return [...shown, ...(more > 0 ? [`and ${more} more`] : [])].join('; ');
}
