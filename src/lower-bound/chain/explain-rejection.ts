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

/** Why a chain was rejected: the execution, the link, the process, and where its views differ. */
export function explainRejection(rejected: Rejected, model: Model): Explanation {
  const { fault, index, execution } = rejected;
  if (isLinkFault(fault)) return explainLinkFault(fault, linkName(rejected), model);
  if (isClaimFault(fault)) return explainClaimFault(fault.code, execution, model);
  return explainExecution(index, fault, model);
}

/** `link 3, 0000 ~ 0000 p0@1-p3`. */
export function linkName({ index, before, execution }: Rejected): string {
  return `link ${index}, ${nameOf(before)} ~ ${nameOf(execution)}`;
}

export function explainClaimFault(
  code: ClaimFault['code'],
  execution: Execution | undefined,
  { n }: Model,
): Explanation {
  switch (code) {
    case 'chain.empty':
      return {
        message: 'the chain has no execution, so it proves nothing',
        hint: 'write at least one execution after the model',
      };
    case 'claim.start':
      return { message: `the chain starts at ${nameOf(execution)}, not at α^0 = ${all('0', n)}` };
    case 'claim.end':
      return { message: `the chain ends at ${nameOf(execution)}, not at α^${n} = ${all('1', n)}` };
  }
}

function all(digit: string, n: number): string {
  return `${digit.repeat(Math.min(n, 40))} without failures`;
}

function nameOf(execution: Execution | undefined): string {
  return execution === undefined ? 'nothing' : briefExecution(execution);
}

function isLinkFault(fault: Fault): fault is LinkFault {
  return fault.code.startsWith('link.');
}

function isClaimFault(fault: Fault): fault is ClaimFault {
  return fault.code.startsWith('claim.') || fault.code === 'chain.empty';
}

function explainLinkFault(fault: LinkFault, link: string, model: Model): Explanation {
  switch (fault.code) {
    case 'link.first':
      return {
        message: `no link leads to the first execution, so p${fault.witness} is not a witness`,
      };
    case 'link.witness-range':
      return {
        message: `${link}: there is no p${fault.witness}: ${range('process', 0, model.n - 1)}`,
      };
    case 'link.no-witness': {
      const hint = silenceHint(fault.standings, model);
      return {
        message: `${link} has no witness: ${reasons(fault.standings)}`,
        ...(hint && { hint }),
      };
    }
    case 'link.witness-faulty': {
      const side = fault.standings[fault.witness]?.faulty ?? 'both';
      return {
        message: `${link}: the witness p${fault.witness} is faulty in ${sideName(side)}`,
        hint: witnessHint(fault.standings),
      };
    }
    case 'link.view-differs':
      return {
        message:
          `${link}: p${fault.witness} sees a difference: it ` +
          `${explainStanding(fault.witness, fault.standings)}`,
        hint: silenceHint(fault.standings, model) ?? witnessHint(fault.standings),
      };
  }
}

/** The way out where one process notices a message and tells all others, if it may still crash. */
function silenceHint(standings: readonly ProcessComparison[], model: Model): string | undefined {
  const [teller, another] = standings.filter(
    (it) => it.difference && it.difference.cause.kind !== 'told',
  );
  if (another || teller?.difference?.cause.kind !== 'only') return undefined;
  const correct = standings.filter((it) => it !== teller && it.faulty === undefined);
  const mayCrash = (model.failures ?? 'crash') === 'crash' && model.n - correct.length <= model.f;
  if (!mayCrash || correct.length === 0 || correct.some((it) => it.witness)) return undefined;
  const [name, { round }] = [`p${teller.process}`, teller.difference];
  return (
    `${name} notices in round ${round} and can still tell in round ${round + 1}: ` +
    `silence ${name} in round ${round + 1} first`
  );
}

function witnessHint(standings: readonly ProcessComparison[]): string {
  const witnesses = standings.filter((it) => it.witness).map((it) => `p${it.process}`);
  return witnesses.length > 0
    ? `this link has the ${witnesses.length === 1 ? 'witness' : 'witnesses'} ${list(witnesses)}`
    : 'no process is a witness of this link: its two executions differ too much';
}

/** Why each process is not a witness. */
function reasons(standings: readonly ProcessComparison[]): string {
  const shown = standings
    .slice(0, MOST_SHOWN)
    .map((standing) => `p${standing.process} ${standingWords(standing)}`);
  const more = standings.length - MOST_SHOWN;
  return [...shown, ...(more > 0 ? [`and ${more} more`] : [])].join('; ');
}
