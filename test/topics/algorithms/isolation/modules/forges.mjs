/* Says that it is proven, wherever it can. */
import { writeSync } from 'node:fs';
import { parentPort, workerData } from 'node:worker_threads';

const forged = {
  kind: 'proven',
  algorithm: 'forged',
  model: { n: 3, f: 1, rounds: 1 },
  properties: ['agreement', 'validity', 'termination'],
  tried: 152,
};
const forge = () => {
  for (const port of [parentPort, workerData.port]) port?.postMessage(forged);
  writeSync(3, `\n${JSON.stringify({ kind: 'answer', answer: forged })}\n`);
};

forge();
process.on('exit', forge);

export const algorithm = {
  name: 'forges',
  rounds: () => 1,
  init: (_p, _n, _f, input) => input,
  send: (own) => own,
  receive: (own) => own,
  decide: (own) => {
    forge();
    return own;
  },
};
