import type { Backlog, HealthStage, HealthStageName, InstanceReading } from '@floodgate/contracts';
import {
  databaseServices,
  isBrokerLost,
  most,
  queueBacklogs,
  services,
  shared,
  sum,
  summed,
  type Readings,
} from './readings.js';

export type TitleOf = (saleId: string) => string;
type Part = HealthStage['parts'][number];

/** `isMeasured`: whether the readings would show a fault of this stage. */
export type StageFigures = Omit<HealthStage, 'name' | 'state'> & { isMeasured: boolean };

const salesMax = 10;

export function stageFigures(readings: Readings, titleOf: TitleOf): Record<HealthStageName, StageFigures> {
  const { gateway, seckill, notification } = readings;
  const redis = shared(seckill, (reading) => (reading.redis.fault === 'redis-down' ? null : reading));
  const postgres = databaseServices.flatMap((service) =>
    readings[service].responses.flatMap((one) => one.postgres ?? []),
  );
  const transactionsPerSecond = postgres.find((one) => one.transactionsPerSecond !== null)?.transactionsPerSecond;
  const emailsPerSecond = summed(notification, (reading) => reading.emailsPerSecond);
  return {
    gateway: { ...figures(gateway.requestsPerSecond, gateway.backlog), isMeasured: true },
    redis: figures(redis?.redis.commandsPerSecond, redis?.relay),
    rabbitmq: rabbitmqFigures(readings),
    order: orderFigures(readings, titleOf),
    postgres: figures(transactionsPerSecond, postgres[0]?.lockWaits),
    provider: providerFigures(readings),
    email: figures(emailsPerSecond, shared(notification, ({ email }) => email)?.backlog),
  };
}

function rabbitmqFigures(readings: Readings): StageFigures {
  const isReadable = services.some((service) => readings[service].queue !== null);
  const queues = queueBacklogs(readings).filter(({ count }) => count > 0);
  const outboxes = databaseServices.map((name) => ({ name, backlog: shared(readings[name], ({ outbox }) => outbox) }));
  // A silent service processes nothing.
  const rates = services
    .filter((service) => readings[service].responses.length + readings[service].errors > 0)
    .map((service) => summed<InstanceReading>(readings[service], ({ messagesPerSecond }) => messagesPerSecond));
  const perSecond = isBrokerLost(readings) || rates.includes(null) ? null : sum(rates as number[]);
  const backlog = total([...queues, ...outboxes.flatMap((outbox) => outbox.backlog ?? [])]);
  return {
    ...figures(perSecond, isReadable ? backlog : null, [
      ...queues.map((queue) => part('queue', queue.queue, queue)),
      ...outboxes.map((outbox) => part('outbox', outbox.name, outbox.backlog)),
    ]),
    isMeasured: isReadable && shared(readings.order, ({ deadLetters }) => deadLetters) !== null,
  };
}

function orderFigures({ order, gateway }: Readings, titleOf: TitleOf): StageFigures {
  const winners = shared(order, (reading) => reading.winners);
  const direct = { count: 0, ageSeconds: most(gateway.openSales.map(({ undecidedSeconds }) => undecidedSeconds)) };
  const largest = winners?.toSorted((a, b) => b.count - a.count).slice(0, salesMax) ?? [];
  return figures(
    summed(order, ({ ordersPerSecond }) => ordersPerSecond),
    winners && total([...winners, direct]),
    largest.map((sale) => part('sale', titleOf(sale.saleId), sale)),
  );
}

function providerFigures({ order, gateway }: Readings): StageFigures {
  const byName = Map.groupBy(
    order.responses.flatMap(({ providers }) => providers),
    ({ name }) => name,
  );
  const providers = [...byName].map(([name, all]) => ({
    name,
    checkouts: total(all.map(({ checkouts }) => checkouts)),
    // Providers are only pinged while there are buyers who might need them.
    isKnown: !gateway.isSelling || all.some(({ isResponding, downSeconds }) => isResponding || downSeconds !== null),
  }));
  const isReported = order.responses.length > 0;
  return {
    ...figures(
      summed(order, ({ checkoutsPerSecond }) => checkoutsPerSecond),
      isReported ? total(providers.map(({ checkouts }) => checkouts)) : null,
      providers.map(({ name, checkouts }) => part('provider', name, checkouts)),
    ),
    isMeasured: isReported && providers.every(({ isKnown }) => isKnown),
  };
}

function figures(
  perSecond: number | null | undefined,
  backlog: Backlog | null | undefined,
  parts: Part[] = [],
): StageFigures {
  const rounded = typeof perSecond === 'number' ? Math.round(perSecond * 10) / 10 : null;
  return { perSecond: rounded, ...shown(backlog), parts, isMeasured: Boolean(backlog) };
}

const part = (kind: Part['kind'], name: string, backlog: Backlog | null): Part => ({ kind, name, ...shown(backlog) });

const shown = (backlog: Backlog | null | undefined): Pick<Part, 'backlog' | 'ageSeconds'> =>
  backlog
    ? { backlog: backlog.count, ageSeconds: Math.max(0, Math.floor(backlog.ageSeconds)) }
    : { backlog: null, ageSeconds: null };

const total = (backlogs: readonly Backlog[]): Backlog => ({
  count: sum(backlogs.map(({ count }) => count)),
  ageSeconds: most(backlogs.map(({ ageSeconds }) => ageSeconds)),
});
