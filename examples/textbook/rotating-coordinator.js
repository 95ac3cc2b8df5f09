// In round k, the coordinator p(k−1) broadcasts its estimate,
// and every process that receives it adopts it. One of the f+1
// coordinators is correct, and after its round all agree.
const rotatingCoordinator = {
  name: 'rotating coordinator',
  rounds: (_n, f) => f + 1,
  init: (p, _n, _f, input) => ({ p, estimate: input }),
  send({ p, estimate }, round) {
    const coordinator = round - 1;
    return p === coordinator ? estimate : undefined;
  },
  receive({ p, estimate }, _round, inbox) {
    if (inbox.length === 0) return { p, estimate };
    return { p, estimate: inbox[0].message };
  },
  decide: ({ estimate }) => estimate,
};

export default rotatingCoordinator;
