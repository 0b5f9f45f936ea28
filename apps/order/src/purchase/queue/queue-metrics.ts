import { paceLimits, type WaitingLine } from '@floodgate/contracts';
import { gaugeFrom } from '@floodgate/platform';
import type { QueueSettings } from './state/queue-settings.js';

const length = gaugeFrom(
  'floodgate_waiting_line_length',
  'People who are waiting in all queues, with an entry or with an entry token.',
);
const called = gaugeFrom('floodgate_waiting_line_called', 'The counters of all waiting lines together.');
const pace = gaugeFrom('floodgate_waiting_line_pace', 'Entry-token clients that the queues call per second.');
const limit = gaugeFrom(
  'floodgate_waiting_line_limit',
  '1 for what limits the queues: nothing (demand), the order path (postgres), or an operator.',
  'by',
);
const stalled = gaugeFrom(
  'floodgate_waiting_line_stalled_seconds',
  'For how long a queue has had work but made no progress; the maximum over all queues.',
);

/** Serves the metrics from the queues' latest broadcasts. */
export function showQueues(lines: () => WaitingLine[], settings: QueueSettings): void {
  const total = (of: (line: WaitingLine) => number): number => lines().reduce((sum, line) => sum + of(line), 0);
  const stalledMs = (): number =>
    Math.max(0, ...lines().map(({ atMs, stillSinceMs }) => atMs - (stillSinceMs ?? atMs)));
  length.read = () => [[{}, total(({ queue }) => queue!.waiting + queue!.silent)]];
  called.read = () => [[{}, total(({ atMs, opensAtMs, counter }) => (atMs < opensAtMs ? 0 : counter))]];
  pace.read = () => [[{}, settings.callPace]];
  stalled.read = () => [[{}, stalledMs() / 1_000]];
  limit.read = () => {
    const automatic = stalledMs() > 0 ? 'postgres' : 'demand';
    return paceLimits.map((by) => [{ by }, Number(by === (settings.operatorPace === null ? automatic : 'operator'))]);
  };
}
