import { beforeEach, describe, expect, it } from '@jest/globals';
import type { OrderCounts, OrderEvent } from '@floodgate/contracts';
import { RequestError, type RequestClient } from '@floodgate/platform';
import { Services } from '../services.js';
import { FakeClient } from '../testing/fake.client.js';
import { OrderTotals } from './order-totals.js';

const counted: OrderCounts = { reserved: 10, ordered: 9, open: 4, paid: 3, released: 3, amount: 300 };
let client: FakeClient;
let totals: OrderTotals;
let nowMs: number;

beforeEach(() => {
  nowMs = 0;
  client = new FakeClient().on('count-orders', () => ({ ok: true, value: { ...counted, asOfMs: 1_000 } }));
  totals = new OrderTotals(new Services(client as unknown as RequestClient));
  totals.now = () => nowMs;
});

const event = (changes: Partial<OrderEvent>): OrderEvent =>
  ({ state: 'ORDERED', amount: 100, payByMs: 9_000, updatedAtMs: 2_000, ...changes }) as OrderEvent;
const hear = (changes: Partial<OrderEvent>): void => totals.hear({ saleId: 'S', orders: [event(changes)] });

async function countsAfter(ms: number) {
  nowMs += ms;
  await totals.ready('S');
  return client.count('count-orders');
}

function countsTake(ms: number) {
  client.on('count-orders', () => {
    nowMs += ms;
    return { ok: true, value: { ...counted, asOfMs: 1_000 } };
  });
}

function countsTimeOut() {
  client.on('count-orders', () => {
    nowMs += 10_000;
    throw new RequestError('TIMEOUT', 'count-orders');
  });
}

describe('the orders of a watched sale', () => {
  it('are unknown until Postgres has counted them', async () => {
    expect(totals.of('S')).toBeNull();
    await totals.ready('S');
    expect(totals.of('S')).toEqual(counted);
  });

  it.each<[string, Partial<OrderEvent>, Partial<OrderCounts>]>([
    ['a new order', { state: 'ORDERED' }, { reserved: 11, ordered: 10, open: 5 }],
    ['a payment', { state: 'PAID', paidAtMs: 1_999 }, { open: 3, paid: 4, amount: 400 }],
    ['a fulfilled order, which was counted as paid', { state: 'FULFILLED', paidAtMs: 1_999 }, {}],
    ['an unpaid order that is released', { state: 'RELEASED' }, { open: 3, released: 4 }],
    ['a paid order that is refunded', { state: 'RELEASED', paidAtMs: 1_999 }, { paid: 2, released: 4, amount: 200 }],
    ['a reservation that was refused', { state: 'RELEASED', payByMs: null }, { reserved: 11, released: 4 }],
    ['a change that was counted already', { state: 'PAID', updatedAtMs: 1_000 }, {}],
  ])('change with %s', async (_, changes, result) => {
    await totals.ready('S');
    hear(changes);
    expect(totals.of('S')).toEqual({ ...counted, ...result });
  });

  it('include what came while they were counted', async () => {
    const ready = totals.ready('S');
    hear({ state: 'PAID' });
    await ready;
    expect(totals.of('S')).toMatchObject({ paid: 4 });
  });

  it('are counted again when it is quiet, and not while nothing changes', async () => {
    expect([await countsAfter(0), await countsAfter(3_600_000)]).toEqual([1, 1]);
    hear({});
    expect([await countsAfter(900), await countsAfter(200), await countsAfter(5_000)]).toEqual([1, 2, 2]);
    for (let second = 0; second < 70; second++) {
      hear({});
      await countsAfter(900);
    }
    expect(client.count('count-orders')).toBe(3);
  });

  it.each([
    [200, 20_000],
    [9_000, 60_000],
  ])('are counted again, after a count of %d ms, when %d ms have passed', async (tookMs, pauseMs) => {
    countsTake(tookMs);
    await totals.ready('S');
    hear({});
    expect([await countsAfter(pauseMs - 1), await countsAfter(1)]).toEqual([1, 2]);
  });

  it('are known ten seconds after the first count has timed out', async () => {
    countsTimeOut();
    await totals.ready('S');
    countsTake(0);
    expect([await countsAfter(9_999), await countsAfter(1)]).toEqual([1, 2]);
    expect(totals.of('S')).toEqual(counted);
  });

  it('are corrected after a later count has timed out, although no order changes any more', async () => {
    await totals.ready('S');
    hear({});
    countsTimeOut();
    await countsAfter(1_000);
    countsTake(0);
    await countsAfter(10_000);
    expect(totals.of('S')).toEqual(counted);
  });

  it('are forgotten a minute after the last look', async () => {
    await totals.ready('S');
    nowMs = 60_001;
    totals.forgetUnread();
    expect(totals.of('S')).toBeNull();
  });
});
