import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { Api, expectStatus, untilServed, type ItemInput } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

interface Draft {
  id: string;
  items: (ItemInput & { id: string })[];
}

describe('promise: merchants can correct a sale as often as they need, without losing data', () => {
  let platform: Platform;
  let api: Api;
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
  });
  afterAll(() => platform?.stop());

  const merchant = (method: string, path: string, body?: unknown) =>
    api.admin('merchant', method, `/sales${path}`, body);
  const create = async (items: Partial<ItemInput>[], changes = {}): Promise<Draft> =>
    expectStatus(201, await merchant('POST', '', api.saleInput(items, changes)));
  const move = async (role: string, { id }: Draft, action: string, body?: object) =>
    expectStatus(200, await api.admin(role, 'POST', `/sales/${id}/${action}`, body));
  const importCode = async ({ id, items }: Draft, index: number, code: string) => {
    const options = { token: api.as('m-test', 'merchant'), headers: { 'content-type': 'text/csv' } };
    const path = `/v1/admin/sales/${id}/items/${items[index]!.id}/codes`;
    return expectStatus(200, await api.call('POST', path, { ...options, body: `code\n${code}\n` }));
  };
  const inHours = (hours: number): string => new Date(Date.now() + hours * 3_600_000).toISOString();

  it('a voucher keeps its imported codes when the merchant sorts the items, whatever characters its SKU has', async () => {
    const run = randomUUID();
    const dear = `Gutschein 50 € / für Gäste 🎁 ${run}`;
    const cheap = `Gutschein 10 € / für Gäste 🎁 ${run}`;
    const draft = await create([dear, cheap].map((skuId) => ({ skuId, kind: 'voucher', quota: 1 })));
    for (const [index, code] of ['fifty', 'ten'].entries()) await importCode(draft, index, `${code}-${run}`);
    const deleted = await create([{ kind: 'voucher' }]);
    await importCode(deleted, 0, `next-${run}`);
    expectStatus(409, await merchant('DELETE', `/${deleted.id}`));
    expectStatus(204, await merchant('DELETE', `/${deleted.id}?discardImports=true`));
    expect(await importCode(draft, 0, `next-${run}`)).toMatchObject({ added: 1, duplicates: 0 });
    const without = `/${draft.id}?dryRun=true`;
    expect(expectStatus(200, await merchant('PATCH', without, { items: draft.items.slice(1) })).warnings).toMatchObject(
      [
        {
          check: 'lost-data',
          detail: expect.stringMatching(/50 € .* \(row 1\) .* 2 imported codes/),
          reason: 'codes-removed',
        },
      ],
    );
    expectStatus(200, await merchant('PATCH', `/${draft.id}`, { items: draft.items.toReversed() }));
    expect((await move('merchant', draft, 'submit')).warnings).toEqual([]);
    await move('approver', draft, 'approve');
    await eventually(async () =>
      expect(expectStatus(200, await merchant('GET', `/${draft.id}`))).toMatchObject({ state: 'OPEN' }),
    );
    const { items } = expectStatus(200, await untilServed(() => api.call('GET', `/v1/sales/${draft.id}`)));
    expect(items.map(({ skuId }: ItemInput) => skuId)).toEqual([cheap, dear]);
    const buyer = api.buyer();
    const bought = await buyer.reserve(draft.id, [{ itemId: items[0].id, quantity: 1 }]);
    const { reservationId } = expectStatus(202, bought);
    await buyer.until(reservationId, ['ORDERED']);
    const { redirectUrl } = expectStatus(201, await buyer.startPayment(reservationId));
    await buyer.settle(redirectUrl, { outcome: 'capture' });
    await buyer.until(reservationId, ['FULFILLED']);
    const order = expectStatus(200, await api.call('GET', `/v1/orders/${reservationId}`, { token: buyer.token }));
    expect(order).toMatchObject({ items: [{ skuId: cheap }], codes: [`ten-${run}`] });
    const inventory = `/inventory/${encodeURIComponent(cheap)}`;
    expect(expectStatus(200, await api.admin('operator', 'GET', inventory))).toMatchObject({ skuId: cheap });
  });

  it('the JSON of a sale can be sent back: always as a new sale, and as a change while the merchant may edit it', async () => {
    const draft = await create([{ kind: 'voucher', perAccount: 1 }, {}], {
      audience: { accounts: ['ann'] },
      opensAt: inHours(1),
      closesAt: inHours(2),
      limits: { perAccount: null, perIp: null, attemptsPerMinute: null },
    });
    const sendBack = async (state: string, patched: number): Promise<void> => {
      const sale = expectStatus(200, await merchant('GET', `/${draft.id}`));
      expect(sale.state).toBe(state);
      const { id, title, items, audience } = expectStatus(201, await merchant('POST', '', sale));
      expect([title, audience, items.length]).toEqual([sale.title, sale.audience, sale.items.length]);
      expectStatus(204, await merchant('DELETE', `/${id}`));
      expectStatus(patched, await merchant('PATCH', `/${draft.id}`, sale));
    };
    await sendBack('DRAFT', 200);
    expect((await move('merchant', draft, 'submit')).warnings).toMatchObject([
      { check: 'codes', detail: expect.stringContaining(draft.items[0]!.skuId) },
    ]);
    await sendBack('SUBMITTED', 409);
    await move('approver', draft, 'reject', { reason: 'no codes yet' });
    expect(expectStatus(200, await merchant('GET', `/${draft.id}`)).rejectionReason).toBe('no codes yet');
    await sendBack('REJECTED', 200);
    await sendBack('DRAFT', 200);
    const { version } = await move('merchant', draft, 'submit');
    await move('approver', draft, `approve?version=${version}`);
    await sendBack('APPROVED', 200);
    expectStatus(409, await merchant('DELETE', `/${draft.id}`));
  });

  it('a sale that is withdrawn before it opens leaves the public list', async () => {
    const merchantId = `shop-${randomUUID()}`;
    const token = api.as(merchantId, 'merchant');
    const body = api.saleInput([{}], { merchantId, opensAt: inHours(1), closesAt: inHours(2) });
    const draft = expectStatus<Draft>(201, await api.call('POST', '/v1/admin/sales', { token, body }));
    const listed = async (): Promise<boolean> => {
      const { items } = expectStatus(200, await api.call('GET', `/v1/sales?merchantId=${merchantId}`));
      return items.some(({ id }: Draft) => id === draft.id);
    };
    expectStatus(200, await api.call('POST', `/v1/admin/sales/${draft.id}/submit`, { token }));
    await move('approver', draft, 'approve');
    await eventually(async () => expect(await listed()).toBe(true));
    await move('operator', draft, 'withdraw');
    await eventually(async () => expect(await listed()).toBe(false));
  });
});
