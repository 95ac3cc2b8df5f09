/* A file whose name has a "#", as that before the name of an export. */

export const algorithm = {
  name: 'number one',
  rounds: () => 0,
  init: (_p, _n, _f, input) => input,
  send: () => undefined,
  receive: (state) => state,
  decide: (state) => state,
};

export const two = { ...algorithm, name: 'number two' };
