import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { randomBytes } from 'node:crypto';
import type { SaleDocument } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { callOf, eventually, FakeRobot, startService, type RunningService } from '@floodgate/platform/testing';
import type { DynamicModule } from '@nestjs/common';
import { AppModule } from '../app.module.js';
import { SaleStore } from '../sale/sale.store.js';
import { figures, openedAtMs, WithOthers } from '../support/fake-figures.js';

const actor = { accountId: 'o-test', roles: ['operator'] };
/** The time between digests. It is longer than any test takes, even on a slow machine. */
const everyMs = 3_600_000;

let service: RunningService;
let robot: FakeRobot;
const start = (beside?: RunningService['place']) =>
  startService(
    (urls): DynamicModule => ({
      module: WithOthers,
      imports: [
        AppModule.with({
          ...urls,
          DIGEST_EVERY_S: everyMs / 1_000,
          SALE_LINK: 'https://shop.example/sales/{saleId}/report',
        }),
      ],
    }),
    (builder) => builder,
    beside,
  );
beforeAll(async () => {
  service = await start();
  // The robot accepts nothing, so the messages stay in the table.
  robot = await FakeRobot.start('wecom');
  robot.broken = { status: 500, body: 'broken' };
  expect(
    await service.client.request(
      'saveChannel',
      callOf({
        actor,
        path: { name: 'team' },
        body: { kind: 'wecom', url: robot.url, hears: ['digests'] },
      }),
    ),
  ).toMatchObject({ ok: true });
});
afterAll(async () => {
  await service.stop();
  await robot.stop();
});
afterEach(() => figures.clear());

const document = (changes: Partial<SaleDocument> = {}): SaleDocument => {
  const saleId = `Sale${randomBytes(5).toString('hex')}`;
  return {
    saleId,
    version: 3,
    state: 'APPROVED',
    title: 'Ten phones',
    merchantId: 'm',
    mode: 'race',
    opensAtMs: openedAtMs,
    closesAtMs: Date.now() + 100 * everyMs,
    paymentWindowMs: 60_000,
    latePayment: 'refund',
    limits: { perAccount: 1, perIp: null },
    challenge: 'none',
    currency: 'GBP',
    ridSecret: 'ab'.repeat(32),
    lanes: 1,
    items: [
      {
        itemId: `${saleId}-1`,
        skuId: 'phone',
        title: 'Phone',
        imageUrl: null,
        kind: 'goods',
        price: 199,
        listPrice: null,
        quota: 10,
        perAccount: null,
      },
    ],
    ...changes,
  };
};
const publish = async (sale: SaleDocument): Promise<string> => {
  await service.publisher.publish('sale.approved', sale);
  await eventually(async () =>
    expect(
      await service
        .get(Database)
        .query('SELECT FROM digest_sale WHERE sale_id = $1 AND title IS NOT NULL', [sale.saleId]),
    ).toHaveLength(1),
  );
  return sale.saleId;
};
const titlesOf = async (saleId: string): Promise<string[]> =>
  (
    await service
      .get(Database)
      .query<{ title: string }>('SELECT title FROM team_message WHERE occasion LIKE $1 ORDER BY id', [
        `digest:${saleId}:%`,
      ])
  ).map(({ title }) => title);
const linesOf = async (occasion: string): Promise<string[]> =>
  (
    await service
      .get(Database)
      .query<{ lines: string[] }>('SELECT lines FROM team_message WHERE occasion = $1', [occasion])
  )[0]!.lines;
const tick = () => service.runJob('digests');
const tickUntil = (saleId: string, titles: string[]) =>
  eventually(async () => {
    await tick();
    expect(await titlesOf(saleId)).toEqual(titles);
  });
const letPass = (saleId: string, ms: number) =>
  service
    .get(Database)
    .query(
      "UPDATE digest_sale SET opens_at = opens_at - $2::int * interval '1 millisecond', closes_at = closes_at - $2::int * interval '1 millisecond' WHERE sale_id = $1",
      [saleId, ms],
    );

describe('a raffle', () => {
  it('gets no figures while it takes entries', async () => {
    const sale = document({ mode: 'lottery', entriesCloseAtMs: Date.now() + 50 * everyMs });
    figures.set(sale.saleId, { reserved: 0, remaining: 10 });
    await letPass(await publish(sale), everyMs);
    await eventually(async () => {
      await tick();
      expect(await titlesOf(sale.saleId)).toContain('OPEN: Ten phones');
    });
    await tick();
    expect(await titlesOf(sale.saleId)).toHaveLength(1);
    const change = { saleId: sale.saleId, version: 4, state: 'ARMED', entriesCloseAtMs: openedAtMs } as const;
    await service.publisher.publish('sale.changed', change);
    await tickUntil(sale.saleId, ['OPEN: Ten phones', 'on sale: Ten phones']);
  });
});

describe('a sale', () => {
  it('gets one digest at the opening, one at every interval, one when it is sold out, and one at the end', async () => {
    const sale = document();
    figures.set(sale.saleId, { reserved: 8, remaining: 2 });
    await publish(sale);
    await tickUntil(sale.saleId, ['OPEN: Ten phones']);
    await letPass(sale.saleId, everyMs);
    await tickUntil(sale.saleId, ['OPEN: Ten phones', 'on sale: Ten phones']);
    figures.set(sale.saleId, { reserved: 10, remaining: 0 });
    await eventually(async () => {
      await tick();
      expect(await titlesOf(sale.saleId)).toHaveLength(3);
    });
    await service.publisher.publish('sale.changed', { saleId: sale.saleId, version: 9, state: 'ENDED' });
    await eventually(async () => {
      await tick();
      expect((await titlesOf(sale.saleId)).at(-1)).toBe('ENDED: Ten phones');
    });
    await letPass(sale.saleId, 10 * everyMs);
    await tick();
    expect(await titlesOf(sale.saleId)).toEqual([
      'OPEN: Ten phones',
      'on sale: Ten phones',
      'SOLD OUT: Ten phones',
      'ENDED: Ten phones',
    ]);
    const [soldOut] = await service
      .get(Database)
      .query<{ lines: string[]; link: string }>('SELECT lines, link FROM team_message WHERE occasion = $1', [
        `digest:${sale.saleId}:sold-out`,
      ]);
    expect(soldOut).toEqual({
      lines: [
        expect.stringContaining('33 people are waiting'),
        'Phone: 44 entered, 33 waiting, 3 awaiting payment, 5 paid, 1 expired, 0 left',
        'reserved 10, ordered 9, paid 5, awaiting payment 3, released 1 (payment-timeout 1)',
        '9.95 GBP paid; 0 of 10 units remain',
        expect.stringMatching(/^sold out [\d.]+ s after the opening$/),
        'from reservation to order 42 ms (p99)',
      ],
      link: `https://shop.example/sales/${sale.saleId}/report`,
    });
  });

  it('is not sold out while it awaits the leftovers of an earlier session', async () => {
    const sale = document();
    figures.set(sale.saleId, { reserved: 0, remaining: 0, leftoversAtMs: 1 });
    await publish(sale);
    await tickUntil(sale.saleId, ['OPEN: Ten phones']);
    await tick();
    expect(await titlesOf(sale.saleId)).toEqual(['OPEN: Ten phones']);
  });

  it('is not sold out while it releases more units later', async () => {
    const sale = document();
    const { saleId } = sale;
    const waves = [0, everyMs].map((afterMs) => ({ afterMs, units: 5 }));
    figures.set(saleId, { reserved: 5, remaining: 0 });
    await publish({ ...sale, items: [{ ...sale.items[0]!, waves }] });
    const titles = ['OPEN: Ten phones'];
    await tickUntil(saleId, titles);
    await tick();
    expect(await titlesOf(saleId)).toEqual(titles);
    const wave = { itemId: `${saleId}-1`, stockVersion: 1, quota: 10, quotaBefore: 10, wavesAddedAtMs: [1] };
    await service.publisher.publish('stock.changed', {
      saleId,
      changeId: 'w',
      items: [wave],
      accountId: 'platform',
      reason: 'wave 2',
      atMs: 1,
    });
    await tickUntil(saleId, [...titles, 'STOCK CHANGED: Ten phones', 'SOLD OUT: Ten phones']);
  });

  it('gets a digest when its stock changed, with the units of now, and another one when it sells out again', async () => {
    const sale = document();
    const { saleId } = sale;
    figures.set(saleId, { reserved: 10, remaining: 0 });
    await publish(sale);
    const changes = [
      { quota: 30, stockVersion: 2 },
      { quota: 20, stockVersion: 1 },
    ];
    const change = { saleId, accountId: 'o', reason: 'a pallet', atMs: 1 };
    await tickUntil(saleId, ['OPEN: Ten phones', 'SOLD OUT: Ten phones']);
    figures.set(saleId, { reserved: 10, remaining: 20, wasSoldOut: true });
    // The older change comes last. Through RabbitMQ, the two would be handled concurrently.
    for (const { quota, stockVersion } of changes) {
      await service.get(SaleStore).noteStock({
        ...change,
        changeId: `c${stockVersion}`,
        items: [{ itemId: `${saleId}-1`, quotaBefore: 10, quota, stockVersion }],
      });
      await service.get(SaleStore).note(sale);
    }
    await eventually(async () => {
      await tick();
      expect((await titlesOf(saleId)).slice(2)).toEqual(['STOCK CHANGED: Ten phones']);
    });
    expect(await linesOf(`digest:${saleId}:stock-2`)).toEqual(
      expect.arrayContaining([
        expect.stringContaining('20 of 30 units remain'),
        expect.stringMatching(/^first sold out/),
      ]),
    );
    figures.set(saleId, { reserved: 30, remaining: 0 });
    await eventually(async () => {
      await tick();
      expect((await titlesOf(saleId)).slice(3)).toEqual(['SOLD OUT: Ten phones']);
    });
  });

  it('gets its digests although many others are open for longer', async () => {
    await service.get(Database).query(
      `INSERT INTO digest_sale (sale_id, version, state, title, opens_at, closes_at, units, items)
         SELECT 'Long' || n, 1, 'APPROVED', 'Long', now() - interval '1 day', now() + interval '1 day', 1, 1
         FROM generate_series(1, 60) AS n`,
    );
    try {
      const saleId = await publish(document());
      await tick();
      expect(await titlesOf(saleId)).toEqual(['OPEN: Ten phones']);
    } finally {
      await service.get(Database).query("DELETE FROM digest_sale WHERE title = 'Long'");
    }
  });

  it('gets each digest once, even if two instances run', async () => {
    const other = await start(service.place);
    try {
      const sale = document();
      figures.set(sale.saleId, { reserved: 8, remaining: 0 });
      await publish(sale);
      await letPass(sale.saleId, 2 * everyMs);
      await eventually(async () => {
        await Promise.all([tick(), other.runJob('digests')]);
        expect((await titlesOf(sale.saleId)).toSorted()).toEqual([
          'OPEN: Ten phones',
          'SOLD OUT: Ten phones',
          'on sale: Ten phones',
        ]);
      });
    } finally {
      await other.stop();
    }
  });

  it('gets its last digest only when the figures are available', async () => {
    const sale = document({ closesAtMs: Date.now() - 1_000 });
    figures.set(sale.saleId, { reserved: 8, remaining: 2, isAway: true });
    await publish(sale);
    await tick();
    await tick();
    expect(await titlesOf(sale.saleId)).toEqual([]);
    figures.set(sale.saleId, { reserved: 8, remaining: 2 });
    await tickUntil(sale.saleId, ['ENDED: Ten phones']);
  });

  it('gets no digest if it ends before it opens, or has not opened yet', async () => {
    const withdrawn = document({ opensAtMs: Date.now() + 600_000 });
    const upcoming = document({ opensAtMs: Date.now() + 600_000 });
    // The message that the sale was withdrawn arrives before the message that contains the sale.
    await service.publisher.publish('sale.changed', { saleId: withdrawn.saleId, version: 9, state: 'WITHDRAWN' });
    await eventually(async () =>
      expect(
        await service
          .get(Database)
          .query("SELECT FROM digest_sale WHERE sale_id = $1 AND state = 'WITHDRAWN'", [withdrawn.saleId]),
      ).toHaveLength(1),
    );
    await publish(withdrawn);
    await publish(upcoming);
    await eventually(async () => {
      await tick();
      expect(
        await service.get(Database).query('SELECT FROM digest_sale WHERE sale_id = $1 AND done', [withdrawn.saleId]),
      ).toHaveLength(1);
    });
    expect([await titlesOf(withdrawn.saleId), await titlesOf(upcoming.saleId)]).toEqual([[], []]);
  });

  it('gets no digest in a channel that is created after the end of the sale', async () => {
    const sale = document({ closesAtMs: Date.now() - 1_000 });
    figures.set(sale.saleId, { reserved: 8, remaining: 2 });
    await service.get(Database).query("UPDATE channel SET hears = '{alerts}'");
    try {
      await publish(sale);
      await eventually(async () => {
        await tick();
        expect(
          await service.get(Database).query('SELECT FROM digest_sale WHERE sale_id = $1 AND done', [sale.saleId]),
        ).toHaveLength(1);
      });
    } finally {
      await service.get(Database).query("UPDATE channel SET hears = '{digests}'");
    }
    await tick();
    expect(await titlesOf(sale.saleId)).toEqual([]);
  });
});
