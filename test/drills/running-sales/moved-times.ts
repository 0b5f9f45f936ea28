import { expect } from '@jest/globals';
import { createClient, openSale, type SaleSession } from '@floodgate/client';
import { expectStatus, type Api, type Buyer } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';

const inMs = (ms: number): string => new Date(Date.now() + ms).toISOString();
const untilAfter = (time: string): Promise<void> =>
  eventually(() => expect(Date.now()).toBeGreaterThan(Date.parse(time) + 200), { timeoutMs: 90_000 });
const patch = (api: Api, id: string, change: object) => api.admin('merchant', 'PATCH', `/sales/${id}`, change);
const publicSale = async (api: Api, id: string) => expectStatus(200, await api.call('GET', `/v1/sales/${id}`));
const entryOfNewcomer = async (api: Api, id: string) =>
  (await api.call('POST', `/v1/sales/${id}/entry-token`, { token: api.buyer().token })).body;

/** Runs a test while these buyers have the page of a sale open. */
async function withPages(
  buyers: Buyer[],
  saleId: string,
  test: (pages: SaleSession[]) => Promise<void>,
): Promise<void> {
  const pages = buyers.map(({ api, token }) =>
    openSale(createClient({ url: api.run.gatewayUrl, token: () => token }), saleId),
  );
  for (const page of pages) page.subscribe(() => undefined);
  try {
    await test(pages);
  } finally {
    for (const page of pages) page.close();
  }
}

const allShow = (pages: SaleSession[], field: 'opensAt' | 'closesAt', time: string): Promise<void> =>
  eventually(() => expect(pages.map(({ view }) => view.sale?.[field])).toEqual(pages.map(() => time)));

/** The numbers are drawn a minute before the opening, and an opening can be moved until 30 s before it. */
export async function expectPostponedOpening(api: Api): Promise<void> {
  const opensAt = inMs(70_000);
  const later = inMs(80_000);
  const { id, items } = await api.armedSale([{ quota: 5 }], { opensAt });
  const early = [api.buyer(), api.buyer(), api.buyer()];
  const path = `/v1/sales/${id}/queue-entry`;
  const body = { items: [{ itemId: items[0]!.id, quantity: 1 }] };
  for (const { token } of early) expectStatus(200, await api.call('PUT', path, { token, body }));
  const expectEntries = async (entry: Record<string, unknown>): Promise<void> => {
    for (const { token } of early) expect((await api.call('GET', path, { token })).body).toMatchObject(entry);
  };
  await eventually(() => expectEntries({ rank: expect.any(Number) }));
  await withPages(early, id, async (pages) => {
    const numbers = () => pages.map(({ view: { place } }) => place?.number);
    await eventually(() => expect(numbers()).toEqual(early.map(() => expect.any(Number))));
    const drawn = numbers();
    const changed = expectStatus(200, await patch(api, id, { opensAt: later }));
    expect(changed).toMatchObject({ opensAt, proposal: { changes: [{ field: 'opensAt', from: opensAt, to: later }] } });
    expect(await publicSale(api, id)).toMatchObject({ opensAt });
    const approve = (proposedAt: string) =>
      api.admin('approver', 'POST', `/sales/${id}/proposal/approve`, { proposedAt });
    expectStatus(409, await approve(opensAt));
    const approved = expectStatus(200, await approve(changed.proposal.proposedAt));
    expect(approved).toMatchObject({ opensAt: later });
    expect(approved).not.toHaveProperty('proposal');
    await eventually(async () => expect(await publicSale(api, id)).toMatchObject({ opensAt: later }));
    await untilAfter(opensAt);
    expect(await entryOfNewcomer(api, id)).toMatchObject({ code: 'SALE_NOT_OPEN', opensAt: later });
    await expectEntries({ state: 'WAITING' });
    // Waiting pages don't poll. They learn the new time when they check for their result, within five seconds.
    await allShow(pages, 'opensAt', later);
    expect(numbers()).toEqual(drawn);
  });
  await eventually(async () => expect((await publicSale(api, id)).state).toBe('OPEN'));
  await eventually(() => expectEntries({ state: 'ORDERED' }));
}

export async function expectMovedClosing(api: Api): Promise<void> {
  const firstEnd = inMs(40_000);
  const { id, items } = await api.armedSale([{ quota: 5 }], { closesAt: firstEnd });
  const closesAt = inMs(3_600_000);
  await withPages([api.buyer(), api.buyer(), api.buyer()], id, async (pages) => {
    await eventually(() => expect(pages.map(({ view }) => view.phase)).toEqual(['open', 'open', 'open']));
    expect(expectStatus(200, await patch(api, id, { closesAt }))).toMatchObject({ state: 'OPEN', closesAt });
    await allShow(pages, 'closesAt', closesAt);
  });
  expect(await publicSale(api, id)).toMatchObject({ closesAt, endedAt: null });
  await untilAfter(firstEnd);
  expectStatus(202, await api.buyer().reserve(id, [{ itemId: items[0]!.id, quantity: 1 }]));
  // A new end must be at least 5 s ahead when the request arrives.
  const lastEnd = inMs(10_000);
  expectStatus(200, await patch(api, id, { closesAt: lastEnd }));
  await eventually(async () => expect(await publicSale(api, id)).toMatchObject({ state: 'ENDED', endedAt: lastEnd }));
  expect(await entryOfNewcomer(api, id)).toMatchObject({ code: 'SALE_ENDED' });
}
