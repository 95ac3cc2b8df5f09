import type { CheckProgress } from '../chain-check.js';
import { checkEmbedded } from '../embedded-chain.js';
import type { GeneratedChain, GivenChain } from '../subject/subject.js';

/** The text of this script, which the worker runs, too; undefined in the worker. */
const SOURCE = typeof document === 'undefined' ? undefined : document.currentScript?.textContent;

/** Checks a chain in a thread of its own. If the browser allows no worker, there is no answer. */
export function startCheck(
  chain: GeneratedChain | GivenChain,
  onProgress: (progress: CheckProgress) => void,
): void {
  if (!SOURCE) return;
  const url = URL.createObjectURL(new Blob([SOURCE], { type: 'text/javascript' }));
  try {
    const worker = new Worker(url);
    worker.onmessage = ({ data }: MessageEvent<CheckProgress>) => {
      onProgress(data);
      if (data.isDone) worker.terminate();
    };
    worker.postMessage(chain);
  } catch {
    URL.revokeObjectURL(url);
  }
}

/** Runs in the worker: checks the chain that it is sent. */
export function serve(): void {
  self.onmessage = ({ data }: MessageEvent<GeneratedChain | GivenChain>) => {
    for (const progress of checkEmbedded(data)) self.postMessage(progress);
  };
}
