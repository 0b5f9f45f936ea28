import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Database, migrate, type DeliveryOf } from '@floodgate/platform';
import { createDatabase } from '@floodgate/platform/testing';
import { postgres as fulfilment } from '../../../apps/fulfilment/src/app.module.js';
import { SaleUpdateStore } from '../../../apps/fulfilment/src/events/sale-update.store.js';
import type { RecipientCipher } from '../../../apps/fulfilment/src/recipient/recipient-cipher.js';
import { Households } from '../../../apps/fulfilment/src/recipient/household/households.js';
import { RecipientService } from '../../../apps/fulfilment/src/recipient/recipient.service.js';
import { RecipientStore } from '../../../apps/fulfilment/src/recipient/recipient.store.js';
import { SoldSaleStore } from '../../../apps/fulfilment/src/sold-orders/sold-sale.store.js';
import { postgres as notification } from '../../../apps/notification/src/app.module.js';
import { ForgetSaleConsumer } from '../../../apps/notification/src/sale/forget-sale.consumer.js';
import { SalePurgeStore } from '../../../apps/notification/src/sale/sale-purge.store.js';
import { postgres as promotion } from '../../../apps/promotion/src/app.module.js';
import { ArchiveConsumer } from '../../../apps/promotion/src/sale/archive.consumer.js';
import { ArchiveStore } from '../../../apps/promotion/src/sale/archive.store.js';

const purged = {
  name: 'sale.purged',
  body: { saleId: 'Gone', atMs: Date.UTC(2030, 0, 1) },
} as DeliveryOf<'promotion.forget-sale'>;

/** For each service: the function that deletes the records of a sale, and for each table with a sale id a statement that adds a row. */
const services = {
  promotion: {
    options: promotion,
    forget: (database: Database) => new ArchiveConsumer(new ArchiveStore(database)).forget([purged]),
    rows: {
      abuse: `INSERT INTO abuse (account_id, sale_id, attempts, since) VALUES ('a', $1, 1, now())`,
      audience_code: `INSERT INTO audience_code (sale_id, code, uses) VALUES ($1, 'c', 1)`,
      audience_guest: 'INSERT INTO audience_guest (sale_id, hash) VALUES ($1, 1)',
      audience_member: 'INSERT INTO audience_member (sale_id, hash) SELECT $1, generate_series(1, 5000)',
    } as Record<string, string>,
  },
  fulfilment: {
    options: fulfilment,
    forget: async (database: Database) => {
      const cipher = {} as RecipientCipher;
      await new RecipientService(database, new RecipientStore(database, cipher), new Households(cipher)).follow([
        purged,
      ]);
      await new SaleUpdateStore(database).follow([purged]);
      await new SoldSaleStore(database).remove(purged.body.saleId);
    },
    rows: {
      sale_news: `INSERT INTO sale_news (sale_id, version, state) VALUES ($1, 1, 'ENDED')`,
      sale_recipient: `INSERT INTO sale_recipient (sale_id, version, asked) VALUES ($1, 1, 'address')`,
      sold_order: `WITH m AS (INSERT INTO merchant (merchant_id) VALUES ('of ' || $1) RETURNING merchant_no),
          s AS (INSERT INTO sold_sale (sale_id, merchant_no) SELECT $1, merchant_no FROM m)
        INSERT INTO sold_order (rid, sale_id, merchant_no, version, paid_at, state, items)
        SELECT $1 || '.x', $1, merchant_no, 2, now(), 'PAID', '[]' FROM m`,
      sold_sale:
        'INSERT INTO sold_sale (sale_id, merchant_no) SELECT $1, merchant_no FROM merchant LIMIT 1 ON CONFLICT DO NOTHING',
    } as Record<string, string>,
  },
  notification: {
    options: notification,
    forget: (database: Database) => new ForgetSaleConsumer(new SalePurgeStore(database)).forget([purged]),
    rows: {
      digest: `INSERT INTO digest (sale_id, occasion) VALUES ($1, 'end')`,
      digest_sale: `INSERT INTO digest_sale (sale_id, version, state) VALUES ($1, 1, 'ENDED')`,
      queue_mail: `INSERT INTO queue_mail (sale_id, account_id, kind, sale_version, claimed_until) VALUES ($1, 'ann', 'queue-ended', 1, now())`,
      raffle_mail: `INSERT INTO raffle_mail (sale_id, account_id, kind, entries, claimed_until)
        VALUES ($1, 'ann', 'raffle-over', 1, now())`,
      reminder: `INSERT INTO reminder (sale_id, account_id, token) VALUES ($1, 'ann', gen_random_uuid())`,
      sale_merchant: `INSERT INTO sale_merchant (sale_id, merchant_id) VALUES ($1, 'm')`,
      waitlist_mail: `INSERT INTO waitlist_mail (sale_id, account_id, claimed_until) VALUES ($1, 'ann', now())`,
    } as Record<string, string>,
  },
};

let server: Awaited<ReturnType<typeof createDatabase>>;
beforeAll(async () => {
  server = await createDatabase();
}, 60_000);
afterAll(() => server?.drop());

// The order service has its own test: apps/order/src/records/purge.
describe.each(Object.entries(services))('a purged sale in %s', (_, { options, forget, rows }) => {
  let database: Database;
  beforeAll(async () => {
    await migrate({ url: server.url, ...options });
    database = new Database({ url: server.url, ...options });
  }, 60_000);
  afterAll(() => database?.close());

  it('has no rows left in any table, and other sales keep their rows', async () => {
    const tables = await database.query<{ name: string }>(
      `SELECT table_name AS name FROM information_schema.columns WHERE table_schema = current_schema()
         AND column_name = 'sale_id' ORDER BY 1`,
    );
    // The words of a title leave the search two days after the sale's end, long before a purge. A purged sale keeps its products.
    const searchIndexes = ['sale_product', 'sale_words'];
    expect(tables.map(({ name }) => name).filter((name) => !searchIndexes.includes(name))).toEqual(Object.keys(rows));
    for (const saleId of ['Gone', 'Kept'])
      for (const statement of Object.values(rows)) await database.query(statement, [saleId]);
    await forget(database);
    for (const table of Object.keys(rows))
      expect(await database.query(`SELECT DISTINCT sale_id FROM ${table}`)).toEqual([{ sale_id: 'Kept' }]);
  });
});

it('a purge deletes what staff wrote about the orders into the audit log', async () => {
  const database = new Database({ url: server.url, ...promotion });
  try {
    await migrate({ url: server.url, ...promotion });
    await database.query(
      `INSERT INTO audit_text SELECT s, s, '', '' FROM unnest('{Gone,Gone.1,Gone2.1}'::text[]) AS s`,
    );
    await services.promotion.forget(database);
    const left = await database.query('SELECT subject FROM audit_text ORDER BY 1');
    expect(left).toEqual([{ subject: 'Gone' }, { subject: 'Gone2.1' }]);
  } finally {
    await database.close();
  }
});
