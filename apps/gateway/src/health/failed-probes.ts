import type { HealthStep, SwitchName } from '@floodgate/contracts';
import { isPartlyWorking } from './failed-attempts.js';
import { brokerFaults, postgresFaults, redisFaults, type Symptom } from './fault.js';
import {
  databaseServices,
  isBrokerLost,
  repliesOf,
  services,
  shared,
  type Readings,
  type Service,
} from './readings.js';

/** What stops without each service, as in the outage table of docs/operate/operations.md. */
const stepsOf: Record<Service, readonly HealthStep[]> = {
  promotion: ['login'],
  seckill: ['order'],
  order: ['join', 'order', 'pay', 'email'],
  fulfilment: [],
  notification: ['email', 'login'],
};

/** The switches that stop buyers while they are off. */
export const stepOfSwitch: Partial<Record<SwitchName, HealthStep>> = {
  'entry-tokens.enabled': 'join',
  'reservations.enabled': 'order',
  'line.calling': 'order',
  'payments.enabled': 'pay',
};

/** A provider that fails some calls also fails some probes, but not for this long in a row. */
const providerDownSeconds = 10;

/** What would happen to a buyer who came now. Probes keep the answers true while nobody is buying. */
export const failedProbes = (readings: Readings): Symptom[] => [
  ...services.flatMap((service) => unanswered(readings, service)),
  ...databaseServices.flatMap((service) => postgresWrites(readings, service)),
  ...redisWrites(readings),
  ...blockedMessages(readings),
  ...failedPings(readings),
  ...refusedEmails(readings),
  ...readings.gateway.switchedOff.map((name): Symptom => ({
    step: stepOfSwitch[name]!,
    source: name,
    state: 'down',
    seconds: 0,
    explainedBy: [`switched-off ${name}`],
  })),
];

/** The providers that our own probe keeps failing to reach, and that no buyer reaches either. */
export const downProviders = (readings: Readings): { name: string; seconds: number }[] =>
  (readings.order.responses[0]?.providers ?? [])
    .map(({ name, downSeconds }) => ({ name, seconds: downSeconds ?? 0 }))
    .filter(({ name, seconds }) => seconds >= providerDownSeconds && !isPartlyWorking(readings, name));

const stateOf = (failing: number, all: number): Symptom['state'] => (failing < all ? 'degraded' : 'down');

function unanswered(readings: Readings, service: Service): Symptom[] {
  const { queue, isByHttp } = readings[service];
  const replies = repliesOf(readings[service]);
  // Without the broker, a silent service may only be missing its messages, and HTTP reaches just one instance.
  if (isBrokerLost(readings) && readings.gateway.hasFallback) return [];
  // Once RabbitMQ has dropped a frozen instance, the others get its messages.
  if (replies > 0 && (isByHttp || replies >= (queue?.consumers ?? 0))) return [];
  return stepsOf[service].map((step) => ({
    step,
    source: service,
    state: replies > 0 ? 'degraded' : 'down',
    error: `no response from the ${service} service`,
    explainedBy: [...brokerFaults, `service-down ${service}`, `consumer-frozen ${service}`],
  }));
}

function postgresWrites(readings: Readings, service: (typeof databaseServices)[number]): Symptom[] {
  const { responses } = readings[service];
  return stepsOf[service].flatMap((step) => {
    const errors = responses.flatMap(({ failedWrites }) => failedWrites[step] ?? []);
    if (errors.length === 0) return [];
    const explainedBy = [...postgresFaults, `table-locked ${service}`];
    const state = stateOf(errors.length, responses.length);
    return { step, source: `${service} writes`, state, error: errors[0]!, explainedBy };
  });
}

function redisWrites({ seckill: { responses } }: Readings): Symptom[] {
  // A full Redis lets the odd write through.
  const failing = responses.filter(({ failedWrite, redis }) => failedWrite !== null || redis.fault === 'redis-full');
  if (!failing[0]) return [];
  const state = failing[0].redis.isPartial ? 'degraded' : stateOf(failing.length, responses.length);
  return [{ step: 'order', source: 'seckill writes', state, error: failing[0].failedWrite, explainedBy: redisFaults }];
}

/** Buyers' requests can go around the broker, but the messages that become emails can't. */
const blockedMessages = (readings: Readings): Symptom[] =>
  (['order', 'notification'] as const).flatMap((service) => {
    const { responses } = readings[service];
    const cutOff = responses.filter(({ brokerFault }) => brokerFault !== null).length;
    const state = stateOf(cutOff, responses.length);
    return cutOff > 0 ? { step: 'email', source: `${service} messages`, state, explainedBy: brokerFaults } : [];
  });

function failedPings(readings: Readings): Symptom[] {
  const down = downProviders(readings);
  if (!down[0]) return [];
  const state = stateOf(down.length, readings.order.responses[0]!.providers.length);
  return [{ step: 'pay', source: 'pings', state, seconds: down[0].seconds, explainedBy: ['provider-down'] }];
}

/** During an outage, the only emails that are tried are probes. */
const refusedEmails = ({ notification }: Readings): Symptom[] =>
  (shared(notification, ({ email }) => email)?.outages ?? []).flatMap(({ stream, seconds }): Symptom[] => {
    const symptom = { source: `${stream} probes`, seconds, explainedBy: ['email-server-down'] };
    if (stream === 'bulk') return [{ ...symptom, step: 'email', state: 'degraded' }];
    return stepsOf.notification.map((step) => ({ ...symptom, step, state: 'down' }));
  });
