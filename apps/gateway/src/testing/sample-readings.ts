import type { DatabaseReading, InstanceReading, OrderReading, RequestName, TallyReading } from '@floodgate/contracts';
import type { Readings, ServiceReplies } from '../health/readings.js';

const none = () => ({ count: 0, ageSeconds: 0 });
const allServed = (): TallyReading => ({ served: 60, failures: null });
const anInstance = (): InstanceReading => ({ brokerFault: null, messagesPerSecond: 2, consumers: [] });
const withDatabase = (): DatabaseReading => ({
  ...anInstance(),
  postgres: { transactionsPerSecond: 40, lockWaits: none(), lockedTables: [], lockingPids: [] },
  outbox: none(),
  failedWrites: {},
  isOutOfConnections: false,
});

const anOrderReading = (): OrderReading => ({
  ...withDatabase(),
  ordersPerSecond: 5,
  checkoutsPerSecond: 4,
  winners: [],
  stalledQueues: [],
  deadLetters: [],
  providers: [
    {
      name: 'stripe',
      downSeconds: null,
      isResponding: true,
      checkouts: none(),
      outcomes: { checkouts: allServed(), polls: allServed(), returns: allServed() },
    },
  ],
});

const from = <Reading>(reading: Reading): ServiceReplies<Reading> => ({
  responses: [reading],
  errors: 0,
  isByHttp: false,
  queue: { ready: 0, readySeconds: 0, consumers: 1 },
});

/** A healthy platform with one instance of each service, and one open sale. */
export const healthyReadings = (atMs = 0): Readings => ({
  atMs,
  gateway: {
    brokerFault: null,
    hasFallback: true,
    requestsPerSecond: 100,
    backlog: none(),
    requests: { tokens: allServed(), join: allServed(), order: allServed(), pay: allServed() },
    switchedOff: [],
    isSelling: true,
    openSales: [{ saleId: 'Sale000001', isArmed: true, isLoaded: true, undecidedSeconds: 0 }],
  },
  promotion: from(withDatabase()),
  seckill: from({
    ...anInstance(),
    redis: { fault: null, isPartial: false, commandsPerSecond: 30 },
    failedWrite: null,
    relay: none(),
  }),
  order: from(anOrderReading()),
  fulfilment: from(withDatabase()),
  notification: from({
    ...withDatabase(),
    emailsPerSecond: 3,
    attempts: allServed(),
    email: { backlog: none(), stuckSeconds: 0, deferredSeconds: 0, error: null, outages: [] },
    runbookLink: null,
  }),
});

export const repliesIn = (readings: Readings, request: RequestName): ServiceReplies<unknown> =>
  readings[request.split('-')[1] as 'order'];
