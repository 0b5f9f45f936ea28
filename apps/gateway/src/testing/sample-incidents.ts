import type {
  BuyerHealth,
  ConsumerReading,
  HealthCauseCode,
  HealthStageName,
  HealthStep,
  QueueName,
  TallyReading,
} from '@floodgate/contracts';
import { databaseServices, services, type Readings, type Service } from '../health/readings.js';
import type { RequestKind } from '../http/buyer-requests.js';

/** Changes healthy readings as a fault would. */
export type Damage = (readings: Readings) => unknown;
export const saleId = 'Sale000001';

export const order = (readings: Readings) => readings.order.responses[0]!;
export const email = (readings: Readings) => readings.notification.responses[0]!.email!;
export const silent =
  (service: Service): Damage =>
  (readings) =>
    (readings[service].responses = []);
export const redis =
  (fault: 'redis-down' | 'redis-full' | 'redis-read-only'): Damage =>
  (readings) =>
    (readings.seckill.responses[0]!.redis.fault = fault);
export const locked =
  (table: string): Damage =>
  (readings) =>
    order(readings).postgres!.lockedTables.push(table);
const outboxFills: Damage = (readings) => (order(readings).outbox = { count: 900, ageSeconds: 60 });

export const winnersWait: Damage = (readings) => {
  order(readings).winners = [{ saleId, count: 32, ageSeconds: 40 }];
  order(readings).stalledQueues = [{ saleId, seconds: 40 }];
};
export const consumer =
  (queue: QueueName, changes: Partial<ConsumerReading>): Damage =>
  (readings) =>
    readings[queue.split('.')[0] as Service].responses[0]!.consumers.push({
      queue,
      ready: 0,
      unsettled: 0,
      ageSeconds: 0,
      stuckSeconds: 0,
      failedSecondsAgo: null,
      ...changes,
    });
const ordersStuck = consumer('order.place-order', { unsettled: 7, ageSeconds: 40, stuckSeconds: 40 });

export const brokerFails =
  (fault: 'broker-down' | 'broker-memory-alarm' | 'broker-disk-alarm'): Damage =>
  (readings) => {
    readings.gateway.brokerFault = fault;
    for (const service of services) {
      Object.assign(readings[service], { isByHttp: true }, fault === 'broker-down' && { queue: null });
      for (const response of readings[service].responses) response.brokerFault = fault;
    }
  };
const writesFail =
  (error: string, ...steps: HealthStep[]): Damage =>
  (readings) =>
    (order(readings).failedWrites = Object.fromEntries(steps.map((step) => [step, error])));
export const allWritesFail = (error: string): Damage => writesFail(error, 'join', 'order', 'pay', 'email');
export const postgresStops: Damage = (readings) => {
  for (const service of databaseServices)
    Object.assign(readings[service].responses[0]!, {
      postgres: null,
      outbox: null,
      failedWrites: { login: 'refused' },
    });
  allWritesFail('refused')(readings);
  order(readings).winners = null;
  readings.notification.responses[0]!.email = null;
};
const redisRejects =
  (error: string): Damage =>
  (readings) =>
    (readings.seckill.responses[0]!.failedWrite = error);

/** Twenty seconds in which `count` different buyers have failed. */
export const tally = (count: number, served: number, error = 'it failed'): TallyReading => ({
  served,
  failures: { count, buyers: [...Array(count).keys()], seconds: 20, secondsAgo: 0, error, saleIds: [saleId] },
});
const requestsFail =
  (...kinds: RequestKind[]): Damage =>
  ({ gateway }) =>
    kinds.forEach((kind) => (gateway.requests[kind] = tally(20, 0)));
export const payments =
  (what: 'checkouts' | 'polls' | 'returns', outcomes: TallyReading): Damage =>
  (readings) =>
    (order(readings).providers[0]!.outcomes[what] = outcomes);
const emailsFail: Damage = ({ notification }) => (notification.responses[0]!.attempts = tally(20, 0, '421'));

export const oneOfTwoFrozen: Damage = (readings) => (readings.notification.queue!.consumers = 2);
export const bothReply: Damage = ({ notification }) => notification.responses.push(notification.responses[0]!);
export const providerDown: Damage = (readings) => (order(readings).providers[0]!.downSeconds = 12);
const emailsWait: Damage = (readings) =>
  Object.assign(email(readings), { backlog: { count: 9, ageSeconds: 50 }, stuckSeconds: 50 });
const deadLetter: Damage = (readings) =>
  (order(readings).deadLetters = [{ queue: 'order.place-order', count: 1, ageSeconds: 1, saleIds: [saleId] }]);
const stockMissing: Damage = (readings) => (readings.gateway.openSales[0]!.isLoaded = false);
export const notArmed: Damage = ({ gateway }) =>
  Object.assign(gateway.openSales[0]!, { isArmed: false, isLoaded: false });
export const allDown = { join: 'down', order: 'down', pay: 'down', email: 'down' } as const;
export const readOnly = 'cannot execute INSERT in a read-only transaction';

interface Incident {
  subject?: string;
  /** The only stage that may look broken. */
  stage?: HealthStageName;
  buyers: Partial<BuyerHealth>;
  /** The readings by which the cause is recognised. */
  signs: Damage[];
  /** What it does to buyers during a sale. */
  harm: Damage[];
}

const ofBroker = (fault: Parameters<typeof brokerFails>[0]): Incident => ({
  stage: 'rabbitmq',
  buyers: { email: 'down' },
  signs: [brokerFails(fault)],
  harm: [outboxFills],
});
const ofPostgres = (...signs: Damage[]): Incident => ({
  stage: 'postgres',
  buyers: allDown,
  signs,
  harm: [requestsFail('join', 'pay'), winnersWait, ordersStuck, outboxFills],
});
const ofRedis = (...signs: Damage[]): Incident => ({
  stage: 'redis',
  buyers: { order: 'down' },
  signs,
  harm: [requestsFail('order'), winnersWait],
});
export const outOfConnections: Damage = (readings) => (order(readings).isOutOfConnections = true);

/** The compiler demands an incident for each cause. */
export const incidents: Record<HealthCauseCode, Incident> = {
  'broker-down': ofBroker('broker-down'),
  'broker-memory-alarm': ofBroker('broker-memory-alarm'),
  'broker-disk-alarm': ofBroker('broker-disk-alarm'),
  'postgres-down': ofPostgres(postgresStops),
  'postgres-out-of-connections': ofPostgres(postgresStops, outOfConnections),
  'postgres-rejects-writes': ofPostgres(allWritesFail(readOnly)),
  'table-locked': {
    subject: 'orders.orders',
    stage: 'postgres',
    buyers: { order: 'down', pay: 'down' },
    signs: [locked('orders.orders'), writesFail('lock timeout', 'order', 'pay')],
    harm: [requestsFail('pay'), winnersWait, ordersStuck],
  },
  'redis-down': ofRedis(redis('redis-down'), redisRejects('the stream is not writeable'), stockMissing),
  'redis-full': ofRedis(redis('redis-full')),
  'redis-read-only': ofRedis(redisRejects('NOREPLICAS Not enough good replicas to write.')),
  'service-down': { subject: 'seckill', buyers: { order: 'down' }, signs: [silent('seckill')], harm: [winnersWait] },
  'consumer-frozen': {
    subject: 'notification',
    stage: 'email',
    buyers: { email: 'degraded' },
    signs: [oneOfTwoFrozen],
    harm: [consumer('notification.tell-buyer', { failedSecondsAgo: 1 })],
  },
  'provider-down': {
    subject: 'stripe',
    stage: 'provider',
    buyers: { pay: 'down' },
    signs: [providerDown],
    harm: [payments('checkouts', tally(20, 0))],
  },
  'provider-failing': {
    subject: 'stripe',
    stage: 'provider',
    buyers: { pay: 'degraded' },
    signs: [],
    harm: [payments('checkouts', tally(10, 10))],
  },
  'webhooks-missing': {
    subject: 'stripe',
    stage: 'provider',
    buyers: { pay: 'degraded' },
    signs: [payments('returns', tally(20, 0))],
    harm: [payments('polls', tally(20, 0))],
  },
  'email-server-down': {
    subject: 'transactional',
    stage: 'email',
    buyers: { email: 'down' },
    signs: [(all) => (email(all).deferredSeconds = 20)],
    harm: [emailsFail],
  },
  'switched-off': {
    subject: 'reservations.enabled',
    buyers: { order: 'down' },
    signs: [(all) => all.gateway.switchedOff.push('reservations.enabled')],
    harm: [requestsFail('order')],
  },
  'dead-letters': {
    subject: 'order.place-order',
    stage: 'rabbitmq',
    buyers: { order: 'degraded' },
    signs: [deadLetter],
    harm: [consumer('order.place-order', { failedSecondsAgo: 1 })],
  },
  'messages-failing': {
    subject: 'notification.tell-buyer',
    buyers: { email: 'degraded' },
    signs: [],
    harm: [consumer('notification.tell-buyer', { failedSecondsAgo: 3 })],
  },
  'consumer-stuck': {
    subject: 'order.place-order',
    buyers: { order: 'down' },
    signs: [ordersStuck],
    harm: [winnersWait],
  },
  'outbox-stuck': { subject: 'order', buyers: { email: 'degraded' }, signs: [], harm: [outboxFills] },
  'sale-not-armed': { buyers: { order: 'down' }, signs: [notArmed], harm: [requestsFail('order')] },
  'stock-not-loaded': ofRedis(stockMissing),
  'orders-stalled': { stage: 'order', buyers: { order: 'down' }, signs: [], harm: [winnersWait] },
  'emails-stalled': { stage: 'email', buyers: { email: 'down' }, signs: [], harm: [emailsWait] },
  unexplained: { subject: 'join', buyers: { join: 'down' }, signs: [], harm: [requestsFail('join')] },
};
