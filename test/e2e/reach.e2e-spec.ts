import { createHmac } from 'node:crypto';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { inTime } from '../support/in-time.js';
import { startPlatform, type Platform } from '../support/platform.js';

const patiently = { timeoutMs: 90_000 };
const shop = { name: 'Lantern', checkoutUrl: 'https://lantern.example/drop?order={orderId}' };

let platform: Platform;
let api: Api;
beforeAll(async () => {
  platform = await startPlatform({
    mailbox: true,
    serviceEnv: () => Promise.resolve({ gateway: { SHOP_LOGIN_MERCHANTS: 'm-test' } }),
  });
  api = new Api(platform.run);
  expectStatus(200, await api.admin('merchant', 'PUT', '/shop', shop));
});
afterAll(() => platform?.stop());

function shopToken(sub: string, email?: string): string {
  const parts = [{ alg: 'HS256' }, { sub, email, exp: Math.floor(Date.now() / 1_000) + 3_600 }];
  const text = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
  return `${text}.${createHmac('sha256', platform.run.shopLoginSecret!).update(text).digest('base64url')}`;
}

async function join(saleId: string, token: string): Promise<{ notifiedBy?: string }> {
  const body = { items: [{ itemId: `${saleId}-1`, quantity: 1 }] };
  return expectStatus(200, await api.call('PUT', `/v1/sales/${saleId}/queue-entry`, { token, body }));
}

async function enter(saleId: string, token: string): Promise<void> {
  const body = { itemId: `${saleId}-1` };
  expectStatus(200, await api.call('PUT', `/v1/sales/${saleId}/raffle/entry`, { token, body }));
}

const raffleUntil = (atMs: number): ReturnType<Api['armedSale']> =>
  api.armedSale([{ quota: 1 }], { mode: 'lottery', entriesCloseAt: new Date(atMs).toISOString() });

const expectPreflight = (saleId: string, row: object): Promise<void> =>
  eventually(async () => {
    const { rows } = expectStatus(200, await api.admin('merchant', 'GET', `/sales/${saleId}/preflight`));
    expect(rows.find(({ check }: { check: string }) => check === 'winners')).toMatchObject(row);
  }, patiently);

const expectPayLink = (address: string, saleId: string): Promise<void> =>
  eventually(async () => {
    const mails = (await (await fetch(`${platform.run.mailbox!.url}/mails`)).json()) as {
      to: string[];
      text: string;
    }[];
    const texts = mails.filter(({ to }) => to.includes(address)).map(({ text }) => text);
    expect(texts.join('\n')).toMatch(new RegExp(`https://lantern.example/drop\\?order=${saleId}\\.[\\w-]+\\s`));
  }, patiently);

it("the preflight notices that a shop's tokens have no email address", async () => {
  const { id } = await raffleUntil(Date.now() + 300_000);
  await expectPreflight(id, { reason: 'no-email-seen' });
  await enter(id, shopToken('customer-1'));
  await expectPreflight(id, { reason: 'entrants-without-email', params: { unreachable: 1, sampled: 1 } });
});

it("promise: a raffle's winner is emailed at the token's address, with a link to the shop's checkout", async () => {
  const saleId = await inTime(async (byMs) => {
    const { id } = await raffleUntil(byMs);
    await enter(id, shopToken('customer-2', 'ann@buyers.example'));
    return id;
  });
  await expectPayLink('ann@buyers.example', saleId);
});

it("promise: a queue's entries say who will tell the winner, and the email arrives", async () => {
  const { id } = await api.armedSale([{ quota: 1 }]);
  const first = api.buyer();
  const { reservationId } = expectStatus(
    202,
    await first.reserveUntilDecided(id, [{ itemId: `${id}-1`, quantity: 1 }]),
  );
  await first.until(reservationId, ['ORDERED']);

  const withEmail = shopToken('customer-3', 'bo@buyers.example');
  const withoutEmail = shopToken('customer-4');
  await eventually(async () => expect((await join(id, withEmail)).notifiedBy).toBe('email'), patiently);
  expect(await join(id, withoutEmail)).not.toHaveProperty('notifiedBy');
  await expectPreflight(id, { reason: 'entrants-without-email', params: { unreachable: 1, sampled: 2 } });

  expectStatus(200, await api.admin('merchant', 'PUT', '/shop', { ...shop, notifiesWinners: true }));
  await expectPreflight(id, { reason: 'passed' });
  await eventually(async () => {
    const entry = await api.call('GET', `/v1/sales/${id}/queue-entry`, { token: withoutEmail });
    expect(entry.body.notifiedBy).toBe('shop');
  }, patiently);

  expectStatus(202, await first.cancel(reservationId));
  await expectPayLink('bo@buyers.example', id);
});

it('promise: the shop is asked to remind a customer who has no email address, before the sale is armed', async () => {
  expectStatus(200, await api.admin('merchant', 'PUT', '/shop', { ...shop, notifiesWinners: true }));
  // Reminders leave 15 minutes before the opening, and arming begins at 10.
  const [opensAt, closesAt] = [14, 60].map((minutes) => new Date(Date.now() + minutes * 60_000).toISOString());
  const input = api.saleInput([{}], { firstCome: true, opensAt, closesAt });
  const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', input));
  expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/submit`));
  expectStatus(200, await api.admin('approver', 'POST', `/sales/${id}/approve`));

  const reminder = await api.call('PUT', `/v1/sales/${id}/reminder`, { token: shopToken('customer-5') });
  expect(expectStatus(200, reminder)).toMatchObject({ notifiedBy: 'shop' });
  await eventually(async () => {
    const { items } = expectStatus(200, await api.admin('merchant', 'GET', '/events?feed=reminders&after=0'));
    expect(items).toMatchObject([
      { type: 'reminder.due', data: { accountId: 'customer-5', sale: { id, state: 'APPROVED' } } },
    ]);
  }, patiently);
});
