/** Ends its thread as soon as it has been judged. */
export const leavesEarly = {
  name: 'leaves early',
  rounds: () => 1,
  init: () => 0,
  send: () => 0,
  receive: () => 0,
  decide: () => {
    setImmediate(() => process.exit());
    return 0;
  },
};
