import { expect, it } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { expectStatus, signToken } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import type { Surroundings } from './surroundings.js';

/** Every printable ASCII character. This includes all separators that a record, a URL or a file may use. */
const everyCharacter = String.fromCharCode(...Array.from({ length: 95 }, (_, at) => 32 + at));

/** Long, because the machine may be busy. */
const patiently = { timeoutMs: 90_000 };

export function accountTests(world: () => Surroundings): void {
  async function exportedOrders(saleId: string): Promise<unknown[]> {
    const { api } = world();
    const lines: string[] = [];
    for (let cursor: string | null = ''; cursor !== null;) {
      const page: { file: string; text: string; nextCursor: string | null } = expectStatus(
        200,
        await api.admin('auditor', 'GET', `/sales/${saleId}/export?cursor=${cursor}`),
      );
      if (page.file === 'orders.ndjson') lines.push(...page.text.trim().split('\n'));
      cursor = page.nextCursor;
    }
    return lines.map((line) => JSON.parse(line) as unknown);
  }

  it.each([
    ['every printable character', (unique: string) => `${everyCharacter}${unique}`],
    ['the name of a stock move', (unique: string) => `@lane0${unique}|`],
    ['255 characters', (unique: string) => `auth0|${unique}`.padEnd(255, '|')],
  ])('an account with %s buys, pays, gets mail, and is found and blocked', async (_, nameOf) => {
    const { api, mail, platform } = world();
    const unique = randomUUID();
    const accountId = nameOf(unique);
    const email = `ann+${unique}@shop.example`;
    const token = signToken(platform.run.jwtSecret, accountId, ['buyer'], { email });
    const buyer = Object.assign(api.buyer(accountId), { token });
    expectStatus(200, await api.call('PUT', '/v1/me/messages', { token, body: { language: 'zh-CN' } }));
    const sale = await api.armedSale([{ quota: 5, perAccount: 2 }], {
      limits: { perAccount: 2 },
      audience: { accounts: [accountId] },
    });
    const items = [{ itemId: sale.items[0]!.id, quantity: 2 }];
    const { reservationId: id } = expectStatus(202, await buyer.reserve(sale.id, items, { key: 'k' }));
    expect(expectStatus(202, await buyer.reserve(sale.id, items, { key: 'k' })).reservationId).toBe(id);
    await buyer.until(id, ['ORDERED']);
    expect((await buyer.reserve(sale.id, items)).body.code).toBe('LIMIT_REACHED');
    await buyer.pay(id);
    const mails = () => mail.mails.filter(({ to }) => to.includes(email)).map(({ text }) => text);
    await eventually(() => expect(mails()).toHaveLength(2), patiently);
    for (const text of mails()) expect(text).toContain(id);

    const orders = expectStatus(200, await api.admin('merchant', 'GET', `/sales/${sale.id}/orders`));
    expect(orders.items).toEqual([expect.objectContaining({ id, accountId, state: 'PAID' })]);
    const mine = expectStatus(200, await api.call('GET', '/v1/me/orders', { token: buyer.token }));
    expect(mine.items).toEqual([expect.objectContaining({ id })]);
    const why = expectStatus(200, await api.call('GET', `/v1/reservations/${id}/explain`, { token: buyer.token }));
    expect(why.entries.map(({ entry }: { entry: string }) => entry)).toEqual(['HOLD', 'SELL']);
    // An export names accounts by pseudonyms.
    expect(await exportedOrders(sale.id)).toEqual([
      expect.objectContaining({ id, state: 'PAID', account: expect.stringMatching(/^[0-9a-f]{32}$/) }),
    ]);
    await eventually(async () => expect(await api.audit(sale.id)).toMatchObject({ verdict: 'clean' }), patiently);

    const path = `/block-list/${encodeURIComponent(accountId)}`;
    expect(expectStatus(200, await api.admin('operator', 'PUT', path, { reason: 'bot' }))).toMatchObject({ accountId });
    expect((await buyer.reserve(sale.id, items)).body.code).toBe('BUYER_BLOCKED');
    expectStatus(204, await api.admin('operator', 'DELETE', path));
  });
}
