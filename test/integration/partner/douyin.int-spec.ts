import { signatureAgeMaxSeconds } from '@floodgate/payment-providers';
import { retention } from '@floodgate/platform';
import { retryAgeMaxSeconds } from '../../../apps/order/src/delivery/partner/dialect/douyin-dialect.js';
import { afterAll, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { metrics } from '@floodgate/platform';
import { eventually } from '@floodgate/platform/testing';
import { TokenStore } from '../../../apps/order/src/delivery/partner/account/token.store.js';
import { DouyinStage, type Sold } from './douyin-stage.js';
import type { FakeDouyin } from './fake-douyin.js';
import { merchant, type PartnerStage } from './partner-stage.js';

jest.setTimeout(60_000);

const staff = { actor: merchant, key: 'k', reason: 'a test' };
let at: DouyinStage;
let stage: PartnerStage;
let douyin: FakeDouyin;
beforeAll(async () => {
  at = await DouyinStage.start();
  ({ stage, douyin } = at);
}, 120_000);
beforeEach(async () => {
  douyin.trouble = null;
  douyin.requests.length = 0;
  await stage.sql('DELETE FROM partner_task');
  await at.save({ storeId: douyin.storeId });
});
afterAll(() => at?.stop());

const timesSettled = ({ certificates }: Sold): number[] => certificates.map(({ settledAt }) => settledAt.length);
const requestsTo = (end: string): number => douyin.requests.filter((path) => path.endsWith(end)).length;
async function counted(outcome: string): Promise<number> {
  const { values } = await metrics.getSingleMetric('floodgate_partner_settlements_total')!.get();
  return values.find(({ labels }) => labels['outcome'] === outcome)!.value;
}

describe("Douyin's calls", () => {
  it('pre-order, get codes, refund and ask', async () => {
    const body = at.wanted(3);
    const id = body.order_id;
    await at.until('pre-order', body, { error_code: 0, ext_order_id: id });
    const paid = { ...body, open_id: 'u1', amount: { pay_amount: 600 } };
    const { codes } = await at.until('issue', paid, { error_code: 0, result: 1 });
    const sold = { id, codes, rids: [], certificates: douyin.record(id, codes) };
    await stage.redeem(codes[0]);
    const results = [await at.refund(sold, 0), await at.refund(sold, 1), await at.refund(sold, 1)];
    expect(results).toEqual(['refused', 'allowed', 'allowed']);
    for (const [result, refunded] of [
      [2, 1],
      [1, 2],
    ]) {
      const webhook = { order_id: id, notice_list: [{ code: codes[2], audit_result: result }] };
      expect(await at.call('refund-notice', webhook)).toMatchObject({ error_code: 0 });
      const counts = { total_quantity: 3, used_quantity: 1, refund_quantity: refunded };
      expect(await at.call('query', { order_ids: [id] })).toMatchObject({ result: { [id]: counts } });
    }
  });

  it('get refusals with its own codes', async () => {
    expect(await at.call('pre-order', at.wanted(1, 'unknown'))).toMatchObject({ error_code: 1 });
    await at.until('pre-order', at.wanted(1, at.skuIds[1]), { error_code: 3 });
    expect(await at.call('issue', at.wanted(1, 'unknown'))).toMatchObject({ error_code: 0, result: 2 });
    const wrong = { error_code: 20, description: expect.stringContaining('/count') };
    expect(await at.call('issue', at.wanted(0))).toMatchObject(wrong);
  });

  it('are refused with forged and old signatures', async () => {
    for (const signing of [{ secret: 'another' }, { atMs: Date.now() - 930_000 }, { atMs: Date.now() + 400_000 }])
      expect(await at.call('query', { order_ids: ['x'] }, signing)).toMatchObject({ error_code: 20 });
  });

  it('get the same response after an identical retry, which cannot be sent to another call', async () => {
    const body = { ...at.wanted(1), certificates: [{ certificate_id: 'c' }] };
    const { codes } = await at.until('issue', body, { result: 1 });
    // Douyin repeats an issue for ten minutes.
    const signing = { atMs: Date.now() - 600_000 };
    const send = (what: string) => at.call(what, body, signing);
    const responses = [...(await Promise.all([send('issue'), send('issue'), send('issue')])), await send('issue')];
    expect(responses).toMatchObject(Array.from({ length: 4 }, () => ({ error_code: 0, result: 1, codes })));
    // The signature does not cover the path.
    expect(await send('refund')).toMatchObject({ error_code: 20 });
  });

  it('have nonces that are kept for as long as their signatures are valid', () => {
    const { keepMinutes } = retention.find(({ table }) => table === 'partner_nonce')!;
    expect(keepMinutes * 60).toBeGreaterThan(retryAgeMaxSeconds + signatureAgeMaxSeconds);
  });

  it('get late codes at its API, and no second result after a redemption', async () => {
    const body = at.wanted(1);
    const id = body.order_id;
    await at.until('pre-order', body, { error_code: 0 });
    expect(await stage.whileLocked(id, () => at.call('issue', body))).toMatchObject({ error_code: 0, result: 0 });
    await at.finishTasks();
    const { codes } = await at.call('issue', body);
    const sent = () => douyin.results.splice(0).filter((one: any) => one.order_id === id);
    expect(sent()).toContainEqual({ order_id: id, third_order_id: id, result: 1, codes });
    douyin.record(id, codes);
    await stage.redeem(codes[0]);
    await at.finishTasks();
    expect(sent()).toEqual([]);
  });
});

describe('a refund of vouchers whose codes Douyin never got', () => {
  it('refunds one voucher of three, also if it is repeated', async () => {
    const sold = await at.sell(3, { isResponseLost: true });
    expect([await at.refund(sold, 2), await at.refund(sold, 2)]).toEqual(['allowed', 'allowed']);
    expect(await at.counts(sold)).toEqual([0, 1]);
    expect(await stage.redeem(sold.codes[0]!)).toMatchObject({ status: 409 });
    expect(await at.refund(sold, 0, 1, 2)).toBe('allowed');
    expect(await at.counts(sold)).toEqual([0, 3]);
    const fourth = { order_id: sold.id, certificates: [{ code: '' }] };
    expect(await at.call('refund', fourth)).toMatchObject({ error_code: 20 });
  });

  it('takes first a voucher that staff have refunded, and then an unused one', async () => {
    const sold = await at.sell(3, { isResponseLost: true });
    await stage.redeem(sold.codes[0]!);
    await stage.request('refund-order', { ...staff, rid: sold.rids[2]!, units: 'sell' });
    const states = async () =>
      (await stage.sql('SELECT state FROM orders WHERE rid = ANY($1) ORDER BY array_position($1, rid)', sold.rids)).map(
        ({ state }) => state,
      );
    expect(await at.refund(sold, 0)).toBe('allowed');
    await eventually(async () => expect(await states()).toEqual(['FULFILLED', 'FULFILLED', 'CLOSED']));
    expect([await at.refund(sold, 1), await at.refund(sold, 2)]).toEqual(['allowed', 'refused']);
  });

  it('is refused with the codes if one was redeemed, which Douyin then settles', async () => {
    const sold = await at.sell(2, { isResponseLost: true });
    await stage.redeem(sold.codes[0]!);
    expect(await at.refund(sold, 0, 1)).toBe('refused');
    expect(sold.certificates.map(({ code }) => code)).toEqual(sold.codes.toReversed());
    expect(await at.counts(sold)).toEqual([1, 0]);
    await at.finishTasks();
    expect(timesSettled(sold)).toEqual([0, 1]);
  });

  it('cancels an order that has no codes yet', async () => {
    const body = at.wanted(2);
    const refund = { order_id: body.order_id, certificates: [{ certificate_id: 'c', code: '' }] };
    expect(await at.call('refund', refund)).toMatchObject({ result: 1 });
    expect(await at.call('issue', body)).toMatchObject({ error_code: 0, result: 2 });
  });
});

describe('a redeemed voucher', () => {
  it('is settled once by two instances, after Douyin was away for an hour', async () => {
    const orders = await Promise.all([at.sell(3), at.sell(1)]);
    const settled = await counted('settled');
    const failed = await counted('failed');
    douyin.trouble = 'away';
    await stage.redeem(...orders[0].codes.slice(1), ...orders[1].codes);
    for (let minutes = 0; minutes < 60; minutes += 4) await at.pass(240);
    expect(await at.view()).toMatchObject({ waiting: 2, lastError: expect.stringContaining('status 503') });
    expect(await counted('failed')).toBeGreaterThan(failed);
    douyin.trouble = null;
    await at.finishTasks();
    expect(orders.map(timesSettled)).toEqual([[0, 1, 1], [1]]);
    expect([(await counted('settled')) - settled, douyin.overlaps]).toEqual([3, 0]);
    expect(await at.view()).toMatchObject({ waiting: 0, lastError: null, warning: null });

    douyin.requests.length = 0;
    await stage.redeem(orders[0].codes[0]!);
    await at.finishTasks();
    expect([timesSettled(orders[0]), requestsTo('/verify/')]).toEqual([[1, 1, 1], 1]);
  });

  it("counts as settled if Douyin's response was lost, also after its idempotency key has expired", async () => {
    const sold = await at.sell(1);
    await stage.redeem(...sold.codes);
    douyin.trouble = 'loses-answers';
    await at.pass(120);
    expect([timesSettled(sold), (await at.view()).waiting]).toEqual([[1], 1]);
    douyin.trouble = null;
    await at.pass(600);
    expect([timesSettled(sold), (await at.view()).waiting]).toEqual([[1], 0]);
  });

  it('is settled with the code that Douyin knows, after staff have replaced it or refunded a part', async () => {
    const sold = await at.sell(2);
    const { reissued } = await stage.request('reissue-codes', {
      ...staff,
      rid: sold.rids[0]!,
      codes: [sold.codes[0]!],
    });
    await stage.request('refund-order', { ...staff, rid: sold.rids[1]!, amount: { amount: 50, currency: 'GBP' } });
    await stage.redeem(reissued.codes[0], sold.codes[1]!);
    await at.finishTasks();
    expect([timesSettled(sold), requestsTo('/verify/')]).toEqual([[1, 1], 2]);
  });

  it('is not settled after staff have refunded it, so that Douyin can still refund it', async () => {
    const sold = await at.sell(1);
    await stage.redeem(...sold.codes);
    await stage.request('refund-order', { ...staff, rid: sold.rids[0]!, units: 'sell' });
    await at.finishTasks();
    expect([timesSettled(sold), await at.refund(sold, 0)]).toEqual([[0], 'allowed']);
  });

  it("waits if Douyin refuses it, hourly after a day, until Douyin's notice of a refund", async () => {
    const sold = await at.sell(2);
    sold.certificates[0]!.state = 'refunded';
    await stage.redeem(...sold.codes);
    await eventually(async () => {
      await at.pass(86_400);
      expect(timesSettled(sold)).toEqual([0, 1]);
    });
    expect(await at.view()).toMatchObject({ waiting: 1, lastError: expect.stringMatching(/verify\/ with error 1$/) });
    douyin.requests.length = 0;
    await at.pass(1_800);
    expect(douyin.requests).toEqual([]);
    await at.call('refund-notice', { order_id: sold.id, notice_list: [{ code: sold.codes[0], audit_result: 1 }] });
    await at.pass(1_800);
    expect(await at.view()).toMatchObject({ waiting: 0 });
  });

  it('leads to a warning without a store, and is settled when the merchant saves one', async () => {
    await stage.sql('UPDATE partner_order SET settled_rids = rids');
    expect(await at.save()).toMatchObject({ storeId: douyin.storeId, warning: null });
    expect(await at.save({ storeId: null })).toMatchObject({ warning: expect.stringContaining('storeId') });
    const sold = await at.sell(2);
    const warned = await counted('no-store');
    await stage.redeem(sold.codes[1]!);
    await at.finishTasks();
    expect([timesSettled(sold), await counted('no-store')]).toEqual([[0, 0], warned + 1]);
    await at.save({ storeId: douyin.storeId });
    await at.finishTasks();
    expect(timesSettled(sold)).toEqual([0, 1]);
  });
});

describe("Douyin's token", () => {
  /** Redeems the next voucher, and lets one instance report it. */
  async function redeemWith(instance: 0 | 1, sold: Sold): Promise<void> {
    await stage.redeem(sold.codes.shift()!);
    await stage.sql(`UPDATE partner_task SET next_attempt_at = '2000-01-01'`);
    await at.runJob(instance);
  }
  const api = (secret: string) => ({ url: 'http://127.0.0.1:9', clientKey: 'k', secrets: [secret] });
  const tokenOf = (text: string) => async () => ({ text, validSeconds: 60 });

  it('is shared by the instances, stored encrypted, and renewed only when it has ended', async () => {
    const sold = await at.sell(5);
    await at.pass(7_200);
    await redeemWith(0, sold);
    await at.pass(60);
    await redeemWith(1, sold);
    expect([requestsTo('/client_token/'), requestsTo('/verify/')]).toEqual([1, 2]);
    const stored = await stage.sql(`SELECT *, encode(sealed, 'escape') AS bytes FROM partner_token`);
    expect(JSON.stringify(stored)).not.toMatch(/clt\.[\da-f]{8}-/);

    douyin.trouble = 'busy';
    await redeemWith(0, sold);
    douyin.trouble = null;
    await redeemWith(1, sold);
    expect([requestsTo('/client_token/'), timesSettled(sold)]).toEqual([1, [1, 1, 1, 1, 0]]);

    // Another program of the merchant fetches a token.
    douyin.newToken();
    await at.pass(300);
    await redeemWith(0, sold);
    expect([requestsTo('/client_token/'), timesSettled(sold)]).toEqual([2, [1, 1, 1, 1, 1]]);
  });

  it('is not fetched again at once after a failure, whose cause stays visible', async () => {
    const tokens = stage.services.order.service.get(TokenStore);
    await expect(tokens.get(api('wrong'), () => Promise.reject(new Error('error 10013')))).rejects.toThrow('10013');
    await expect(tokens.get(api('wrong'), tokenOf('early'))).rejects.toThrow('10013');
    await at.pass(11);
    expect(await tokens.get(api('wrong'), tokenOf('late'))).toBe('late');
  });

  it('is not given to a partner that knows only the client key', async () => {
    const tokens = stage.services.order.service.get(TokenStore);
    await tokens.get(api('secret'), tokenOf('first'));
    expect(await tokens.get(api('guessed'), tokenOf('second'))).toBe('second');
  });
});
