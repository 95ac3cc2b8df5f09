/* Processes that keep the smallest value, which solves consensus in f+1 rounds. */

export const MINIMUM_IN_PYTHON = `
class Process:
    def __init__(self, p, n, f, value): self.least = value
    def send(self, round, to): return self.least
    def receive(self, round, inbox): self.least = min([self.least, *inbox.values()])
    def decide(self): return self.least
`;

/** A Node program for `--exec`. */
export function minimumProgram(rounds: number): string {
  return `
console.log('sameview 1');
let least, awaited;
require('node:readline').createInterface(process.stdin).on('line', (line) => {
  const words = line.split(' ');
  if (words[0] === 'reset') {
    [least, awaited] = [words[4], 0];
    console.log('rounds ${rounds}');
  } else if (words[0] === 'round') awaited = Number(words[2]);
  else [least, awaited] = [Math.min(least, words[1]), awaited - 1];
  if (awaited === 0) console.log(\`send all \${least}\\ndecide \${least}\\nend\`);
});`;
}
