import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { Database, deleteOldRows, migrate, retention, type RetentionRule } from '@floodgate/platform';
import { createDatabase } from '@floodgate/platform/testing';
import { postgres as fulfilment } from '../../../apps/fulfilment/src/app.module.js';
import { postgres as notification } from '../../../apps/notification/src/app.module.js';
import { postgres as order } from '../../../apps/order/src/app.module.js';
import { postgres as promotion } from '../../../apps/promotion/src/app.module.js';

jest.setTimeout(120_000);

const schemas = { orders: order, promotion, fulfilment, notification };
const databases = new Map<RetentionRule['schema'], Database>();
let server: Awaited<ReturnType<typeof createDatabase>>;

beforeAll(async () => {
  server = await createDatabase();
  for (const [schema, options] of Object.entries(schemas)) {
    await migrate({ url: server.url, ...options });
    databases.set(schema as RetentionRule['schema'], new Database({ url: server.url, ...options }));
  }
}, 120_000);
afterAll(async () => {
  for (const database of databases.values()) await database.close();
  await server?.drop();
});

const promotedSale = `INSERT INTO sale (id, merchant_id, state, version, title, mode, opens_at, closes_at,
    payment_window_seconds, late_payment, limits, challenge,
  items, item_counts, rid_secret, edited_by, created_at, updated_at)
  VALUES ($1, 'm', 'ENDED', 1, 't', 'race', $2::timestamptz - interval '1 hour', $2, 60, 'refund', '{}', 'none', '[]',
    '{}', '', 'm', $2, $2)`;

const webhook = [
  `INSERT INTO merchant (merchant_id) VALUES ('w') ON CONFLICT DO NOTHING`,
  `INSERT INTO webhook (merchant_no, name, url, key_id, sealed, saved_by, position)
     SELECT merchant_no, 'w', '', 'k', '', '', 0 FROM merchant ON CONFLICT DO NOTHING`,
];
const orderExport = `INSERT INTO order_export (export_id, account_id, format, filters, covers_until, state, orders_expected, updated_at)
  VALUES ($1, 'm', 'csv', '{}', $2, 'DONE', 0, $2)`;

/** For each table, or rule of a table, statements that add a row named `$1` of the time `$2`, and the column with the name. */
const samples: Record<string, readonly [name: string, ...statements: string[]]> = {
  inbox: ['message_id', `INSERT INTO inbox (consumer, message_id, received_at) VALUES ('c', $1, $2)`],
  idempotency_key: [
    'key',
    `INSERT INTO idempotency_key (account_id, route, subject, key, fingerprint, status, body, created_at)
     VALUES ('a', 'cancel-order', 'Sale1.x', $1, 'f', 200, '{}', $2)`,
  ],
  dead_letter: [
    'id',
    `INSERT INTO dead_letter (id, queue, name, message_id, body, reason, first_error, last_error, attempts, state,
       occurred_at, updated_at) VALUES ($1, 'q', 'n', $1, '', 'r', 'e', 'e', 1, 'discarded', $2, $2)`,
  ],
  letter_run: [
    'run_id',
    `INSERT INTO letter_run (run_id, action, queue, cause, account_id, letters, state, updated_at)
     VALUES ($1, 'replay', 'q', 'c', 'o', 1, 'DONE', $2)`,
  ],
  purged_payment: [
    'payment_id',
    `INSERT INTO purged_payment (payment_id, provider, purged_at) VALUES ($1, 'stripe', $2)`,
  ],
  partner_nonce: ['nonce', `INSERT INTO partner_nonce (partner, nonce, used_at) VALUES ('p', $1, $2)`],
  partner_order: [
    'order_id',
    `INSERT INTO partner_order (partner, order_id, state, quantity, rids, created_at) VALUES ('p', $1, 'CANCELLED', 0, '{}', $2)`,
  ],
  shop_order: ['order_number', `INSERT INTO shop_order (order_number, merchant_id, released_at) VALUES ($1, 'm', $2)`],
  abuse: ['account_id', `INSERT INTO abuse (account_id, sale_id, attempts, since) VALUES ($1, 's', 1, $2)`],
  refusal_report: ['report_id', 'INSERT INTO refusal_report (report_id, at) VALUES ($1, $2)'],
  block_list: [
    'account_id',
    `INSERT INTO block_list (account_id, version, blocked, until, actor, blocked_at)
     VALUES ($1, (SELECT coalesce(max(version), 0) + 1 FROM block_list), true, $2, 'o', $2)`,
  ],
  ended_login: [
    'person_hash',
    `INSERT INTO ended_login SELECT $1, 'all', $2, coalesce(max(version), 0) + 1 FROM ended_login`,
  ],
  audience_member: ['sale_id', promotedSale, 'INSERT INTO audience_member (sale_id, hash) VALUES ($1, 1)'],
  audience_guest: ['sale_id', promotedSale, 'INSERT INTO audience_guest (sale_id, hash) VALUES ($1, 1)'],
  audience_code: ['sale_id', promotedSale, `INSERT INTO audience_code (sale_id, code, uses) VALUES ($1, 'c', 1)`],
  'released_at < $1': ['rid', 'INSERT INTO recipient (rid, released_at) VALUES ($1, $2)'],
  order_export: ['export_id', orderExport],
  order_export_piece: [
    'export_id',
    orderExport,
    `INSERT INTO order_export_piece (export_id, number, key_id, sealed) VALUES ($1, 1, 'k1', '')`,
  ],
  event: [
    'subject',
    `INSERT INTO event (merchant_no, number, at, type, subject) SELECT 1, count(*), $2, 'order.paid', $1 FROM event`,
  ],
  webhook_failure: [
    'answer',
    ...webhook,
    `INSERT INTO webhook_failure (merchant_no, name, number, state, next_attempt_at, answer, failed_at)
     SELECT merchant_no, 'w', (SELECT count(*) FROM webhook_failure), 'SKIPPED', $2, $1, $2 FROM merchant`,
  ],
  opt_in_event: [
    'subject',
    `INSERT INTO opt_in_event (feed_no, number, at, type, subject, account_id)
     SELECT 1, count(*), $2, 'entry.lost', $1, 'ann' FROM opt_in_event`,
  ],
  opt_in_failure: [
    'answer',
    ...webhook,
    `INSERT INTO opt_in_cursor (feed_no, name, merchant_no, position) SELECT 1, name, merchant_no, 0 FROM webhook ON CONFLICT DO NOTHING`,
    `INSERT INTO opt_in_failure (feed_no, name, number, state, next_attempt_at, answer, failed_at)
     SELECT 1, 'w', count(*), 'SKIPPED', $2, $1, $2 FROM opt_in_failure`,
  ],
  buyer_message: [
    'rid',
    `INSERT INTO buyer_message (rid, kind, account_id, version, state, claimed_until, created_at)
     VALUES ($1, 'paid', 'a', 1, 'delivered', $2, $2)`,
  ],
  test_mail: ['sender', `INSERT INTO test_mail (sender, address_hash, created_at) VALUES ($1, 'h', $2)`],
  login_code: [
    'mail',
    `INSERT INTO login_code (mail, client, login_hash, code_hash, created_at) VALUES ($1, 'c', '', '', $2)`,
  ],
  team_message: [
    'occasion',
    `INSERT INTO channel (name, kind, url, hears, saved_by) VALUES ('c', 'slack', 'u', '{}', 'o') ON CONFLICT DO NOTHING`,
    `INSERT INTO team_message (channel, occasion, title, lines, state, created_at, settled_at) VALUES ('c', $1, 't', '{}', 'sent', $2, $2)`,
  ],
  reminder: [
    'sale_id',
    `INSERT INTO digest_sale (sale_id, version, state, closes_at) VALUES ($1, 1, 'ENDED', $2)`,
    `INSERT INTO reminder (sale_id, account_id, token) VALUES ($1, 'ann', gen_random_uuid())`,
  ],
  queue_mail: [
    'sale_id',
    `INSERT INTO queue_mail (sale_id, account_id, kind, sale_version, claimed_until) VALUES ($1, 'ann', 'queue-ended', 1, $2)`,
  ],
  waitlist_mail: ['sale_id', `INSERT INTO waitlist_mail (sale_id, account_id, claimed_until) VALUES ($1, 'ann', $2)`],
  raffle_mail: [
    'sale_id',
    `INSERT INTO digest_sale (sale_id, version, state, closes_at) VALUES ($1, 1, 'ENDED', $2)`,
    `INSERT INTO raffle_mail (sale_id, account_id, kind, entries, claimed_until) VALUES ($1, 'ann', 'raffle-over', 1, now())`,
  ],
  digest: [
    'sale_id',
    `INSERT INTO digest_sale (sale_id, version, state, closes_at, done) VALUES ($1, 1, 'ENDED', $2, true)`,
    `INSERT INTO digest (sale_id, occasion) VALUES ($1, 'end')`,
  ],
};

const sharedRules = retention.filter(({ hasOwnJob }) => !hasOwnJob);

describe.each(sharedRules.map((rule) => [`${rule.schema}.${rule.table}`, rule] as const))('%s', (_, rule) => {
  it('loses rows that are too old, and keeps newer ones', async () => {
    const database = databases.get(rule.schema)!;
    const [name, ...statements] = (samples[rule.old] ?? samples[rule.table])!;
    const add = async (row: string, minutesOld: number): Promise<void> => {
      const at = new Date(Date.now() - minutesOld * 60_000);
      for (const statement of statements)
        await database.query(
          statement,
          [row, at].filter((_value, index) => statement.includes(`$${index + 1}`)),
        );
    };
    const old = `${rule.table} ${rule.old}-old`;
    const young = `${rule.table} ${rule.old}-young`;
    await add(old, rule.keepMinutes + 5);
    await add(young, rule.keepMinutes - 5);
    await deleteOldRows(database);
    const rows = await database.query<{ name: string }>(
      `SELECT ${name} AS name FROM ${rule.table} WHERE ${name} = ANY($1)`,
      [[old, young]],
    );
    expect(rows).toEqual([{ name: young }]);
  });
});

it('keeps the responses of idempotency keys until their sale is archived', async () => {
  const database = databases.get('orders')!;
  await database.query(
    `INSERT INTO sale (sale_id, version, state, title, merchant_id, opens_at_ms, closes_at_ms, payment_window_ms,
       late_payment, currency, rid_secret, lanes)
     VALUES ('Live', 1, 'ARMED', 't', 'm', 1, 2, 1, 'refund', 'GBP', '', 1)`,
  );
  await database.query(
    `INSERT INTO idempotency_key (account_id, route, subject, key, fingerprint, status, body, created_at)
     VALUES ('a', 'cancel-order', 'Live.x', 'k', 'f', 200, '{}', '2020-01-01')`,
  );
  const left = async () => {
    await deleteOldRows(database);
    return (await database.query(`SELECT FROM idempotency_key WHERE subject = 'Live.x'`)).length;
  };
  expect(await left()).toBe(1);
  await database.query(`UPDATE sale SET archived_at = clock_timestamp() WHERE sale_id = 'Live'`);
  expect(await left()).toBe(0);
});
