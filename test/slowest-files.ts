import type { Reporter, TestModule } from 'vitest/node';

const SHOWN = 30;

/** Lists the files that took the most CPU time at the end of a run, unless it has only a few. */
export class SlowestFiles implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    if (modules.length <= SHOWN) return;
    const slowest = modules.toSorted((a, b) => cpuSecondsOf(b) - cpuSecondsOf(a)).slice(0, SHOWN);
    console.log('Slowest files:\nelapsed      CPU');
    for (const module of slowest) {
      const times = [elapsedSecondsOf(module), cpuSecondsOf(module)].map(column);
      console.log([...times, module.relativeModuleId].join('  '));
    }
  }
}

function column(seconds: number): string {
  return `${seconds.toFixed(0).padStart(5)} s`;
}

function elapsedSecondsOf(module: TestModule): number {
  const { collectDuration, duration } = module.diagnostic();
  return (collectDuration + duration) / 1000;
}

function cpuSecondsOf(module: TestModule): number {
  return module.meta().cpuSeconds ?? 0;
}
