import { isDeepStrictEqual } from 'node:util';
import type { Client } from 'pg';

import type { Api } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { read, type Read, type ReadResponse } from '../reads.js';
import type { Recording } from '../released-data.js';

const staff = (role: string, ...paths: string[]): Read[] =>
  paths.map((path) => ({ path: `/v1/admin${path}`, accountId: 'reader', role }));

/**
 * All GET requests for the platform's data. For the sales with orders under way, only the parked order is read, because the others
 * change. Reading a free win would mark its code as seen.
 */
export async function questions(
  sql: Client,
  { underWay, names }: Pick<Recording, 'underWay' | 'names'>,
): Promise<Read[]> {
  const { parked } = underWay;
  const moving = [
    underWay.saleId,
    ...['queue-allocating', 'parked-win', 'free-wins'].flatMap((name) => names.sales[name] ?? []),
  ];
  const column = async (query: string): Promise<string[]> => {
    const { rows } = await sql.query<{ value: string }>({
      text: query,
      values: query.includes('$1') ? [moving] : [],
    });
    return rows.map(({ value }) => value);
  };
  const sales = await column('SELECT id AS value FROM promotion.sale WHERE id <> ALL ($1) ORDER BY position');
  const sold = new Set(await column('SELECT sale_id AS value FROM orders.sale'));
  const { rows: orders } = await sql.query<{ id: string; accountId: string }>(
    `SELECT rid AS id, account_id AS "accountId" FROM orders.orders WHERE sale_id <> ALL ($1) ORDER BY reserved_at`,
    [moving],
  );
  return [
    { path: `/v1/reservations/${parked.orderId}`, accountId: parked.accountId, role: 'buyer' },
    ...sales.flatMap((id) => staff('auditor', `/sales/${id}`)),
    ...sales
      .filter((id) => sold.has(id))
      .flatMap((id) =>
        staff('auditor', ...['audit', 'report', 'orders', 'overview'].map((part) => `/sales/${id}/${part}`)),
      ),
    ...(await column(`SELECT id AS value FROM promotion.sale WHERE state = 'WITHDRAWN'`)).flatMap((id) =>
      staff('operator', `/sales/${id}/withdrawal`),
    ),
    ...(await column(`SELECT sale_id || '/items/' || item_id AS value FROM orders.code_pool`)).map((item) => ({
      path: `/v1/admin/sales/${item}/code-pool`,
      accountId: 'm-test',
      role: 'merchant',
    })),
    ...(
      await column(
        'SELECT sku_id AS value FROM orders.sale_item EXCEPT SELECT sku_id FROM orders.sale_item WHERE sale_id = ANY ($1) ORDER BY 1',
      )
    ).flatMap((sku) => staff('operator', `/inventory/${encodeURIComponent(sku)}`)),
    ...(await column('SELECT account_id AS value FROM promotion.block_list')).flatMap((id) =>
      staff('operator', `/block-list/${id}`),
    ),
    ...(await column('SELECT name AS value FROM promotion.switch')).flatMap((name) =>
      staff('operator', `/switches/${name}`),
    ),
    ...(await column('SELECT id AS value FROM orders.dead_letter')).flatMap((id) =>
      staff('operator', `/dead-letters/${id}`),
    ),
    ...(await column('SELECT id AS value FROM orders.settlement')).flatMap((id) =>
      staff('auditor', `/settlements/sandbox/${id}`),
    ),
    ...staff('operator', '/channels', '/dead-letters?limit=100', '/sagas?limit=100'),
    ...staff('auditor', '/audit-log?limit=100'),
    ...(await namedQuestions(column, names)),
    ...(await queueQuestions(column)),
    ...orders.flatMap(({ id, accountId }) =>
      [`/v1/reservations/${id}`, `/v1/reservations/${id}/explain`, `/v1/orders/${id}`].map((path) => ({
        path,
        accountId,
        role: 'buyer',
      })),
    ),
    ...[...new Set(orders.map(({ accountId }) => accountId))].flatMap((accountId) =>
      ['/v1/me/orders', '/v1/me/reservations'].map((path) => ({ path, accountId, role: 'buyer' })),
    ),
  ];
}

/** What merchants and buyers read about the named sales and orders, and about the merchants' own systems. */
async function namedQuestions(
  column: (query: string) => Promise<string[]>,
  { sales, orders }: Recording['names'],
): Promise<Read[]> {
  const as = (accountId: string, role: string, ...paths: string[]): Read[] =>
    paths.map((path) => ({ path: `/v1${path}`, accountId, role }));
  const merchant = (...paths: string[]): Read[] => as('m-test', 'merchant', ...paths.map((path) => `/admin${path}`));
  const withRecipient = new Set(await column('SELECT rid AS value FROM fulfilment.recipient'));
  const sold = new Set(await column('SELECT sale_id AS value FROM fulfilment.sold_sale WHERE sale_id <> ALL ($1)'));
  const paid = new Set(await column('SELECT rid AS value FROM orders.orders WHERE paid_at IS NOT NULL'));
  return [
    ...Object.values(sales)
      .filter((id) => sold.has(id))
      .flatMap((id) => merchant(`/sales/${id}/sold-items`, `/orders?saleId=${id}&limit=100`)),
    ...Object.values(orders).flatMap(({ orderId, accountId }) => [
      ...merchant(`/orders/${orderId}`),
      ...(paid.has(orderId) ? as(accountId, 'buyer', `/orders/${orderId}/receipt`) : []),
      ...(withRecipient.has(orderId) ? as(accountId, 'buyer', `/orders/${orderId}/recipient`) : []),
    ]),
    ...(await column('SELECT id AS value FROM promotion.activity')).flatMap((id) => merchant(`/activities/${id}`)),
    ...(await column('SELECT run_id AS value FROM orders.letter_run')).flatMap((id) =>
      staff('operator', `/dead-letter-runs/${id}`),
    ),
    ...(
      await column(`SELECT export_id AS value FROM fulfilment.order_export WHERE state = 'DONE' AND format = 'csv'`)
    ).flatMap((id) => merchant(`/order-exports/${id}/file`)),
    ...(await column('SELECT DISTINCT sale_id AS value FROM orders.exclusion ORDER BY 1')).flatMap((id) =>
      merchant(`/exclusions?saleId=${id}`),
    ),
    ...(await column('SELECT order_number AS value FROM orders.shop_order WHERE rid IS NOT NULL ORDER BY 1')).flatMap(
      (number) => merchant(`/shop-orders/${number}`),
    ),
    ...merchant('/shop', '/partners', '/order-exports', '/exclusions', '/household-reviews'),
    ...(
      await column(
        'SELECT DISTINCT household_group AS value FROM fulfilment.recipient WHERE household_group IS NOT NULL ORDER BY 1',
      )
    ).flatMap((id) => merchant(`/household-reviews/${id}`)),
    ...['wins', 'losses'].flatMap((feed) => as('m-shop', 'merchant', `/admin/events?feed=${feed}&after=0&limit=100`)),
    ...as('m-shop', 'merchant', '/admin/events?after=0&limit=100', '/admin/webhooks'),
    ...(await column('SELECT name AS value FROM fulfilment.webhook ORDER BY 1')).flatMap((name) =>
      as('m-shop', 'merchant', `/admin/webhooks/${name}/failures`),
    ),
  ];
}

/**
 * The demand in each queue, and what buyers read about their entries. The gateway forgets a sale three days after its end, so an
 * entry is read by its sale only if that sale lasts until 2098.
 */
async function queueQuestions(column: (query: string) => Promise<string[]>): Promise<Read[]> {
  const queues = await column('SELECT sale_id AS value FROM orders.queue WHERE sale_id <> ALL ($1) ORDER BY 1');
  const entries = await column(
    `SELECT sale_id || ' ' || account_id AS value FROM orders.queue_entry WHERE sale_id <> ALL ($1) ORDER BY entry_id`,
  );
  const lasting = await column(
    `SELECT id AS value FROM promotion.sale
     WHERE greatest(closes_at, to_timestamp((more_terms ->> 'waitlistEndsAtMs')::bigint / 1000)) >= '2098-01-01Z'`,
  );
  return [
    ...queues.flatMap((id) => staff('operator', `/sales/${id}/demand`)),
    ...entries.flatMap((entry) => {
      const [saleId = '', accountId = ''] = entry.split(' ');
      const routes = lasting.includes(saleId) ? ['queue-entry', 'explain'] : ['explain'];
      const paths = routes.map((route) => `/v1/sales/${saleId}/${route}`);
      return [...paths, '/v1/me/queue-entries'].map((path) => ({ path, accountId, role: 'buyer' }));
    }),
  ];
}

/** Repeats all requests until two rounds have equal answers. Throws if a role is wrong or a service is unavailable. */
export async function untilSettled(api: Api, requested: readonly Read[]): Promise<ReadResponse[]> {
  const readAll = async (): Promise<ReadResponse[]> => {
    const responses: ReadResponse[] = [];
    for (const one of requested) responses.push({ ...one, ...(await read(api, one)) });
    return responses;
  };
  let before: ReadResponse[] = [];
  return eventually(
    async () => {
      const now = await readAll();
      const moved = now.filter((response, at) => !isDeepStrictEqual(response, before[at]));
      before = now;
      const open = [...moved, ...now.filter(({ status }) => status === 403 || status >= 500)];
      if (open.length > 0) throw new Error(`still moving: ${JSON.stringify(open.slice(0, 3))}`);
      return now;
    },
    { timeoutMs: 120_000 },
  );
}
