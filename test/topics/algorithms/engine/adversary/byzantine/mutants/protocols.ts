/*
 * Correct algorithms as source text, each with several representations of its messages. A
 * representation defines `encode`, which turns a list of items into a message, and `decode`.
 */

export interface Protocol {
  readonly name: 'king' | 'eig' | 'signed';
  readonly n: number;
  readonly f: number;
  /** Defines `rounds`, `init`, `send`, `receive` and `decide`. Only this part is mutated. */
  readonly source: string;
  readonly representations: Readonly<Record<string, string>>;
}

/** A record with only this field stands for a set, which JavaScript messages cannot have. */
export const MEMBERS = 'members';

const asSet = `const setOf = (all) => ({
  ${MEMBERS}: [...new Set(all.map((it) => JSON.stringify(it)))].sort().map((it) => JSON.parse(it)),
});`;

/** An item is a pair of a process and a bit. */
const PAIRS = {
  outbox: `const encode = (items) => items.map(([name, value]) => ({ name, value }));
    const decode = (message) => message.map(({ name, value }) => [name, value]);`,
  dictionary: `const encode = (items) => Object.fromEntries(items);
    const decode = (message) => Object.entries(message).map(([name, value]) => [+name, value]);`,
  set: `${asSet} const encode = setOf, decode = (message) => message.${MEMBERS};`,
};

const king: Protocol = {
  name: 'king',
  n: 5,
  f: 1,
  source: `
    const rounds = (n, f) => 2 * (f + 1);
    const init = (p, n, f, value) => ({ p, n, f, value, isFirm: false });
    const kingOf = (round) => round / 2 - 1;
    const speaks = (p, round) => round % 2 === 1 || p === kingOf(round);
    const send = (s, round) => (speaks(s.p, round) ? encode([[s.p, s.value]]) : undefined);
    function receive(s, round, inbox) {
      const heard = new Set();
      const votes = [];
      for (const { from, message } of inbox)
        for (const [name, value] of decode(message)) {
          if (name !== from) continue;
          if (!speaks(name, round)) continue;
          if (heard.has(name)) continue;
          heard.add(name);
          votes.push(value);
        }
      if (round % 2 === 0) {
        const keeps = s.isFirm || s.p === kingOf(round);
        return { ...s, value: keeps ? s.value : (votes[0] ?? 0), isFirm: false };
      }
      votes.push(s.value);
      const value = votes.filter((it) => it === 1).length > s.n / 2 ? 1 : 0;
      return { ...s, value, isFirm: votes.filter((it) => it === value).length > s.n / 2 + s.f };
    }
    const decide = (s) => s.value;`,
  representations: {
    ...PAIRS,
    record: `const encode = ([[name, value]]) => ({ name, value });
      const decode = ({ name, value }) => [[name, value]];`,
    string: `const encode = ([item]) => item.join(':');
      const decode = (message) => [message.split(':').map(Number)];`,
  },
};

const eig: Protocol = {
  name: 'eig',
  n: 4,
  f: 1,
  source: `
    const rounds = (n, f) => f + 1;
    const init = (p, n, f, value) => ({ p, n, value });
    const others = (s) => [...Array(s.n).keys()].filter((q) => q !== s.p);
    const majority = (all) => (all.filter((it) => it === 1).length > all.length / 2 ? 1 : 0);
    const send = (s, round) =>
      round === 1 ? s.value : encode(others(s).map((q) => [q, s.heard[q]]));
    function receive(s, round, inbox) {
      if (round === 1) {
        const heard = Array(s.n).fill(0).with(s.p, s.value);
        for (const { from, message } of inbox) heard[from] = message;
        return { ...s, heard };
      }
      const reports = s.heard.map((it) => [it]);
      for (const { from, message } of inbox) {
        const named = new Set();
        for (const [name, value] of decode(message)) {
          if (name === from) continue;
          if (name === s.p) continue;
          if (named.has(name)) continue;
          named.add(name);
          reports[name].push(value);
        }
      }
      return { value: majority(reports.map(majority)) };
    }
    const decide = (s) => s.value;`,
  representations: {
    ...PAIRS,
    string: `const encode = (items) => items.map((it) => it.join(':')).join(';');
      const decode = (message) => message.split(';').map((it) => it.split(':').map(Number));`,
  },
};

const BATCH = 'const encode = (chains) => chains, decode = encode;';

/** A chain is a value and a list of signatures, each of which has `tagOf` the chain before it. */
const listed = (tagOf: string) => `${BATCH}
  const tagOf = ${tagOf};
  const start = (value) => ({ value, proof: [] });
  const sign = (signer, { value, proof }) =>
    ({ value, proof: [...proof, { signer, tag: tagOf(signer, value, proof) }] });
  const valueOf = (chain) => chain.value;
  const signersOf = (chain) => chain.proof.map((it) => it.signer);
  const verify = ({ value, proof }) =>
    proof.every((it, i) => it.tag === tagOf(it.signer, value, proof.slice(0, i)));`;

const NESTED = `
  const start = (value) => value;
  const sign = (signer, content) => ({ signer, content });
  const valueOf = (chain) => (typeof chain === 'object' ? valueOf(chain.content) : chain);
  const signersOf = (it) => (typeof it === 'object' ? [...signersOf(it.content), it.signer] : []);
  const verify = () => true;`;

const signed: Protocol = {
  name: 'signed',
  n: 4,
  f: 1,
  source: `
    const rounds = (n, f) => f + 1;
    const init = (p, n, f, value) =>
      p === 0 ? { p, seen: [value], out: [sign(p, start(value))] } : { p, seen: [], out: [] };
    const send = (s) => (s.out.length > 0 ? encode(s.out) : undefined);
    function receive(s, round, inbox) {
      const seen = [...s.seen];
      let out = [];
      for (const chain of inbox.flatMap((it) => decode(it.message))) {
        const signers = signersOf(chain);
        if (!verify(chain)) continue;
        if (signers[0] !== 0) continue;
        if (signers.length !== round) continue;
        if (new Set(signers).size !== signers.length) continue;
        if (seen.includes(valueOf(chain))) continue;
        seen.push(valueOf(chain));
        out = [...out, sign(s.p, chain)];
      }
      return { p: s.p, seen: seen.sort(), out };
    }
    const decide = (s) => (s.seen.length === 1 ? s.seen[0] : 0);`,
  representations: {
    outbox: BATCH + NESTED,
    set: `${PAIRS.set}${NESTED}`,
    dictionary: `${NESTED}
      const encode = (chains) => Object.fromEntries(chains.map((it) => [valueOf(it), it]));
      const decode = Object.values;`,
    list: listed('(signer, value) => value'),
    string: listed("(signer, value) => 'key' + signer + '/' + value"),
    hash: listed(`(...all) =>
      [...JSON.stringify(all)].reduce((hash, it) => (hash * 31 + it.charCodeAt(0)) % 1000003, 7)`),
  },
};

export const PROTOCOLS = [king, eig, signed];
