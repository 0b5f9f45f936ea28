import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { createClient, openSale, type SaleSession } from '@floodgate/client';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

describe('promise: a sale sells exactly in the times that its buyers were told, also after these have changed', () => {
  let platform: Platform;
  let api: Api;
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
  });
  afterAll(async () => {
    for (const page of pages) page.close();
    await platform?.stop();
  });

  const inMs = (ms: number): string => new Date(Date.now() + ms).toISOString();
  const patch = (id: string, change: object) => api.admin('merchant', 'PATCH', `/sales/${id}`, change);
  const publicSale = async (id: string) => expectStatus(200, await api.call('GET', `/v1/sales/${id}`));

  const pages: SaleSession[] = [];
  /** The logic of a sale's page that a buyer has open. */
  const pageOf = (buyer: Buyer, saleId: string): SaleSession => {
    const page = openSale(createClient({ url: platform.run.gatewayUrl, token: () => buyer.token }), saleId);
    page.subscribe(() => undefined);
    pages.push(page);
    return page;
  };
  const allShow = (shown: SaleSession[], field: 'opensAt' | 'closesAt', time: string): Promise<void> =>
    eventually(() => expect(shown.map(({ view }) => view.sale?.[field])).toEqual(shown.map(() => time)));

  const early: Buyer[] = [];
  let postponed: { id: string; items: { id: string }[] };
  let opensAt: string;
  let later: string;

  it('a later opening waits for a second person, who must have seen it', async () => {
    opensAt = inMs(80_000);
    later = inMs(95_000);
    postponed = await api.armedSale([{ quota: 5 }], { opensAt });
    const { id } = postponed;
    early.push(api.buyer(), api.buyer(), api.buyer());
    const shown = early.map((buyer) => pageOf(buyer, id));
    const numbers = () => shown.map(({ view: { place } }) => place?.number);
    await eventually(() => expect(numbers()).toEqual(early.map(() => expect.any(Number))), { timeoutMs: 45_000 });
    const drawn = numbers();
    const changed = expectStatus(200, await patch(id, { opensAt: later }));
    expect(changed).toMatchObject({ opensAt, proposal: { changes: [{ field: 'opensAt', from: opensAt, to: later }] } });
    expect(await publicSale(id)).toMatchObject({ opensAt });
    const approve = (proposedAt: string) =>
      api.admin('approver', 'POST', `/sales/${id}/proposal/approve`, { proposedAt });
    expectStatus(409, await approve(opensAt));
    const approved = expectStatus(200, await approve(changed.proposal.proposedAt));
    expect(approved).toMatchObject({ opensAt: later });
    expect(approved).not.toHaveProperty('proposal');
    await allShow(shown, 'opensAt', later);
    expect(await publicSale(id)).toMatchObject({ opensAt: later });
    expect(numbers()).toEqual(drawn);
  });

  it('a sale that is prolonged sells after its first closing time, and one that is shortened stops', async () => {
    const firstEnd = inMs(30_000);
    const sale = await api.armedSale([{ quota: 5 }], { closesAt: firstEnd });
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    const closesAt = inMs(3_600_000);
    const shown = [pageOf(api.buyer(), sale.id), pageOf(api.buyer(), sale.id), pageOf(api.buyer(), sale.id)];
    await eventually(() => expect(shown.map(({ view }) => view.phase)).toEqual(['open', 'open', 'open']));
    expect(expectStatus(200, await patch(sale.id, { closesAt }))).toMatchObject({ state: 'OPEN', closesAt });
    await allShow(shown, 'closesAt', closesAt);
    expect(await publicSale(sale.id)).toMatchObject({ closesAt, endedAt: null });
    await eventually(() => expect(Date.now()).toBeGreaterThan(Date.parse(firstEnd) + 200), { timeoutMs: 40_000 });
    expectStatus(202, await api.buyer().reserve(sale.id, items));
    const lastEnd = inMs(6_000);
    expectStatus(200, await patch(sale.id, { closesAt: lastEnd }));
    await eventually(async () => expect(await publicSale(sale.id)).toMatchObject({ state: 'ENDED', endedAt: lastEnd }));
    expect((await api.call('POST', `/v1/sales/${sale.id}/entry-token`, { token: api.buyer().token })).body.code).toBe(
      'SALE_ENDED',
    );
  });

  it('the postponed sale opens at its new time', async () => {
    await eventually(() => expect(Date.now()).toBeGreaterThan(Date.parse(opensAt) + 200), { timeoutMs: 80_000 });
    const [buyer] = early as [Buyer];
    const items = [{ itemId: postponed.items[0]!.id, quantity: 1 }];
    const { token } = api.buyer();
    expect((await api.call('POST', `/v1/sales/${postponed.id}/entry-token`, { token })).body).toMatchObject({
      code: 'SALE_NOT_OPEN',
      opensAt: later,
    });
    await eventually(async () => expect((await publicSale(postponed.id)).state).toBe('OPEN'));
    expectStatus(202, await buyer.reserve(postponed.id, items));
  });
});
