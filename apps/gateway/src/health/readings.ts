import type {
  Backlog,
  BrokerFault,
  DatabaseReading,
  NotificationReading,
  OrderReading,
  QueueName,
  SeckillReading,
  SwitchName,
  TallyReading,
} from '@floodgate/contracts';
import type { Replies } from '@floodgate/platform';
import type { RequestKind } from '../http/buyer-requests.js';

/** Every instance of a service consumes its main queue, so RabbitMQ's count of consumers says how many should reply. */
export const mainQueues = {
  promotion: 'promotion.note-armed',
  seckill: 'seckill.sync-stock',
  order: 'order.place-order',
  fulfilment: 'fulfilment.follow-orders',
  notification: 'notification.tell-buyer',
} as const satisfies Record<string, QueueName>;
export type Service = keyof typeof mainQueues;
export const services = Object.keys(mainQueues) as Service[];
export const databaseServices = ['promotion', 'order', 'fulfilment', 'notification'] as const satisfies Service[];

export interface ServiceReplies<Reading> extends Replies<Reading> {
  /** The service's main queue, or null if RabbitMQ didn't respond. `readySeconds`: how long we have seen messages in it. */
  queue: { ready: number; readySeconds: number; consumers: number } | null;
}

/** A sale whose opening time has come, as this gateway's cache has it. */
export interface OpenSale {
  saleId: string;
  isArmed: boolean;
  isLoaded: boolean;
  /** How long its oldest reservation has waited for an order. */
  undecidedSeconds: number;
}

/** Everything that one verdict is based on. */
export interface Readings {
  atMs: number;
  gateway: {
    brokerFault: BrokerFault | null;
    hasFallback: boolean;
    requestsPerSecond: number | null;
    backlog: Backlog | null;
    requests: Record<RequestKind, TallyReading>;
    switchedOff: SwitchName[];
    /** Whether a sale is open or about to open. */
    isSelling: boolean;
    openSales: OpenSale[];
  };
  promotion: ServiceReplies<DatabaseReading>;
  seckill: ServiceReplies<SeckillReading>;
  order: ServiceReplies<OrderReading>;
  fulfilment: ServiceReplies<DatabaseReading>;
  notification: ServiceReplies<NotificationReading>;
}

export const repliesOf = ({ responses, errors }: Replies<unknown>): number => responses.length + errors;

/** Whether this gateway has lost RabbitMQ. Without the fallback nothing watches for silence, so unanswered looks count too. */
export const isBrokerLost = (readings: Readings): boolean =>
  readings.gateway.brokerFault !== null ||
  services.every((service) => readings[service].queue === null && repliesOf(readings[service]) === 0);

/** For facts that all instances share: the first instance's measurement that succeeded. */
export function shared<Reading, T>({ responses }: Replies<Reading>, of: (reading: Reading) => T | null): T | null {
  return responses.map(of).find((value) => value !== null) ?? null;
}

/** For figures that each instance knows only about itself. Null unless all of them have contributed. */
export function summed<Reading>(replies: Replies<Reading>, of: (reading: Reading) => number | null): number | null {
  const values = replies.responses.map(of);
  if (values.length === 0 || replies.errors > 0 || replies.isByHttp || values.includes(null)) return null;
  return sum(values as number[]);
}

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
export const most = (values: readonly number[]): number => values.reduce((max, value) => Math.max(max, value), 0);

export interface QueueBacklog extends Backlog {
  queue: QueueName;
  service: Service;
  /** How long no instance has finished one of its messages. */
  stuckSeconds: number;
  failedSecondsAgo: number | null;
}

/** The RabbitMQ queues with a backlog or failures. If a service doesn't report its main queue, the gateway's own look stands in. */
export function queueBacklogs(readings: Readings): QueueBacklog[] {
  return services.flatMap((service) => {
    const { responses, queue: main } = readings[service];
    const reported = Map.groupBy(
      responses.flatMap(({ consumers }) => consumers),
      ({ queue }) => queue,
    );
    const backlogs = [...reported].map(([queue, all]): QueueBacklog => {
      const failures = all.flatMap(({ failedSecondsAgo }) => failedSecondsAgo ?? []);
      const ready = queue === mainQueues[service] && main ? main.ready : most(all.map((one) => one.ready));
      const count = ready + sum(all.map(({ unsettled }) => unsettled));
      return {
        queue,
        service,
        count,
        ageSeconds: count > 0 ? most(all.map(({ ageSeconds }) => ageSeconds)) : 0,
        stuckSeconds: count > 0 ? Math.min(...all.map(({ stuckSeconds }) => stuckSeconds)) : 0,
        failedSecondsAgo: failures.length > 0 ? Math.min(...failures) : null,
      };
    });
    const queue = mainQueues[service];
    if (!main?.ready || reported.has(queue)) return backlogs;
    const seen = { count: main.ready, ageSeconds: main.readySeconds, stuckSeconds: 0, failedSecondsAgo: null };
    return [...backlogs, { queue, service, ...seen }];
  });
}

/** How long each open sale's orders have been held up. `stalledSeconds`: how long its queue has made no progress at all. */
export function saleDelays({
  gateway,
  order,
}: Readings): { saleId: string; seconds: number; stalledSeconds: number }[] {
  const winners = new Map(shared(order, (reading) => reading.winners)?.map((one) => [one.saleId, one.ageSeconds]));
  const stalled = order.responses.map(
    ({ stalledQueues }) => new Map(stalledQueues.map((one) => [one.saleId, one.seconds])),
  );
  return gateway.openSales.map(({ saleId, undecidedSeconds }) => {
    // Any instance can serve a queue, so it has only stalled if it has for all of them.
    const stalledSeconds = stalled.length > 0 ? Math.min(...stalled.map((sales) => sales.get(saleId) ?? 0)) : 0;
    return { saleId, stalledSeconds, seconds: Math.max(stalledSeconds, undecidedSeconds, winners.get(saleId) ?? 0) };
  });
}
