import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { hashForLog } from '@floodgate/platform';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { inTime } from '../support/in-time.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

const patiently = { timeoutMs: 60_000 };

describe('promise: the units of a raffle go to the lowest numbers, and nobody can reserve them', () => {
  let platform: Platform;
  let api: Api;
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
  });
  afterAll(() => platform?.stop());

  /** The first line of each message to a buyer. The platform has no mail server, so messages go to the log. */
  const reported = ({ accountId }: Buyer): string[] =>
    readFileSync(path.join(platform.logDir, 'notification.log'), 'utf8')
      .split('\n')
      .filter((line) => line.includes(hashForLog(accountId)))
      .flatMap((line): { account: string; body: string }[] => JSON.parse(line).told ?? [])
      .filter(({ account }) => account === hashForLog(accountId))
      .map(({ body }) => body.split('\n')[0]!);

  it('3 people enter for 1 unit: number 1 cancels, number 2 pays, and number 3 is told that it is over', async () => {
    const buyers = [api.buyer(), api.buyer(), api.buyer()];
    const entryOf = async ({ token }: Buyer, saleId: string, body?: object) =>
      expectStatus(200, await api.call(body ? 'PUT' : 'GET', `/v1/sales/${saleId}/raffle/entry`, { token, body }));
    const { id, items } = await inTime(async (byMs) => {
      const terms = { mode: 'lottery', entriesCloseAt: new Date(byMs).toISOString() };
      const sale = await api.armedSale([{ quota: 1 }], terms);
      for (const buyer of buyers) await entryOf(buyer, sale.id, { itemId: sale.items[0]!.id });
      return sale;
    });
    const reserved = await buyers[0]!.reserve(id, [{ itemId: items[0]!.id, quantity: 1 }]);
    expect(reserved.body.code).toBe('NOT_ELIGIBLE');

    // The platform has no beacon, so it draws at the closing.
    await eventually(async () => expect((await entryOf(buyers[0]!, id)).number).not.toBeNull(), patiently);
    const numbers = await Promise.all(buyers.map(async (buyer) => (await entryOf(buyer, id)).number));
    const [first, second, third] = [1, 2, 3].map((number) => buyers[numbers.indexOf(number)]!) as [Buyer, Buyer, Buyer];
    const orderOf = async (buyer: Buyer): Promise<string> => {
      await eventually(async () => expect((await entryOf(buyer, id)).state).toBe('WON'), patiently);
      return (await entryOf(buyer, id)).reservationId;
    };
    const declined = await orderOf(first);
    expect(await entryOf(third, id)).toMatchObject({ state: 'WAITING', ahead: 1 });
    expectStatus(202, await first.cancel(declined));
    await second.pay(await orderOf(second));

    await eventually(() => expect(reported(third)).toEqual(['You haven’t won yet']), patiently);
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${id}/close`));
    await eventually(async () => {
      expect((await entryOf(third, id)).state).toBe('LOST');
      expect(reported(third)).toEqual(['You haven’t won yet', 'Sorry, you didn’t win this time']);
      expect(reported(second)).toContain('You won the raffle');
      expect(await api.audit(id)).toMatchObject({ verdict: 'clean', items: [{ sold: 1, held: 0, available: 0 }] });
    }, patiently);
  });
});
