module.exports = {
  name: 'ring gossip',
  rounds: (n) => n - 1,
  init: (p, n, _f, least) => ({ next: (p + 1) % n, least }),
  send: ({ next, least }, _round, to) => (to === next ? least : undefined),
  receive: ({ next, least }, _round, [heard]) => ({
    next,
    least: Math.min(least, heard?.message ?? least),
  }),
  decide: ({ least }) => least,
};
