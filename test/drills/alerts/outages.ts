import { expect, it } from '@jest/globals';
import { expectStatus } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { promised, runbooks, type WatchedPlatform } from './watched-platform.js';

const testWithinMs = 240_000;
const withinMinute = { timeoutMs: 60_000 };

export function outageTests(watched: WatchedPlatform): void {
  const frozen: number[] = [];

  /** The processes are frozen, because the supervisor would start killed ones again. */
  function freeze(...names: string[]): void {
    for (const { pid } of watched.platform.run.services.filter(({ name }) => names.includes(name))) {
      process.kill(pid, 'SIGSTOP');
      frozen.push(pid);
    }
  }

  function continueAll(): void {
    for (const pid of frozen.splice(0)) process.kill(pid, 'SIGCONT');
    watched.monitoring.discoverAllBut([]);
  }

  const untilPageAbout = (service: string, patience = promised): Promise<void> =>
    eventually(() => {
      const page = new RegExp(`FIRING page: ServiceDown\\n *no instance of ${service} answers`);
      expect(watched.chat.texts.join('\n')).toMatch(page);
    }, patience);

  it(
    'the broker is away: one page, and nothing about what follows from it',
    async () => {
      const { broker, monitoring } = watched;
      const before = watched.heard().length;
      broker.refuse();
      try {
        await watched.untilHeard(['FIRING page: BrokerAway'], withinMinute);
        await eventually(async () => expect(await monitoring.suppressed()).toContain('ConsumerDown'), {
          timeoutMs: 90_000,
        });
        expect(watched.heard().slice(before)).toEqual(['BrokerAway']);
        for (const alert of ['FallbackFails', 'BoardStale']) expect(await monitoring.suppressed()).not.toContain(alert);
        expect(watched.chat.texts.join('\n')).toMatch(/cannot publish, for \d.*; the sale goes on by HTTP/);
      } finally {
        broker.accept();
      }
    },
    testWithinMs,
  );

  it(
    "the page about RabbitMQ's memory alarm names it",
    async () => {
      const setLimit = (limit: string): Promise<void> =>
        watched.platform.controlBroker('set_vm_memory_high_watermark', 'absolute', limit);
      await watched.untilHealthy();
      await setLimit('1MB');
      try {
        await watched.untilHeard(['FIRING page: BrokerAway', "RabbitMQ's memory alarm is on: "]);
        await eventually(async () =>
          expect(await watched.prometheus.query('floodgate:broker_alarm == 1')).toMatchObject([
            { metric: { resource: 'memory' } },
          ]),
        );
      } finally {
        await setLimit('1GB');
      }
    },
    testWithinMs,
  );

  // Together, which also shows that an alert needs none of them.
  it(
    'order hangs, and four other services have no pod: one page for each, and the queue still shows the waiting message',
    async () => {
      const { api, prometheus } = watched;
      const gone = ['gateway', 'promotion', 'seckill', 'fulfilment'];
      await watched.untilHealthy();
      const before = watched.heard().length;
      const sale = await api.armedSale([{ quota: 10 }]);
      freeze('order');
      try {
        expectStatus(202, await api.buyer().reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]));
        freeze(...gone);
        watched.monitoring.discoverAllBut(gone);
        await Promise.all([untilPageAbout('order', withinMinute), ...gone.map((name) => untilPageAbout(name))]);
        expect(await prometheus.query('floodgate:queue_waiting{queue="order.place-order"}')).toMatchObject([
          { value: 1 },
        ]);
        expect(watched.heard().slice(before)).toEqual(['order', ...gone].map(() => 'ServiceDown'));
      } finally {
        continueAll();
      }
    },
    testWithinMs,
  );

  it(
    'without notification, and without Postgres, in which it stores alerts: Alertmanager itself sends a page for each',
    async () => {
      const pageAboutPostgres = [
        'FIRING page: PostgresAway',
        'order cannot reach Postgres',
        `${runbooks}/postgres-away.md`,
      ];
      expect(watched.chat.texts.join('\n')).not.toMatch(/PostgresAway|no instance of notification/);
      freeze('notification');
      watched.monitoring.discoverAllBut(['notification']);
      watched.postgres.refuse();
      try {
        await Promise.all([untilPageAbout('notification'), watched.untilHeard(pageAboutPostgres)]);
      } finally {
        watched.postgres.accept();
        continueAll();
      }
    },
    testWithinMs,
  );

  // Last, because its failed requests keep UnavailableFast firing for minutes.
  it(
    'the payment provider hangs: a page names it within two minutes',
    async () => {
      const { api, platform, prometheus } = watched;
      await eventually(async () => expect(await prometheus.query('ALERTS{role="cause"}')).toEqual([]), promised);
      const sale = await api.armedSale([{ quota: 1 }]);
      const buyer = api.buyer();
      const reserved = await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]);
      const { reservationId } = expectStatus(202, reserved);
      await buyer.until(reservationId, ['ORDERED']);
      process.kill(platform.run.sandboxPayment.pid, 'SIGSTOP');
      frozen.push(platform.run.sandboxPayment.pid);
      try {
        await Promise.all([
          buyer.startPayment(reservationId).then(({ status }) => expect(status).toBe(503)),
          watched.untilHeard(['FIRING page: ProviderAway', 'sandbox is down, so buyers cannot pay with it']),
        ]);
      } finally {
        continueAll();
      }
    },
    testWithinMs,
  );
}
