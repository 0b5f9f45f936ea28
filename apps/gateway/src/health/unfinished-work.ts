import type { HealthStep } from '@floodgate/contracts';
import { holdUpsOf, type Fault, type Findings, type Symptom } from './fault.js';
import { databaseServices, queueBacklogs, saleDelays, shared, sum, type Readings } from './readings.js';

/** A healthy rush has backlogs, but they keep moving. Work that hasn't moved for this long is stuck. */
const stuckSeconds = 20;
/** Some handlers outside the buyers' path legitimately take two minutes. */
const slowQueueStuckSeconds = 150;
/** Allows for the SMTP server's usual delays, and for our backoff when it throttles us. */
export const emailsStuckSeconds = 40;

const stepOfQueue: Partial<Record<string, HealthStep>> = {
  'order.place-order': 'order',
  'seckill.sync-stock': 'order',
  'notification.tell-buyer': 'email',
};

/** Work that hasn't finished. `step`: set if buyers are waiting for it. */
type Work = Fault & { step?: HealthStep | undefined };

/**
 * Work that is stuck or has failed. It is a symptom if buyers are waiting for it. It is also a fault, so that where it is stuck gets named
 * if no broken server or service explains it.
 */
export function unfinishedWork(readings: Readings): Findings {
  const finders = [deadLetters, stuckQueues, stuckOutboxes, closedSales, stalledOrders, stalledEmails];
  const faults = finders.flatMap((find) => find(readings));
  const symptoms = faults.flatMap(({ step, code, subject, explainedBy = [], ...work }): Symptom | [] => {
    const source = `${code} ${subject}`;
    return step ? { ...work, step, source, explainedBy: [...explainedBy, source] } : [];
  });
  return { symptoms, faults };
}

/** They need a decision whatever caused them. One that names no sale, such as an unreadable message, keeps no buyer waiting. */
const deadLetters = ({ order }: Readings): Work[] =>
  (shared(order, (reading) => reading.deadLetters) ?? []).map(({ queue, count, ageSeconds, saleIds }) => ({
    code: 'dead-letters',
    stage: 'rabbitmq',
    state: 'degraded',
    subject: queue,
    count,
    saleIds,
    seconds: ageSeconds,
    step: saleIds.length > 0 ? stepOfQueue[queue] : undefined,
  }));

function stuckQueues(readings: Readings): Work[] {
  return queueBacklogs(readings).flatMap(
    ({ queue, service, count, stuckSeconds: seconds, failedSecondsAgo }): Work[] => {
      const step = stepOfQueue[queue];
      const work = { stage: 'rabbitmq', sparesStage: true, service, subject: queue, step } as const;
      const explainedBy = holdUpsOf(service);
      if (seconds >= (step ? stuckSeconds : slowQueueStuckSeconds))
        return [{ ...work, code: 'consumer-stuck', state: step ? 'down' : 'degraded', count, seconds, explainedBy }];
      if (failedSecondsAgo === null) return [];
      return [
        {
          ...work,
          code: 'messages-failing',
          state: 'degraded',
          seconds: failedSecondsAgo,
          secondsAgo: failedSecondsAgo,
          explainedBy: [...explainedBy, `dead-letters ${queue}`],
        },
      ];
    },
  );
}

const stuckOutboxes = (readings: Readings): Work[] =>
  databaseServices.flatMap((service) => {
    const outbox = shared(readings[service], (reading) => reading.outbox);
    if (!outbox || outbox.ageSeconds < stuckSeconds) return [];
    return {
      code: 'outbox-stuck',
      stage: 'rabbitmq',
      sparesStage: true,
      state: 'degraded',
      service,
      subject: service,
      count: outbox.count,
      seconds: outbox.ageSeconds,
      explainedBy: holdUpsOf(service),
      step: service === 'order' ? 'email' : undefined,
    };
  });

/** Sales that should be selling by now, but aren't ready to. */
function closedSales({ gateway: { openSales } }: Readings): Work[] {
  const unarmed = openSales.filter(({ isArmed }) => !isArmed).map(({ saleId }) => saleId);
  const unloaded = openSales.filter(({ isArmed, isLoaded }) => isArmed && !isLoaded).map(({ saleId }) => saleId);
  const work = { stage: 'redis', state: 'down', step: 'order' } as const;
  const all: Work[] = [
    { ...work, code: 'sale-not-armed', sparesStage: true, saleIds: unarmed, explainedBy: holdUpsOf('promotion') },
    { ...work, code: 'stock-not-loaded', saleIds: unloaded, explainedBy: holdUpsOf('seckill') },
  ];
  return all.filter(({ saleIds }) => saleIds!.length > 0);
}

function stalledOrders(readings: Readings): Work[] {
  const open = new Map(readings.gateway.openSales.map((sale) => [sale.saleId, sale]));
  const stalled = saleDelays(readings)
    .filter(({ saleId }) => open.get(saleId)!.isArmed)
    .map(({ saleId, stalledSeconds }) => ({
      saleId,
      seconds: Math.max(stalledSeconds, open.get(saleId)!.undecidedSeconds),
    }))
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
      step: 'order',
    },
  ];
}

function stalledEmails({ notification }: Readings): Work[] {
  const all = notification.responses.flatMap(({ email }) => email ?? []);
  if (!all[0]) return [];
  const seconds = Math.max(all[0].deferredSeconds, Math.min(...all.map((email) => email.stuckSeconds)));
  if (seconds < emailsStuckSeconds) return [];
  return [
    {
      code: 'emails-stalled',
      stage: 'email',
      state: 'down',
      count: all[0].backlog.count,
      error: all[0].error,
      seconds,
      explainedBy: [...holdUpsOf('notification'), 'email-server-down'],
      step: 'email',
    },
  ];
}
