import type { HealthStageName } from '@floodgate/contracts';
import { failedEmails } from './failed-attempts.js';
import { downProviders } from './failed-probes.js';
import { brokerFaults, type Fault } from './fault.js';
import {
  databaseServices,
  isBrokerLost,
  repliesOf,
  services,
  shared,
  type Readings,
  type Service,
} from './readings.js';
import { emailsStuckSeconds } from './unfinished-work.js';

/** How many instances each service had when one of them froze. RabbitMQ stops counting that one after half a minute. */
export type ExpectedInstances = Partial<Record<Service, number>>;

/** Only the order and notification services are stages themselves. */
const stageOf: Record<Service, { stage: HealthStageName; sparesStage: boolean }> = {
  promotion: { stage: 'gateway', sparesStage: true },
  seckill: { stage: 'redis', sparesStage: true },
  order: { stage: 'order', sparesStage: false },
  fulfilment: { stage: 'order', sparesStage: true },
  notification: { stage: 'email', sparesStage: false },
};
/** One session can lock every table, and a few names are enough to find it. */
const tablesMax = 3;

/** Faults of servers, services and outside systems. They explain symptoms, but decide no answer. */
export function serverFaults(readings: Readings, expected: ExpectedInstances): Fault[] {
  return [
    ...brokerFault(readings),
    ...postgresFaults(readings),
    ...lockedTables(readings),
    ...redisFault(readings),
    ...services.flatMap((service) => serviceFault(readings, service, expected[service] ?? 0)),
    ...providerFaults(readings),
    ...emailServerFaults(readings),
    ...readings.gateway.switchedOff.map((name): Fault => ({
      code: 'switched-off',
      stage: 'gateway',
      sparesStage: true,
      state: 'degraded',
      subject: name,
      seconds: 0,
    })),
  ];
}

function brokerFault(readings: Readings): Fault[] {
  const reported = services.flatMap((service) =>
    readings[service].responses.map(({ brokerFault: code }) => ({ service, code })),
  );
  const cutOff = [...new Set(reported.filter(({ code }) => code !== null).map(({ service }) => service))];
  const isLost = isBrokerLost(readings);
  if (!isLost && cutOff.length === 0) return [];
  const codes = [readings.gateway.brokerFault, ...reported.map(({ code }) => code)];
  const code = brokerFaults.findLast((one) => codes.includes(one)) ?? 'broker-down';
  const isForAll = code !== 'broker-down' || (isLost && reported.every((one) => one.code !== null));
  const subject = [...(isLost ? ['gateway'] : []), ...cutOff].join(', ');
  return [{ code, stage: 'rabbitmq', ...(isForAll ? { state: 'down' } : { state: 'degraded', subject }) }];
}

function postgresFaults(readings: Readings): Fault[] {
  const all = databaseServices.flatMap((service) => readings[service].responses.map((one) => ({ service, ...one })));
  const lost = all.filter(({ postgres }) => postgres === null);
  // A write that waits for a lock is not rejected.
  const [error] = all.flatMap(({ postgres, failedWrites }) =>
    postgres?.lockedTables.length === 0 ? Object.values(failedWrites) : [],
  );
  const stage = 'postgres';
  const faults: Fault[] = [];
  if (all.some(({ isOutOfConnections }) => isOutOfConnections))
    faults.push({ code: 'postgres-out-of-connections', stage, state: lost.length > 0 ? 'down' : 'degraded' });
  if (lost.length > 0) {
    const subject = [...new Set(lost.map(({ service }) => service))].join(', ');
    const extent = lost.length < all.length ? ({ state: 'degraded', subject } as const) : ({ state: 'down' } as const);
    faults.push({ code: 'postgres-down', stage, ...extent, explainedBy: ['postgres-out-of-connections'] });
  }
  if (error) {
    const explainedBy = ['postgres-down', 'postgres-out-of-connections'];
    faults.push({ code: 'postgres-rejects-writes', stage, state: 'down', error, explainedBy });
  }
  return faults;
}

function lockedTables(readings: Readings): Fault[] {
  return databaseServices.flatMap((service) => {
    const reading = shared(readings[service], ({ postgres }) => postgres);
    if (!reading) return [];
    const isBlocking = readings[service].responses.some(({ failedWrites }) => Object.keys(failedWrites).length > 0);
    const fault = {
      code: 'table-locked',
      stage: 'postgres',
      state: isBlocking ? 'down' : 'degraded',
      service,
      error: reading.lockingPids.length > 0 ? `locked by pid ${reading.lockingPids.join(', ')}` : null,
    } as const;
    return reading.lockedTables.slice(0, tablesMax).map((subject) => ({ ...fault, subject }));
  });
}

function redisFault({ seckill }: Readings): Fault[] {
  const all = seckill.responses.map(({ redis, failedWrite }) => {
    const rejection = failedWrite?.startsWith('OOM') ? 'redis-full' : 'redis-read-only';
    return { ...redis, code: redis.fault ?? (failedWrite === null ? null : rejection), failedWrite } as const;
  });
  const found = all.find(({ code }) => code !== null);
  if (!found?.code) return [];
  const state = all.some(({ code, isPartial }) => code === null || isPartial) ? 'degraded' : 'down';
  const error = found.code === 'redis-read-only' ? found.failedWrite : null;
  return [{ code: found.code, stage: 'redis', state, error }];
}

function serviceFault(readings: Readings, service: Service, expected: number): Fault[] {
  const { queue, isByHttp } = readings[service];
  const replies = repliesOf(readings[service]);
  const fault = { ...stageOf[service], service, subject: service, explainedBy: brokerFaults };
  // A silent service may only be missing its messages, and HTTP reaches just one instance.
  if (isBrokerLost(readings)) return [];
  if (replies === 0) return [{ ...fault, code: 'service-down', state: 'down' }];
  const count = Math.max(queue?.consumers ?? 0, expected) - replies;
  return count <= 0 || isByHttp ? [] : [{ ...fault, code: 'consumer-frozen', state: 'degraded', count }];
}

function providerFaults(readings: Readings): Fault[] {
  const down = downProviders(readings);
  const state = down.length === readings.order.responses[0]?.providers.length ? 'down' : 'degraded';
  return down.map(({ name, seconds }) => ({ code: 'provider-down', stage: 'provider', state, subject: name, seconds }));
}

function emailServerFaults(readings: Readings): Fault[] {
  const email = shared(readings.notification, (reading) => reading.email);
  if (!email) return [];
  const seconds = new Map(email.outages.map((outage) => [outage.stream, outage.seconds]));
  // Sending is only paused after 90 seconds of temporary errors, but buyers miss their emails long before that.
  const isFailing = failedEmails(readings).some(({ isFaint }) => !isFaint);
  if (email.deferredSeconds >= emailsStuckSeconds || (email.deferredSeconds > 0 && isFailing))
    seconds.set('transactional', email.deferredSeconds);
  return [...seconds].map(([stream, lasted]) => ({
    code: 'email-server-down',
    stage: 'email',
    subject: stream,
    seconds: lasted,
    ...(stream === 'bulk' ? { state: 'degraded' } : { state: 'down', error: email.error }),
  }));
}
