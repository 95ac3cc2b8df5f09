import fc from 'fast-check';
import { INDEX, type Setting } from '../../oracle/statements.js';

/* Finished proofs in the spelling that the oracle reads, and random changes to them. */

interface Proof extends Setting {
  readonly title: string;
  readonly failures: string;
  readonly runs: number;
  readonly lines: readonly string[];
}

const ONE_CRASH = { n: 3, f: 1, rounds: 1, first: 0, failures: 'crash', largest: 7, runs: 200 };

export const PROOFS: readonly Proof[] = [
  {
    ...ONE_CRASH,
    title: 'the built-in names',
    lines: [
      'α_{j}^{i} ~ α_{j-1}^{i}',
      'β_{j}^{i} ≈ β_{j+1}^{i} for 0 ≤ j ≤ n-2',
      'α_{n-1}^{i} ~ β_{n-1}^{i} for 0 ≤ i ≤ n-1',
      'α^{i} ≈ β_{0}^{i} = α^{i+1}',
    ],
  },
  {
    ...ONE_CRASH,
    title: 'instances that continue one another',
    lines: [
      'α^{i} ~ α_{1}^{i} ≈ α_{2}^{i}',
      'α_{2}^{i} ~ β_{2}^{i} ~ β_{1}^{i} ~ β_{0}^{i} = α^{i+1}',
    ],
  },
  {
    ...ONE_CRASH,
    title: 'own names',
    first: 1,
    lines: [
      'I_{m} := 0^{n-m} 1^{m}',
      'S_{m,q,j} := I_{m} p_{q}@{1}:p_{j}..p_{n}',
      'S_{m,q,j} ~ S_{m,q,j+1}',
      'I_{m} ~ S_{m,q,1}',
      'S_{m,n-m,n+1} ~ S_{m+1,n-m,n+1}',
      'I_{0} ~ … ~ I_{n}',
    ],
  },
  {
    ...ONE_CRASH,
    title: 'lists, ellipses and constants beyond n',
    largest: 16,
    runs: 100,
    lines: [
      'A_{k,j} := α_{j-6}^{k-9}',
      'B_{k,j} := β_{j}^{k-7}',
      'A_{k,6} ~ … ~ A_{k,n+5}',
      'B_{k,j} ~ B_{k,j-1} for j = n-1, n-2, …, 1',
      'A_{k+2,n+5} ~ B_{k,n-1} for 7 ≤ k ≤ n+6',
    ],
  },
  {
    ...ONE_CRASH,
    title: 'two crashes',
    n: 4,
    f: 2,
    rounds: 2,
    largest: 6,
    runs: 16,
    lines: [
      'I_{m} := 1^{m} 0^{n-m}',
      'E_{m,k,j} := I_{m} p_{k}@{1}:p_{0}..p_{j-1}',
      'I_{m} ~ I_{m} p_{k}@{2}:p_{0}..p_{n-1}',
      'I_{m} p_{k}@{2}:p_{0}..p_{j} ~ I_{m} p_{k}@{2}:p_{0}..p_{j-1}',
      'E_{m,k,j} p_{q}@{2}:p_{0}..p_{l-1} ~ E_{m,k,j} p_{q}@{2}:p_{0}..p_{l}',
      'E_{m,k,j} ~ E_{m,k,j} p_{q}@{2}:p_{0}..p_{n-1}',
      'E_{m,k,j} p_{j}@{2} ~ E_{m,k,j+1} p_{j}@{2}',
      'I_{k} ≈ E_{k,k,0} ~ E_{k+1,k,0} ≈ I_{k+1}',
    ],
  },
  {
    title: 'message loss',
    n: 2,
    f: 2,
    rounds: 3,
    first: 0,
    failures: 'message-loss',
    largest: 7,
    runs: 200,
    lines: [
      'G_{v,k,l} := 1^{v} 0^{n-v} p_{0}/{k}..{r} p_{1}/{l}..{r}',
      'G_{v,k,k} ~ G_{v,k+1,k}',
      'G_{v,k+1,k} ~ G_{v,k+1,k+1}',
      'G_{v,1,1} ~ G_{v+1,1,1} for 0 ≤ v ≤ 1',
    ],
  },
];

const INDICES = ['0', '1', '2', 'n', 'n-1', 'i', 'j', 'k', 'j+1', 'x', 'y'];
const SIGN = /(?<= )(?:~ … ~|[~≈=])(?= )/g;

function replaced(line: string, pattern: RegExp, place: number, change: (old: string) => string) {
  const target = place % (line.match(pattern)?.length ?? 1);
  let count = 0;
  return line.replace(pattern, (old) => (count++ === target ? change(old) : old));
}

export const mutation = fc.record({
  kind: fc.constantFrom('index', 'shift', 'sign', 'loosen', 'clause', 'delete', 'move'),
  line: fc.nat(999),
  place: fc.nat(999),
  choice: fc.nat(999),
});
type Mutation = typeof mutation extends fc.Arbitrary<infer Value> ? Value : never;

export function mutated(
  lines: readonly string[],
  { kind, line, place, choice }: Mutation,
): string[] {
  const at = line % lines.length;
  if (kind === 'delete') return lines.toSpliced(at, lines.length > 1 ? 1 : 0);
  if (kind === 'move') return lines.toSpliced(at, 1).toSpliced(place % lines.length, 0, lines[at]!);
  const [, head = '', text] = /^(.* := )?(.*)$/.exec(lines[at]!)!;
  const pick = (items: readonly string[]): string => items[choice % items.length]!;
  // Next to an own name, an = could be a definition.
  const signs = ['~', '≈', '~ … ~', ...(lines.join().match(/[A-Z]/) ? [] : ['='])];
  const [variable] = text!.match(/(?<=[{,])[i-mqv]/) ?? [];
  const [low, high] = [place % 2, pick(['n', 'n-1', 'n-2', 'n+6'])];
  const clause =
    line % 2
      ? ` for ${low} ≤ ${variable} ≤ ${high}`
      : ` for ${variable} = ${high}, ${high}-1, …, ${low}`;
  const changes = {
    index: () => replaced(text!, INDEX, place, () => pick(INDICES)),
    shift: () => replaced(text!, INDEX, place, (old) => old + pick(['+1', '-1'])),
    sign: () => replaced(text!, SIGN, place, () => pick(signs)),
    // This leaves it to the checker to pick the links out of all pairs.
    loosen: () => replaced(text!.replace(SIGN, '≈'), INDEX, place, () => 'x'),
    clause: () => (head || !variable || text!.includes('for') ? text! : text + clause),
  };
  return lines.with(at, head + changes[kind]());
}
