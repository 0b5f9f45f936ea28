import { randomUUID } from 'node:crypto';
import type { ReleaseReason, SaleDocument } from '@floodgate/contracts';
import type { PaymentProvider, ProviderWebhook } from '@floodgate/payment-providers';
import { Jobs } from '@floodgate/platform';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { PaymentState } from '../../purchase/money/payment-states.js';
import { isSold, type OrderState } from '../../purchase/order/order-transitions.js';
import { price, type OrderHarness, type Placed } from '../../support/order-harness.js';
import { paymentWebhook as webhookIn } from '../../support/payment-webhook.js';
import { about, pictureOf, type Picture } from '../../support/race-picture.js';
import { newPaymentId, type RaceWorld } from '../../support/race-world.js';
import { worlds } from '../../support/race-worlds.js';
import { decide } from '../../support/sandbox-provider-harness.js';
import { RefundWorker } from '../refund/refund-worker.js';
import {
  earlyOutcomes,
  paymentSteps,
  raceCells,
  type EarlyOutcome,
  type OrderEvent,
  type RaceAction,
  type RaceCell,
} from './payment-race.js';

/** What a sale can decide about its payments. */
const policies = {
  standard: {},
  reacquire: { latePayment: 'reacquire' },
  retry: { afterDecline: 'retry' },
} as const satisfies Record<string, Partial<SaleDocument>>;
type Policy = keyof typeof policies;
const policiesOf: Partial<Record<RaceAction, readonly Policy[]>> = {
  late: ['standard', 'reacquire'],
  decline: ['standard', 'retry'],
};

/**
 * The cells to play; payment-race.spec.ts checks the tables themselves. An action is played in each state in which it
 * changes something, and during a refund, which also closes the order's other payments. An early outcome is found
 * without reading the order, so one state is enough. All providers share the decisions, so a wallet plays one cell for
 * each kind of notice and action.
 */
function cellsFor(provider: string): RaceCell[] {
  const seen = new Set<string>();
  return raceCells.filter(({ state, kind, action }) => {
    if (kind in earlyOutcomes)
      return state === (action === 'note-part' || action === 'reopen-refund' ? 'PAID' : 'PENDING');
    const depends = provider === 'sandbox' && (state === 'REFUNDING' || (action !== 'keep' && action !== 'report'));
    const key = `${kind} ${action} ${depends ? state.split(' ')[0] : ''}`;
    return !seen.has(key) && seen.add(key);
  });
}

/** Plays the tables of payment-race.ts with Postgres and a running provider. */
describe.each(worlds)('the payment race at $name', ({ name, currency, start, events, unheard, neutral }) => {
  const sales = {} as Record<Policy, SaleDocument>;
  const cells = cellsFor(name);
  let world: RaceWorld;
  let harness: OrderHarness;
  let provider: PaymentProvider;
  let refunds: RefundWorker;

  // The provider's own webhooks are dropped: each test sends its webhook itself, with the provider's signature.
  beforeAll(async () => {
    world = await start();
    harness = world.order;
    // Stop the background jobs, so that only the test changes the order. The test runs refunds itself after its checks.
    await harness.service.get(Jobs).stop('refund', 'payment-poller', 'sweeper', 'reacquire');
    provider = world.provider;
    refunds = harness.service.get(RefundWorker);
    for (const policy of Object.keys(policies) as Policy[])
      sales[policy] = await harness.sale({ ...policies[policy], currency }, raceCells.length);
  });
  afterAll(() => world?.stop());

  const paymentWebhook = (placed: Placed, paymentId: string, type: string, changes: Partial<ProviderWebhook> = {}) =>
    webhookIn(placed, paymentId, type, { amount: { amount: price, currency }, ...changes });

  /** A payment in our rows and at the provider. */
  async function payment(placed: Placed, state: PaymentState, pays = false): Promise<string> {
    const paymentId = newPaymentId();
    await harness.database.query(
      `INSERT INTO payment (payment_id, sale_id, rid, provider, amount, currency, state, expires_at)
       VALUES ($1, $2, $3, $4, $5, $6, 'OPEN', clock_timestamp() + interval '1 hour')`,
      [paymentId, placed.saleId, placed.rid, name, price, currency],
    );
    const amount = { amount: price, currency };
    const order = { paymentId, orderId: placed.rid, amount, returnUrl: null, expiresAtMs: Date.now() + 3_600_000 };
    const url = await world.open(order);
    await harness.database.query('UPDATE payment SET state = $2, pays = $3, redirect_url = $4 WHERE payment_id = $1', [
      paymentId,
      state,
      pays,
      url,
    ]);
    if (state === 'CAPTURED') await settle(paymentId, 'capture');
    return paymentId;
  }

  async function settle(paymentId: string, outcome: 'capture' | 'decline'): Promise<void> {
    const [row] = await harness.database.query<{ url: string }>(
      'SELECT redirect_url AS url FROM payment WHERE payment_id = $1',
      [paymentId],
    );
    expect(await decide(row!.url, { outcome })).toBe(202);
    await eventually(async () => expect((await provider.read(paymentId))?.state).not.toBe('open'));
  }

  const deliver: RaceWorld['deliver'] = (content, how) => world.deliver(content, how);

  const picture = (placed: Placed): Promise<Picture> => pictureOf(harness, provider, placed);

  async function orderAt(cell: RaceCell, policy: Policy): Promise<Placed> {
    const [state, reason] = cell.state.split(' ') as [OrderState, ReleaseReason | undefined];
    const placed = await harness.orderIn(state, { sale: sales[policy], ...(reason ? { reason } : {}) });
    // A paid order needs a payment.
    if (isSold(state) && cell.kind !== 'refunded') await payment(placed, 'CAPTURED', true);
    return placed;
  }

  /** Does at the provider what each event reports. `from`: the payment's state in our rows before the webhook. */
  const arranged: Record<
    OrderEvent,
    (
      placed: Placed,
    ) => Promise<{ paymentId: string; type: keyof (typeof paymentSteps)['OPEN']; from: PaymentState; book: string }>
  > = {
    captured: async (placed) => {
      // Our row was closed together with its order; the provider captured the payment anyway.
      const from = (await harness.row(placed)).state === 'CLOSED' ? 'CLOSED' : 'OPEN';
      const paymentId = await payment(placed, from);
      await settle(paymentId, 'capture');
      return { paymentId, type: 'captured', from, book: 'captured' };
    },
    authorised: async (placed) => ({
      paymentId: await payment(placed, 'OPEN'),
      type: 'authorised',
      from: 'OPEN',
      book: 'open',
    }),
    declined: async (placed) => {
      const paymentId = await payment(placed, 'OPEN');
      await settle(paymentId, 'decline');
      return { paymentId, type: 'declined', from: 'OPEN', book: 'declined' };
    },
    expired: async (placed) => ({
      paymentId: await payment(placed, 'OPEN'),
      type: 'expired',
      from: 'OPEN',
      book: 'open',
    }),
    refunded: async (placed) => {
      const paymentId = await payment(placed, 'CAPTURED', true);
      await provider.refund(paymentId, `theirs.${paymentId}`);
      return { paymentId, type: 'refunded', from: 'CAPTURED', book: 'refunded' };
    },
    'extra-refunded': async (placed) => {
      const paymentId = await payment(placed, 'CAPTURED');
      await provider.refund(paymentId, `theirs.${paymentId}`);
      return { paymentId, type: 'refunded', from: 'CAPTURED', book: 'refunded' };
    },
  };

  /** What each action changes. Apart from the payment itself, nothing else may differ from before. */
  type Left = { order?: object; entries?: string[]; payment?: object; worked?: object };
  const left: Partial<Record<RaceAction, (before: Picture, policy: Policy) => Left>> = {
    'mark-paid': (before) => ({
      order: { state: 'PAID', reason: null, version: before.order.version + 1 },
      entries: ['HOLD', 'SELL'],
      payment: { pays: true },
    }),
    refund: () => ({ payment: { refund: 'WAITING' }, worked: { state: 'REFUNDED', refund: 'DONE', book: 'refunded' } }),
    late: (_, policy) =>
      policy === 'standard'
        ? { payment: { refund: 'WAITING' }, worked: { state: 'REFUNDED', refund: 'DONE', book: 'refunded' } }
        : { payment: { late: 'WAITING' } },
    decline: (before, policy) =>
      policy === 'retry'
        ? {}
        : {
            order: { state: 'CLOSED', reason: 'payment-declined', version: before.order.version + 1 },
            entries: ['HOLD', 'RELEASE'],
          },
    close: (before) => ({
      order: { state: 'CLOSED', reason: before.order.reason ?? 'payment-declined', version: before.order.version + 1 },
      entries: ['HOLD', 'RELEASE'],
    }),
    'finish-refund': (before) => ({
      order: { state: 'CLOSED', reason: 'sale-withdrawn', version: before.order.version + 1 },
      entries: ['HOLD', 'SELL', 'RELEASE'],
    }),
    'end-refunded': (before) => ({
      order: { state: 'CLOSED', reason: 'cancelled-by-buyer', version: before.order.version + 2 },
      entries: ['HOLD', 'SELL', 'BURN'],
    }),
    report: () => ({}),
    keep: () => ({}),
  };

  const hears = (kind: EarlyOutcome): boolean => !(unheard as readonly EarlyOutcome[]).includes(kind);
  const ofOrder = cells.filter((cell): cell is RaceCell & { kind: OrderEvent } =>
    (events as readonly string[]).includes(cell.kind),
  );
  const played = ofOrder.flatMap((cell) =>
    (policiesOf[cell.action] ?? ['standard']).map(
      (policy) => [cell.state, cell.kind, cell.action, policy, cell] as const,
    ),
  );

  it.each(played)('%s × %s → %s (sale: %s), once', async (_state, kind, action, policy, cell) => {
    const placed = await orderAt(cell, policy);
    const { paymentId, type, from, book } = await arranged[kind](placed);
    const before = await picture(placed);
    const sent = paymentWebhook(placed, paymentId, type);
    const expected = left[action]!(before, policy);
    const nextState = (paymentSteps[from] as Record<string, PaymentState>)[type];

    expect(await deliver(sent)).toEqual([200, action]);
    const after = await picture(placed);
    expect(after.order).toMatchObject(expected.order ?? before.order);
    if (!expected.order) expect(after.order.version).toBe(before.order.version);
    expect(after.entries).toEqual(expected.entries ?? before.entries);
    expect(about(after, paymentId)).toEqual({
      state: nextState,
      pays: about(before, paymentId).pays,
      // A refund that we did not request is recorded too.
      refund: type === 'refunded' ? 'DONE' : null,
      late: null,
      book,
      ...expected.payment,
    });

    // The same webhook again, and the same event under another id, change nothing.
    expect(await deliver(sent)).toEqual([200, 'repeated']);
    expect(await deliver({ ...sent, id: randomUUID() })).toEqual([200, nextState === from ? action : 'old-news']);
    expect(await picture(placed)).toEqual(after);

    // An order that is being refunded is closed by the refund of its own payment, and its live payments are closed with
    // it. Other orders stay as they are.
    const ends = after.order.state === 'REFUNDING';
    const worked = ends && nextState === 'OPEN' ? { state: 'CLOSED' } : expected.worked;
    await eventually(async () => {
      await refunds.run();
      const now = await picture(placed);
      expect(about(now, paymentId)).toEqual({ ...about(after, paymentId), ...worked });
      expect(now.order).toMatchObject(ends ? { state: 'CLOSED', reason: 'sale-withdrawn' } : after.order);
    });
  });

  /** Sends webhooks whose result is found before looking at the order, some kinds in several variants. Returns the responses. */
  const early: Record<
    Exclude<EarlyOutcome, 'refund-failed' | 'part-refunded'>,
    (placed: Placed, paymentId: string, first: ProviderWebhook) => Promise<[number, string]>[]
  > = {
    'bad-signature': (placed, paymentId) => [
      deliver(paymentWebhook(placed, paymentId, 'captured'), { isForged: true }),
      deliver(paymentWebhook(placed, paymentId, 'captured'), { ageSeconds: 400 }),
      deliver(paymentWebhook(placed, paymentId, 'captured'), { ageSeconds: -400 }),
    ],
    malformed: (placed, paymentId) => [
      deliver({}),
      deliver({ ...paymentWebhook(placed, paymentId, 'captured'), surprise: 1 }),
    ],
    repeated: (_placed, _paymentId, first) => [deliver(first), deliver(first)],
    altered: (_placed, _paymentId, first) => [deliver({ ...first, type: 'payment.captured' })],
    'unknown-payment': (placed) => [deliver(paymentWebhook(placed, 'pay-unknown', 'captured'))],
    'unknown-type': (placed, paymentId) => [deliver(paymentWebhook(placed, paymentId, 'dreamt'))],
    'unknown-order': (placed, paymentId) => [
      deliver({ ...paymentWebhook(placed, paymentId, 'captured'), orderId: 'Sale1.AAAAAAAAAAAAAAAAAAAAAA' }),
    ],
    'wrong-amount': (placed, paymentId) =>
      [
        { amount: price + 1, currency },
        { amount: 0, currency },
        { amount: price, currency: 'EUR' },
      ].map((amount) => deliver({ ...paymentWebhook(placed, paymentId, 'captured'), amount })),
    'old-news': (placed, paymentId) => [
      deliver(paymentWebhook(placed, paymentId, 'declined')),
      deliver(paymentWebhook(placed, paymentId, 'expired')),
      deliver(paymentWebhook(placed, paymentId, 'authorised')),
    ],
  };
  const words: Partial<Record<EarlyOutcome, string>> = {
    'bad-signature': 'BAD_SIGNATURE',
    malformed: 'INVALID_REQUEST',
  };

  const beforeOrder = cells.filter(
    (cell): cell is RaceCell & { kind: keyof typeof early } => cell.kind in early && hears(cell.kind as EarlyOutcome),
  );
  it.each(beforeOrder.map((cell) => [cell.state, cell.kind, cell.action, cell] as const))(
    '%s × %s → %s: is answered with its status, and changes nothing',
    async (_state, kind, action, cell) => {
      const placed = await orderAt(cell, 'standard');
      const paymentId = await payment(placed, 'OPEN');
      const first = paymentWebhook(placed, paymentId, neutral[0]);
      expect(await deliver(first)).toEqual([200, neutral[1]]);
      const before = await picture(placed);
      const responses = await Promise.all(early[kind](placed, paymentId, first));
      expect(responses).toEqual(responses.map(() => [earlyOutcomes[kind].status, words[kind] ?? kind]));
      expect(await picture(placed)).toEqual(before);
      const events = await harness.database.query<{ outcome: string; altered: number }>(
        "SELECT outcome, altered FROM payment_event WHERE body->>'orderId' = $1 OR payment_id = $2",
        [placed.rid, paymentId],
      );
      // Reported webhooks are recorded with their outcome for people to see; refused ones are not recorded.
      const flagged = events.filter((event) => event.outcome === kind || event.altered > 0);
      expect(flagged.length > 0).toBe(action === 'report' || kind === 'old-news');
      if (action === 'refuse') expect(events).toEqual([{ outcome: neutral[1], altered: 0 }]);
    },
  );

  const parts = cells.filter(({ kind }) => kind === 'part-refunded');
  it.each(parts.map((cell) => [cell.state, cell] as const))(
    '%s × part-refunded → note-part: each part is recorded once, and the order stays as it is',
    async (_state, cell) => {
      const placed = await orderAt(cell, 'standard');
      const paymentId = await payment(placed, 'CAPTURED');
      const before = await picture(placed);
      const returned = async () =>
        harness.database.query(
          'SELECT state, amount::int AS amount, is_part AS "isPart" FROM refund WHERE payment_id = $1 ORDER BY number',
          [paymentId],
        );
      const expected = [];
      for (const amount of [100, 40]) {
        await provider.refund(paymentId, `theirs.${randomUUID()}`, { amount, currency });
        expected.push({ state: 'DONE', amount, isPart: true });
        const total = expected.reduce((sum, part) => sum + part.amount, 0);
        const sent = paymentWebhook(placed, paymentId, 'partly-refunded', { amount: { amount: total, currency } });
        expect(await deliver(sent)).toEqual([200, 'part-refunded']);
        expect(await deliver(sent)).toEqual([200, 'repeated']);
        expect(await deliver({ ...sent, id: randomUUID() })).toEqual([200, 'part-refunded']);
        expect(await returned()).toEqual(expected);
      }
      const after = await picture(placed);
      expect([after.order, after.entries, after.payments]).toEqual([before.order, before.entries, before.payments]);
      // The rest ends the payment. A webhook that arrives late changes nothing.
      await provider.refund(paymentId, `theirs.${randomUUID()}`);
      expect(await deliver(paymentWebhook(placed, paymentId, 'refunded'))).toEqual([200, 'keep']);
      const late = paymentWebhook(placed, paymentId, 'partly-refunded', { amount: { amount: 100, currency } });
      expect(await deliver(late)).toEqual([200, 'part-refunded']);
      expect(await returned()).toEqual([...expected, { state: 'DONE', amount: price - 140, isPart: false }]);
    },
  );

  const failures = cells.filter(({ kind }) => kind === 'refund-failed' && hears(kind));
  // Jest refuses an empty table.
  if (failures.length > 0)
    it.each(failures.map((cell) => [cell.state, cell] as const))(
      '%s × refund-failed → reopen-refund: the refund waits for staff, and is not tried again',
      async (_state, cell) => {
        const placed = await orderAt(cell, 'standard');
        const paymentId = await payment(placed, 'CAPTURED');
        await provider.refund(paymentId, `theirs.${paymentId}`);
        expect(await deliver(paymentWebhook(placed, paymentId, 'refund-failed'))).toEqual([200, 'old-news']);
        expect(await deliver(paymentWebhook(placed, paymentId, 'refunded'))).toEqual([200, 'keep']);
        const before = await picture(placed);
        const late = paymentWebhook(placed, paymentId, 'refunded');
        const sent = paymentWebhook(placed, paymentId, 'refund-failed', {
          occurredAt: new Date(Date.parse(late.occurredAt) + 1_000).toISOString(),
        });
        expect(await deliver(sent)).toEqual([200, 'refund-failed']);
        expect(await deliver(sent)).toEqual([200, 'repeated']);
        expect(await deliver(late)).toEqual([200, 'old-news']);
        await refunds.run();
        const after = await picture(placed);
        expect(about(after, paymentId)).toEqual({ ...about(before, paymentId), refund: 'WAITING' });
        expect([after.order.state, after.entries]).toEqual([before.order.state, before.entries]);
      },
    );

  it('leaves the stock counters equal to the orders', async () => {
    for (const sale of Object.values(sales)) {
      const [sums] = await harness.database.query<{ held: number; sold: number }>(
        `SELECT count(*) FILTER (WHERE state IN ('PENDING', 'CLOSING', 'STUCK'))::int AS held,
           count(*) FILTER (WHERE state IN ('PAID', 'FULFILLED', 'REFUNDING'))::int AS sold
         FROM orders WHERE sale_id = $1`,
        [sale.saleId],
      );
      expect(await harness.units(sale)).toMatchObject(sums!);
    }
  });
});
