import { holdUpsOf, type Effects, type Fault } from './fault.js';
import { databaseServices, queueBacklogs, saleDelays, shared, sum, type Readings } from './readings.js';

/** A healthy rush has backlogs, but they keep moving. Work that hasn't moved for this long is stuck. */
const stuckSeconds = 20;
/** Some handlers outside the buyers' path legitimately take two minutes. */
const slowQueueStuckSeconds = 150;
/** Allows for the SMTP server's usual delays, and for our backoff when it throttles us. */
const emailsStuckSeconds = 40;

const stepOfQueue: Partial<Record<string, 'order' | 'email'>> = {
  'order.place-order': 'order',
  'seckill.sync-stock': 'order',
  'notification.tell-buyer': 'email',
};

function effectsOfQueue(queue: string, state: 'degraded' | 'down'): Effects {
  const step = stepOfQueue[queue];
  return step ? { [step]: state } : {};
}

/** Work that is stuck or has failed. Most of it is usually the consequence of a server's fault, so each says which would explain it. */
export const flowFaults = (readings: Readings): Fault[] => [
  ...deadLetters(readings),
  ...queueFaults(readings),
  ...stuckOutboxes(readings),
  ...missingStock(readings),
  ...stalledOrders(readings),
  ...stalledEmails(readings),
];

/** They need a decision whatever caused them. */
const deadLetters = ({ order }: Readings): Fault[] =>
  (shared(order, (reading) => reading.deadLetters) ?? []).map(({ queue, count, ageSeconds, saleIds }) => ({
    code: 'dead-letters',
    stage: 'rabbitmq',
    state: 'degraded',
    subject: queue,
    count,
    saleIds,
    seconds: ageSeconds,
    effects: effectsOfQueue(queue, 'degraded'),
  }));

function queueFaults(readings: Readings): Fault[] {
  return queueBacklogs(readings).flatMap(
    ({ queue, service, count, stuckSeconds: seconds, failedSecondsAgo }): Fault[] => {
      const fault = { stage: 'rabbitmq', state: 'degraded', service, subject: queue } as const;
      const explainedBy = holdUpsOf(service);
      if (seconds >= (stepOfQueue[queue] ? stuckSeconds : slowQueueStuckSeconds))
        return [
          { ...fault, code: 'consumer-stuck', count, seconds, explainedBy, effects: effectsOfQueue(queue, 'down') },
        ];
      if (failedSecondsAgo === null) return [];
      return [
        {
          ...fault,
          code: 'messages-failing',
          seconds: failedSecondsAgo,
          secondsAgo: failedSecondsAgo,
          explainedBy: [...explainedBy, `dead-letters ${queue}`],
          effects: effectsOfQueue(queue, 'degraded'),
        },
      ];
    },
  );
}

const stuckOutboxes = (readings: Readings): Fault[] =>
  databaseServices.flatMap((service) => {
    const outbox = shared(readings[service], (reading) => reading.outbox);
    if (!outbox || outbox.ageSeconds < stuckSeconds) return [];
    return {
      code: 'outbox-stuck',
      stage: 'rabbitmq',
      state: 'degraded',
      service,
      subject: service,
      count: outbox.count,
      seconds: outbox.ageSeconds,
      explainedBy: holdUpsOf(service),
      effects: service === 'order' ? { email: 'degraded' } : {},
    };
  });

function missingStock({ gateway }: Readings): Fault[] {
  const saleIds = gateway.openSales.filter(({ isLoaded }) => !isLoaded).map(({ saleId }) => saleId);
  if (saleIds.length === 0) return [];
  const explainedBy = holdUpsOf('seckill');
  return [
    { code: 'stock-not-loaded', stage: 'redis', state: 'down', saleIds, explainedBy, effects: { order: 'down' } },
  ];
}

function stalledOrders(readings: Readings): Fault[] {
  const undecided = new Map(readings.gateway.openSales.map((sale) => [sale.saleId, sale.undecidedSeconds]));
  const stalled = saleDelays(readings)
    .map(({ saleId, stalledSeconds }) => ({ saleId, seconds: Math.max(stalledSeconds, undecided.get(saleId)!) }))
    .filter(({ seconds }) => seconds >= stuckSeconds);
  if (stalled.length === 0) return [];
  const saleIds = stalled.map(({ saleId }) => saleId);
  const winners = shared(readings.order, (reading) => reading.winners)?.filter(({ saleId }) =>
    saleIds.includes(saleId),
  );
  const ofOrderPath = ['consumer-stuck', 'messages-failing'].flatMap((code) => [`${code} order`, `${code} seckill`]);
  const switchedOff = ['switched-off reservations.enabled', 'switched-off line.calling'];
  return [
    {
      code: 'orders-stalled',
      stage: 'order',
      state: 'down',
      saleIds,
      ...(winners && { count: sum(winners.map(({ count }) => count)) }),
      seconds: Math.max(...stalled.map(({ seconds }) => seconds)),
      explainedBy: [...holdUpsOf('order'), ...ofOrderPath, ...switchedOff, 'stock-not-loaded'],
      effects: { order: 'down' },
    },
  ];
}

function stalledEmails({ notification }: Readings): Fault[] {
  const all = notification.responses.flatMap(({ email }) => email ?? []);
  const seconds = Math.min(...all.map((email) => email.stuckSeconds));
  if (!all[0] || seconds < emailsStuckSeconds) return [];
  return [
    {
      code: 'emails-stalled',
      stage: 'email',
      state: 'down',
      count: all[0].backlog.count,
      seconds,
      explainedBy: [...holdUpsOf('notification'), 'email-server-down'],
      effects: { email: 'down' },
    },
  ];
}
