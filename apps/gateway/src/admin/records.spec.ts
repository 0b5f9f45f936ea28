import { describe, expect, it } from '@jest/globals';
import {
  moneyView,
  orderMoneyOf,
  type DifferenceView,
  type ReconciliationView,
  type SettlementView,
  type StuckSagaView,
} from '@floodgate/contracts';
import { callOperation } from '../testing/contract.js';
import { bearer } from '../testing/gateway-fixture.js';
import { actor, client, gateway, page, testStaffOperations } from '../testing/staff-operations.js';

const stuck: StuckSagaView = {
  kind: 'closing',
  orderId: 'Sale000001.x',
  saleId: 'Sale000001',
  paymentId: null,
  orderState: 'CLOSING',
  reason: 'payment-timeout',
  attempts: 3,
  nextAttemptAt: '2026-01-01T00:00:01.000Z',
  lastError: 'away',
  since: '2026-01-01T00:00:00.000Z',
};

const settlement: SettlementView = {
  id: 'set-1',
  provider: 'sandbox',
  day: null,
  state: 'different',
  problem: null,
  startedAt: '2026-01-01T00:00:00.000Z',
  finishedAt: null,
  payments: { there: 1, here: 0 },
  counts: { 'not-here': 1 },
  differences: [{ kind: 'not-here', paymentId: 'p', orderId: 'o', here: 'a', there: 'b' }],
  nextCursor: null,
};

const difference: DifferenceView = {
  kind: 'available',
  lane: 0,
  subject: 'i',
  redis: '1 available',
  postgres: '2 free',
  mend: 'recount',
  advice: 'a',
};

const reconciliation: ReconciliationView = {
  saleId: 'x',
  asOf: '2026-01-01T00:00:00.000Z',
  settling: 0,
  mended: [],
  differences: [difference],
  more: 0,
};

const chain = { entries: 3, head: 'a'.repeat(64) };

describe('a staff operation on records', () => {
  testStaffOperations([
    [
      'auditSale',
      'auditor',
      {},
      {
        verdict: 'clean',
        saleId: 'x',
        asOf: '2026-01-01T00:00:00.000Z',
        settling: 0,
        oversold: 0,
        lost: 0,
        duplicated: 0,
        unexplained: 0,
        redisEqualsPostgres: true,
        items: [],
        payments: { captured: 0, refunded: 0 },
        findings: [],
      },
      200,
    ],
    ['getReconciliation', 'auditor', {}, 'reconcile-sale', { saleId: 'x', fix: null }, reconciliation, 200],
    [
      'reconcileSale',
      'operator',
      { body: { reason: 'drift' } },
      'reconcile-sale',
      { saleId: 'x', fix: { actor: actor('operator'), reason: 'drift' } },
      reconciliation,
      200,
    ],
    [
      'exportSale',
      'auditor',
      { query: '?cursor=one.2' },
      { certificate: { saleId: 'x' }, file: 'ledger.ndjson', text: '{}\n', nextCursor: 'one.3' },
      200,
    ],
    [
      'purgeSale',
      'operator',
      {
        body: {
          saleId: 'x',
          chain: { ...chain, genesis: chain.head },
          files: { 'a.ndjson': { lines: 1, sha256: chain.head } },
        },
      },
      { saleId: 'x', state: 'purging', purgedAt: '2026-01-01T00:00:01.000Z', chain },
      200,
    ],
    ['purgeSale', 'operator', {}, { saleId: 'x', state: 'purged', purgedAt: '2026-01-01T00:00:01.000Z', chain }, 200],
    ['compareSettlement', 'auditor', { query: '?day=2026-11-27' }, settlement, 200],
    [
      'checkPaymentProvider',
      'operator',
      {},
      { provider: 'nothing', result: 'failed', checkedAt: '2026-11-27T00:00:00.000Z', findings: [] },
      200,
    ],
    ['getSettlement', 'auditor', {}, settlement, 200],
    [
      'getSaleReport',
      'merchant',
      {},
      'get-sale-report',
      { actor: actor('merchant'), saleId: 'x' },
      {
        saleId: 'x',
        funnel: {},
        soldOutAt: null,
        amount: { amount: 0, currency: 'GBP' },
        percentiles: {},
        items: [],
        startedAt: null,
        perSecond: [],
      },
      200,
    ],
    [
      'listSaleOrders',
      'merchant',
      {},
      'list-sale-orders',
      { actor: actor('merchant'), saleId: 'x', ...page },
      { items: [], nextCursor: null },
      200,
    ],
    [
      'listSaleOrders',
      'merchant',
      { query: '?state=PAID&accountId=auth0%7C123' },
      'list-sale-orders',
      { actor: actor('merchant'), saleId: 'x', ...page, state: 'PAID', accountId: 'auth0|123' },
      { items: [], nextCursor: null },
      200,
    ],
    [
      'listSaleOrders',
      'merchant',
      { query: '?reference=SHOP%201' },
      'list-sale-orders',
      { actor: actor('merchant'), saleId: 'x', ...page, reference: 'SHOP 1' },
      { items: [], nextCursor: null },
      200,
    ],
    [
      'listSoldOrders',
      'merchant',
      { query: '?state=PAID&delivery=open&itemId=x-1&paidFrom=2026-11-27T10:00:00%2B01:00&search=ann%40x.example' },
      { items: [], nextCursor: null },
      200,
    ],
    ['countSoldItems', 'merchant', {}, { saleId: 'x', items: [{ itemId: 'x-1', sold: 2, open: 1, refunded: 0 }] }, 200],
    ['listSagas', 'operator', { query: '?state=stuck' }, { items: [stuck], nextCursor: null }, 200],
    ['listAuditLog', 'auditor', { query: '?accountId=me&subject=Sale000001' }, { items: [], nextCursor: null }, 200],
    ['listAuditLog', 'auditor', { query: '?limit=5&cursor=7' }, { items: [], nextCursor: null }, 200],
  ]);

  const orderId = `Sale000001.${'x'.repeat(22)}`;
  const order = {
    id: orderId,
    reservationId: orderId,
    saleId: 'Sale000001',
    items: [],
    amount: { amount: 100, currency: 'EUR' },
    state: 'PAID',
    reason: null,
    payBy: null,
    createdAt: '2026-01-01T00:00:00.000Z',
    updatedAt: '2026-01-01T00:00:00.000Z',
    reference: 'SHOP 1',
    accountId: 'ann',
    sale: { id: 'Sale000001', title: 'Mugs', merchantId: 'me' },
    number: 7,
    version: 2,
    reservedAt: '2026-01-01T00:00:00.000Z',
    paidAt: '2026-01-01T00:00:01.000Z',
    refunding: false,
    payments: [],
    money: moneyView(orderMoneyOf({ price: 0, charges: [], payment: null }), 'EUR'),
    refunds: [],
  };
  it.each([
    ['the order', orderId, { orders: [order], purged: [] }, 200, order],
    ['nothing', orderId, { orders: [], purged: [] }, 404, { detail: 'There is no such order.' }],
    [
      'that its sale was purged',
      orderId,
      { orders: [], purged: [orderId] },
      404,
      { detail: 'The records of this sale were deleted.' },
    ],
    ['no order number', 'SHOP-1', null, 404, { code: 'NOT_FOUND' }],
  ])('getStaffOrder finds %s by the number %s', async (_what, id, response, status, body) => {
    client.asked.length = 0;
    client.on('describe-orders', () => response as never);
    const got = await callOperation(gateway().app, 'getStaffOrder', {
      path: { id },
      headers: bearer('me', 'merchant'),
    });
    expect([got.status, got.json]).toEqual([status, expect.objectContaining(body)]);
    expect(client.bodies('describe-orders')).toEqual(response ? [{ actor: actor('merchant'), rids: [orderId] }] : []);
  });

  it.each([
    ['merchant', true],
    ['operator', true],
    ['support', true],
    ['approver', false],
    ['auditor', false],
  ])('getStaffOrder shows the role %s who gets the order: %s', async (role, isShown) => {
    const recipient = { name: 'Ann' };
    const lines = [{ itemId: 'x-1', kind: 'goods', ordered: 1, out: 0, dropped: 0, owed: 1 }];
    client.on('describe-orders', () => ({ orders: [{ ...order, lines }], purged: [] }) as never);
    client.on('get-recipient', () => ({ recipient, isHeld: true }) as never);
    const { json } = await callOperation(gateway().app, 'getStaffOrder', {
      path: { id: orderId },
      headers: bearer('me', role),
    });
    expect(json.recipient).toEqual(isShown ? recipient : undefined);
    expect(json.hold).toBe('household');
  });

  it("listSaleOrders shows holds, or says that it doesn't know them", async () => {
    const lines = [{ itemId: 'x-1', kind: 'goods', ordered: 1, out: 0, dropped: 0, owed: 1 }];
    const { id, reservationId, saleId, items, amount, reason, payBy, createdAt, updatedAt } = order;
    const paid = {
      id,
      reservationId,
      saleId,
      items,
      amount,
      reason,
      payBy,
      createdAt,
      updatedAt,
      state: 'PAID',
      lines,
    };
    client.on('list-sale-orders', () => ({ ok: true, value: { items: [paid], nextCursor: null } }) as never);
    const list = async () =>
      (
        await callOperation(gateway().app, 'listSaleOrders', {
          path: { id: saleId },
          headers: bearer('me', 'merchant'),
        })
      ).json;
    expect(await list()).toMatchObject({ holdsUnknown: true });
    client.on('find-holds', () => ({ holds: {}, inReview: [id] }));
    expect(await list()).toEqual({ items: [{ ...paid, hold: 'household' }], nextCursor: null });
    client.on('find-holds', () => ({ holds: { [id]: 'dispute' as const }, inReview: [id] }));
    expect((await list()).items).toMatchObject([{ hold: 'dispute' }]);
  });
});
