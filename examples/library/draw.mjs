// Draws one execution as text and as SVG.
import { layOutPicture, runPicture, toSvg, toText, unfold } from 'sameview/draw';

// p0 crashes in round 1, and its message reaches only p1.
const execution = { inputs: [0, 1, 1], crashes: [{ process: 0, round: 1, reaches: [1] }] };
const rounds = 1;
const picture = runPicture({ run: unfold(execution, rounds), name: 'p2 misses the 0' });

console.log(toText(picture));
const svg = toSvg(layOutPicture(picture));
console.log(`The SVG starts with ${svg.slice(0, 4)}`);
