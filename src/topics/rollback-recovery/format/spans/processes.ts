import { groupBy } from '../../../../support/collections/groups.js';
import type { TracedProcess } from './traced-span.js';

/** OpenTelemetry identifies an instance by its namespace, its service and its id together. */
export function processKey(process: TracedProcess): string {
  return `${addressKey(process)}\n${process.port ?? ''}`;
}

function addressKey(process: TracedProcess): string {
  return `${serviceKey(process)}\n${process.instance}`;
}

function serviceKey({ namespace, service }: TracedProcess): string {
  return `${namespace}\n${service}`;
}

/**
 * Returns, for each of the processes, the index of the one that it stands for. Some tracers write
 * the port only in server spans, so an address without one means the only instance that is there.
 */
export function sameProcesses(all: readonly TracedProcess[]): readonly number[] {
  const withPort = [...all.entries()].filter(([, { port }]) => port);
  const byAddress = groupBy(withPort, ([, process]) => addressKey(process));
  return all.map((process, index) => {
    const [first, second] = byAddress.get(addressKey(process)) ?? [];
    return first && !second ? first[0] : index;
  });
}

/** Names each process after its service, and adds only what tells it from the others. */
export function processNames(all: readonly TracedProcess[]): readonly string[] {
  const namesakes = sizesOf(all, ({ service }) => service);
  const instances = sizesOf(all, serviceKey);
  const neighbours = sizesOf(all, addressKey);

  return all.map((process) => {
    const { namespace, service, instance, port } = process;
    const prefix = namespace && namesakes(process) > instances(process) ? `${namespace}/` : '';
    const address = [
      instances(process) > 1 && instance,
      neighbours(process) > 1 && port !== instance && port,
    ];
    return `${prefix}${service || 'unknown service'} ${address.filter(Boolean).join(':')}`.trim();
  });
}

/** Returns a function that counts the processes with the same key. */
function sizesOf(
  all: readonly TracedProcess[],
  keyOf: (process: TracedProcess) => string,
): (process: TracedProcess) => number {
  const groups = groupBy(all, keyOf);
  return (process) => groups.get(keyOf(process))?.length ?? 0;
}
