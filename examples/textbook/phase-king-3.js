// Byzantine consensus with n > 3f, in f+1 phases of 3 rounds.
// 1. Every process broadcasts its value.
// 2. A process proposes a value that got n−f votes, and adopts
//    a value with more than f proposals.
// 3. The king broadcasts its value. A process adopts it unless
//    its own had n−f proposals.
const phaseKing3 = {
  name: 'three-round phase king',
  rounds: (_n, f) => 3 * (f + 1),
  init: (p, n, f, value) => ({ p, n, f, value }),
  send({ p, value, proposal }, round) {
    if (round % 3 === 1) return value;
    if (round % 3 === 2) return proposal;
    return p === kingOf(round) ? value : undefined;
  },
  receive({ p, n, f, value, proposal, isFirm }, round, inbox) {
    const own = round % 3 === 1 ? value : proposal;
    const all = [own, ...inbox.map(({ message }) => message)];
    const votes = (v) => all.filter((vote) => vote === v).length;
    if (round % 3 === 1) {
      const popular = [0, 1].find((v) => votes(v) >= n - f);
      return { p, n, f, value, proposal: popular };
    }
    if (round % 3 === 2) {
      const w = [0, 1].find((v) => votes(v) > f) ?? value;
      return { p, n, f, value: w, isFirm: votes(w) >= n - f };
    }
    const king = kingOf(round);
    if (isFirm || p === king) return { p, n, f, value };
    const order = inbox.find(({ from }) => from === king);
    return { p, n, f, value: order?.message === 1 ? 1 : 0 };
  },
  decide: ({ value }) => value,
};

function kingOf(round) {
  return round / 3 - 1;
}

export default phaseKing3;
