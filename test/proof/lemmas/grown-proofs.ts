import fc from 'fast-check';

/*
 * Grows the texts of whole proofs from the grammar. Names are always in scope, and a statement is
 * often followed by its reverse, because few proofs would get past their first link otherwise.
 */

interface Header {
  readonly name: string;
  readonly processes: readonly string[];
  readonly hasRound: boolean;
  readonly contract: readonly string[];
}

interface Scope {
  readonly processes: readonly string[];
  readonly rounds: readonly string[];
  readonly mayPropose: boolean;
}

const SILENCING = ['from: nobody fails', 'to: p is silent from round k'];
const CONTRACTS = [
  SILENCING,
  SILENCING,
  ['from: nobody fails', 'to: nobody fails'],
  ['from: p is silent from round k+1', 'to: p is silent from round k'],
  ['from: nobody fails', 'to: p is silent from round rounds'],
];

const indented = (lines: readonly string[]) => lines.map((line) => `  ${line}`);

class Grower {
  #at = 0;
  readonly headers: Header[];

  constructor(
    readonly choices: readonly number[],
    readonly hasNewForms: boolean,
  ) {
    const isOld = () => !hasNewForms || this.pick([true, false]);
    const header = (name: string, processes: string[], contract: string[]): Header => {
      const hasRound = isOld();
      const stated = contract.map((line) => (hasRound ? line : line.replace('round k', 'round 1')));
      return { name, processes, hasRound, contract: isOld() ? stated : [] };
    };
    this.headers = [
      header('a', ['p'], SILENCING),
      header('b', this.pick([['p'], ['p', 'q']]), this.pick(CONTRACTS)),
    ];
  }

  pick<T>(items: readonly T[]): T {
    return items[(this.choices[this.#at++] ?? 0) % items.length]!;
  }

  text(): string {
    const lemmas = this.headers.flatMap(({ name, processes, hasRound, contract }) => {
      const rounds = hasRound ? ['k', 'k+1', 'rounds'] : ['rounds', '1'];
      const scope = { processes, rounds, mayPropose: contract.length === 0 };
      const isTextbook = hasRound && this.pick([name === 'a', name === 'a', true, false]);
      const body = isTextbook ? this.textbook(scope) : this.block(scope, 2);
      const start = `lemma ${name}(${processes})${hasRound ? ' from round k' : ''}:`;
      return [start, ...indented([...contract, ...body])];
    });
    const scope = { processes: ['p'], rounds: ['1', 'rounds', '2'], mayPropose: true };
    const loop = this.pick(['for each p:', 'for each p of the highest other:']);
    const theorem = ['theorem:', ...indented([loop, ...indented(this.block(scope, 2))])];
    return ['sameview/proof 1', ...lemmas, ...theorem].join('\n');
  }

  /** The textbook's induction, perhaps with another lemma in its place, or with an insertion. */
  textbook(scope: Scope): string[] {
    const { name, hasRound } = this.pick([
      this.headers[0]!,
      this.headers[0]!,
      ...this.headers.filter(({ processes }) => processes.length === 1),
    ]);
    const use = (process: string) => `${name}(${process})${hasRound ? ' from round k+1' : ''}`;
    const inner = { ...scope, processes: [...scope.processes, 'x'] };
    const extra = this.pick([0, 0, 1]) ? this.statement(inner, 0) : [];
    const step = [use('x'), 'remove p->x in round k', ...extra, `undo ${use('x')}`];
    const loop = `for each x, ${this.pick(['lowest', 'highest'])} first:`;
    return ['if k <= rounds:', ...indented([use('p'), loop, ...indented(step)])];
  }

  block(scope: Scope, depth: number): string[] {
    const first = this.statement(scope, depth);
    const second = this.pick([true, false]) ? this.statement(scope, depth) : [];
    const lines = [
      ...first,
      ...second,
      ...(this.pick([true, false]) ? ['undo:', ...indented(first)] : []),
    ];
    return lines;
  }

  statement(scope: Scope, depth: number): string[] {
    const { processes, rounds, mayPropose } = scope;
    const [p, round] = [this.pick(processes), this.pick(rounds)];
    const others = processes.filter((name) => name !== p);
    const whom = this.pick([...others, ...others, 'the lowest other', 'the highest other']);
    const inner = (changes: Partial<Scope>) =>
      indented(this.block({ ...scope, ...changes }, depth - 1));
    const name = `v${processes.length + rounds.length}`;
    const named = { processes: [...processes, name] };

    const use = () => {
      const lemma = this.pick(this.headers.filter((it) => it.processes.length <= processes.length));
      const given = [p, ...others].slice(0, lemma.processes.length);
      return `${lemma.name}(${given})${lemma.hasRound ? ` from round ${round}` : ''}`;
    };
    const witness = this.pick(['', '', '', ...others.map((other) => `, witness ${other}`)]);
    const simple = [
      () => [use()],
      () => [use()],
      () => [
        `${this.pick(['remove', 'remove', 'restore'])} ${p}->${whom} in round ${round}${witness}`,
      ],
      () => (mayPropose ? [use(), `${p} proposes 1`] : [use()]),
    ];
    const blocks = [
      () => [`for each ${name}:`, ...inner(named)],
      () => [
        'if 0 = 0:',
        ...indented([`let ${name} be the ${this.pick(['lowest', 'highest'])} other`]),
        ...inner(named),
      ],
      () => [`if ${round} ${this.pick(['<', '=', '<='])} rounds:`, ...inner({})],
    ];
    const counting = () => {
      const range = this.pick([`rounds down to ${round}`, `${round} to rounds`]);
      return [`for ${name} from ${range}:`, ...inner({ rounds: [name, ...rounds] })];
    };
    const compound = this.hasNewForms ? [...blocks, counting] : blocks;
    return this.pick(depth > 0 ? [...simple, ...compound] : simple)();
  }
}

export function grownProofs({
  hasNewForms,
}: {
  readonly hasNewForms: boolean;
}): fc.Arbitrary<string> {
  return fc
    .array(fc.noBias(fc.nat(839)), { minLength: 200, maxLength: 200 })
    .map((choices) => new Grower(choices, hasNewForms).text());
}
