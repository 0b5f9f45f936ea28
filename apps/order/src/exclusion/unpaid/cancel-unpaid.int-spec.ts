import { accept, type Actor, type Schema } from '@floodgate/contracts';
import { eventually, neverStopping } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { accepted } from '../../support/accepted.js';
import { exportOf, findingsOf, verdictOf } from '../../support/export-findings.js';
import { OrderHarness, type Placed } from '../../support/order-harness.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { QueueFixture } from '../../support/queue-fixture.js';
import { ExclusionStore, type ExclusionView } from '../exclusion.store.js';
import { Exclusions } from '../exclusions.js';
import { CancelUnpaidJob } from './cancel-unpaid.job.js';

const domain = 'reseller.example';
const reason = 'Resells';

describe('an exclusion that cancels unpaid orders', () => {
  const merchant: Actor = { accountId: 'merchant', roles: ['merchant'] };
  const approver: Actor = { accountId: 'approver', roles: ['approver'] };
  let at: PurchaseFixture;
  let queues: QueueFixture;
  beforeAll(async () => {
    at = await PurchaseFixture.start();
    queues = new QueueFixture(at);
    queues.answers['check-self-publishing'] = () => accept(false);
  });
  afterAll(() => at.drop());

  const exclude = async (saleId: string, more: Partial<Schema<'ExclusionRequest'>>): Promise<ExclusionView> =>
    accepted(await at.get(Exclusions).create(merchant, saleId, { reason, cancelUnpaid: true, ...more }));
  const order = async (saleId: string, accountId: string): Promise<string> =>
    (await at.place(saleId, [at.reservation(saleId, { accountId })]))[0]!.rid;
  /** Runs the job as two instances would, and returns each order's state and cause. */
  async function swept(...rids: string[]): Promise<string[]> {
    await at.database.query(`UPDATE exclusion SET sweep_at = '-infinity'`);
    await Promise.all([1, 2].map(() => at.get(CancelUnpaidJob).run(neverStopping)));
    const orders = await Promise.all(rids.map((rid) => at.orders.find(rid)));
    return orders.map((one) => [one!.state, one!.cause].filter(Boolean).join(' '));
  }
  const cancelled = 'CLOSING buyer-excluded';

  it('waits for its approval, and gives the units to fans even after the close', async () => {
    const opensAtMs = Date.now() + 3_600_000;
    const saleId = await at.sale({
      items: [{ quota: 3 }],
      more: { state: 'ARMED', opensAtMs, winnersWindowSeconds: 43_200 },
    });
    const winners = [`paid@${domain}`, `unpaid@mail.${domain}`, 'ann'];
    for (const accountId of winners) await queues.put(saleId, accountId);
    await queues.open(saleId);
    for (const accountId of [`next@${domain}`, 'bob']) await queues.put(saleId, accountId);
    await queues.settle(saleId);
    const rids = await Promise.all(winners.map(async (one) => (await queues.entry(saleId, one))!.reservationId!));
    await at.pay(saleId, rids[0]!);
    await queues.change(saleId, { closesAtMs: Date.now() });

    const preview = accepted(await at.get(Exclusions).preview(merchant, saleId, { domain }));
    expect(preview).toMatchObject({ orders: 2, unpaidOrders: 1, needsApproval: true });
    const { id, cancellation } = await exclude(saleId, { domain });
    expect(cancellation).toEqual({ expected: 1, cancelled: 0, paidOrderIds: [] });
    expect(await swept(...rids)).toEqual(['PAID', 'PENDING', 'PENDING']);
    const approved = accepted(await at.get(Exclusions).approve(approver, saleId, id, 'exclude'));
    expect(approved.cancellation).toMatchObject({ cancelled: 1 });
    expect(await swept(...rids)).toEqual(['PAID', cancelled, 'PENDING']);
    await at.close(saleId, [rids[1]!]);
    await queues.settle(saleId);
    expect((await queues.winners(saleId)).slice(3)).toEqual(['bob']);

    const exported = await exportOf(at.database, saleId);
    const { findings, notes } = await verdictOf(exported);
    // The fixture marks an order as paid without a payment.
    expect(findings).toEqual([`order ${rids[0]} was paid and has 0 payments`]);
    expect(notes).toContain('exclusions made or undone after the draw: 1; entries covered: 2');
    expect(notes).toContain('unpaid orders cancelled by exclusions: 1');
    exported.exclusions.length = 0;
    expect(await findingsOf(exported)).toMatch(/cancelled because of an exclusion, but the sale has none/);
  });

  it('only covers its own buyers in its own sale, and can follow one that cancels nothing', async () => {
    const [saleId, otherId] = [await at.sale({ more: { firstCome: true } }), await at.sale()];
    const rids = [
      await order(saleId, 'A.nn+1@gmail.com'),
      await order(saleId, `bot@${domain}`),
      await order(otherId, 'ann@gmail.com'),
    ];
    const plain = await exclude(saleId, { domain, cancelUnpaid: false });
    expect(plain.cancellation).toBeNull();
    await exclude(saleId, { accountIds: ['ann@gmail.com'] });
    expect(await swept(...rids)).toEqual([cancelled, 'PENDING', 'PENDING']);
    const second = await exclude(saleId, { domain });
    expect([second.id === plain.id, (await exclude(saleId, { domain })).id]).toEqual([false, second.id]);
    expect(await swept(...rids)).toEqual([cancelled, cancelled, 'PENDING']);
  });

  it('catches an order that was on its way, until it is undone', async () => {
    const saleId = await at.sale();
    const { id } = await exclude(saleId, { domain });
    expect(await swept(await order(saleId, `late@${domain}`))).toEqual([cancelled]);
    accepted(await at.get(Exclusions).undo(merchant, saleId, id, 'A club'));
    await exclude(saleId, { domain, cancelUnpaid: false });
    expect(await swept(await order(saleId, `later@${domain}`))).toEqual(['PENDING']);
  });

  it("closes a stuck order, and waits for a shop's own checkout", async () => {
    const saleId = await at.sale();
    const stuck = at.reservation(saleId, { accountId: `stuck@${domain}` });
    await at.tx((tx) => at.purchaseService.park(tx, saleId, 0, [stuck]));
    const rid = await order(saleId, `bot@${domain}`);
    const holdFor = (seconds: number): Promise<unknown> =>
      at.database.query('UPDATE orders SET checkout_until = now() + make_interval(secs => $2) WHERE rid = $1', [
        rid,
        seconds,
      ]);
    await holdFor(600);
    await exclude(saleId, { domain });
    expect(await swept(stuck.rid, rid)).toEqual(['CLOSED buyer-excluded', 'PENDING']);
    await holdFor(-1);
    expect(await swept(rid)).toEqual([cancelled]);
  });
});

describe('a payment that races with the cancellation', () => {
  let harness: OrderHarness;
  beforeAll(async () => {
    harness = await OrderHarness.start();
  });
  afterAll(() => harness.stop());

  it('either pays its order, which the exclusion then names, or is closed before the unit returns', async () => {
    const sale = await harness.sale();
    const orders = [await harness.order(sale), await harness.order(sale), await harness.order(sale)];
    const [fast, slow, late] = orders as [Placed, Placed, Placed];
    const [won, lost] = [await harness.payment(fast), await harness.payment(slow)];
    const request = { accountIds: orders.map(({ accountId }) => accountId), reason, cancelUnpaid: true };
    const merchant: Actor = { accountId: sale.merchantId, roles: ['merchant'] };
    harness.provider.whileClosing = async () => harness.provider.settle(won.paymentId, 'captured');
    const { id } = accepted(await harness.service.get(Exclusions).create(merchant, sale.saleId, request));
    expect(await harness.startPayment(late)).toMatchObject({ ok: false });
    await eventually(async () => expect(await harness.units(sale)).toEqual({ held: 0, sold: 1, free: 9 }), 15_000);
    expect(harness.provider.payments.get(lost.paymentId)!.state).toBe('closed');
    const exclusion = await harness.service.get(ExclusionStore).find(harness.database, sale.saleId, id);
    expect(exclusion!.cancellation).toEqual({ expected: 3, cancelled: 2, paidOrderIds: [fast.rid] });
  }, 30_000);
});
