// Plays one history per line, each in a new realm. See own-processes.ts.
import { createInterface } from 'node:readline';
import { runInNewContext } from 'node:vm';

for await (const line of createInterface({ input: process.stdin })) {
  const { code, p, n, f, rounds, input, inboxes } = JSON.parse(line);
  const algorithm = runInNewContext(`(() => { ${code} })()`, { URLSearchParams });
  const sent = (state, round) =>
    JSON.stringify(
      Array.from({ length: n }, (_, to) =>
        to === p ? null : structuredClone(algorithm.send(state, round, to)),
      ),
    );
  let state = algorithm.init(p, n, f, input);
  for (const [i, inbox] of inboxes.entries()) {
    sent(state, i + 1);
    const received = inbox.map(([from, message]) => ({ from, message }));
    state = algorithm.receive(state, i + 1, received);
  }
  const isOver = inboxes.length === rounds;
  console.log(isOver ? `[${algorithm.decide(state)}]` : sent(state, inboxes.length + 1));
}
