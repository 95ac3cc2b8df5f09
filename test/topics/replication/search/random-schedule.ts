import { RunRecorder } from '../../../../src/topics/replication/protocol/run-recorder.js';
import { RandomRun, type Schedule } from '../../../../src/topics/replication/search/schedule.js';

/** Plays a random schedule, and also records it as a run. */
export function randomSchedule(schedule: Schedule) {
  const recorder = new RunRecorder(schedule.cluster.servers, schedule.cluster.broken);
  return { ...new RandomRun(schedule, recorder).play(), run: recorder.run() };
}
