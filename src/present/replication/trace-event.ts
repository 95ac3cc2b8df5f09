import type { TraceEvent, TraceValue } from '../../replication/trace/event.js';
import { showValue } from '../../replication/trace/value.js';

/** An event of a trace in a few words. */
export function traceEventWords(event: TraceEvent): string {
  return ('server' in event ? `${event.server} ` : '') + eventWords(event, showValue);
}

/** The same without its server. */
export function eventWords(event: TraceEvent, name: (value: TraceValue) => string): string {
  const slot = 'slot' in event ? ` slot ${event.slot}` : '';
  switch (event.event) {
    case 'prepare':
      return `begins ballot ${event.ballot}`;
    case 'promise':
      return `promises ballot ${event.ballot}`;
    case 'propose':
      return `proposes ${name(event.value)} for${slot}`;
    case 'accept':
      return `accepts ${name(event.value)} for${slot}`;
    case 'chosen':
      return `learns that ${name(event.value)} is chosen for${slot}`;
    case 'execute':
      return `executes${slot}`;
    case 'crash':
      return 'crashes';
    case 'recover':
      return 'recovers';
    case 'install':
      return `installs a snapshot up to${slot}`;
    case 'snapshot':
      return `keeps a snapshot up to${slot}`;
    case 'reconfigure':
      return `other servers vote from${slot} on`;
    case 'truncate':
      return `the trace says no more about slots up to ${event.slot}`;
  }
}
