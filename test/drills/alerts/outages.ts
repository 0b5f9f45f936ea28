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
    'the broker is down: one page, and nothing about what follows from it',
    async () => {
      const { broker, monitoring } = watched;
      await watched.untilHealthy();
      const before = watched.heard().length;
      broker.refuse();
      try {
        await watched.untilHeard(
          ['FIRING page: BuyersFailing', 'failing for buyers: email; cause: broker-down'],
          withinMinute,
        );
        await eventually(async () => expect(await monitoring.suppressed()).toContain('ConsumerDown'), {
          timeoutMs: 90_000,
        });
        expect(watched.heard().slice(before)).toEqual(['BuyersFailing']);
        expect(await monitoring.suppressed()).not.toContain('BoardStale');
        await watched.untilHeard([`runbook: ${runbooks}/rabbitmq.md#rabbitmq-is-down-or-blocking-messages`]);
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
        await watched.untilHeard([
          'FIRING page: BuyersFailing',
          'failing for buyers: email; cause: broker-memory-alarm',
        ]);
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
        // Alertmanager also sends the gateway's alert straight to the chat.
        const pages = ['order', 'gateway', ...gone].map(() => 'ServiceDown');
        await eventually(() => expect(watched.heard().slice(before)).toEqual(pages), withinMinute);
      } finally {
        continueAll();
      }
    },
    testWithinMs,
  );

  it(
    'without notification, and without Postgres, in which it stores alerts: Alertmanager itself sends a page for each',
    async () => {
      const pageAboutPostgres = [`${runbooks}/postgres.md#postgres-is-down-or-rejecting-writes`];
      expect(watched.chat.texts.join('\n')).not.toMatch(/postgres-down|no instance of notification/);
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
      await eventually(async () => expect(await prometheus.query('ALERTS{cause!=""}')).toEqual([]), promised);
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
          watched.untilHeard(['FIRING page: BuyersFailing', 'failing for buyers: pay; cause: provider-down (sandbox)']),
        ]);
      } finally {
        continueAll();
      }
    },
    testWithinMs,
  );
}
