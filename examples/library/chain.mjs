// Generates the textbook chain, and checks a chain that is written in the notation.
import { countLinks, explainFaults, formatExecution, judgeChain, textbook } from 'sameview/chain';

const chain = textbook({ n: 3, f: 1, rounds: 1 });
console.log(`${countLinks(chain.derivation)} links, starting with:`);
for (const { execution } of [...chain].slice(0, 3)) console.log(formatExecution(execution));

// The witness is wrong, because p2 is the process that misses p0's message.
const text = 'n=3 f=1 rounds=1\n000\n~p2 000 p0@1-p2\n';
const demands = { claim: 'similar', witnesses: true };
const result = await judgeChain(text, demands, true);
if (result.kind === 'faulty')
  for (const { code, message } of explainFaults(result, demands, 'few'))
    console.log(`${code}: ${message}`);
