import type { Reporter, TestModule } from 'vitest/node';

const SHOWN = 10;

/** Lists the slowest files at the end of a run, unless it has only a few. */
export class SlowestFiles implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    if (modules.length <= SHOWN) return;
    const slowest = modules.toSorted((a, b) => secondsOf(b) - secondsOf(a)).slice(0, SHOWN);
    console.log('Slowest files:');
    for (const module of slowest)
      console.log(`${secondsOf(module).toFixed(0).padStart(5)} s  ${module.relativeModuleId}`);
  }
}

function secondsOf(module: TestModule): number {
  const { collectDuration, duration } = module.diagnostic();
  return (collectDuration + duration) / 1000;
}
