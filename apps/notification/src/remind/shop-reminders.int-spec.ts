import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { MessageBody, StoredSaleState } from '@floodgate/contracts';
import { Database, Jobs, Outbox } from '@floodgate/platform';
import { callOf, neverStopping, rowsRead, startService, type RunningService } from '@floodgate/platform/testing';
import { AppModule } from '../app.module.js';
import { noteSaleMerchants } from '../sale/sale-merchants.js';
import { SaleStore } from '../sale/sale.store.js';
import { listsSql } from './reminder-sql.js';
import { mailsPerPlan } from './schedule.js';
import { ShopRemindersJob } from './shop-reminders.job.js';

let service: RunningService;
beforeAll(async () => {
  service = await startService((urls) => AppModule.with(urls));
  await service.get(Jobs).stop();
});
afterAll(() => service?.stop());

const week = 7 * 24 * 60;
let version = 0;

function schedule(saleId: string, opensInMinutes: number, state: StoredSaleState = 'APPROVED') {
  const opensAtMs = Date.now() + opensInMinutes * 60_000;
  const times = { opensAtMs, closesAtMs: opensAtMs + 3_600_000 };
  return service.get(SaleStore).noteChange({ saleId, version: ++version, state, ...times });
}

const ask = (saleId: string, accountId: string, shopNotifies = true) =>
  service.client.request('set-reminder', { saleId, accountId, mail: null, shopNotifies });

/** Runs the job on two instances at once. @returns the messages for shops */
async function passedOn(): Promise<MessageBody<'remind-through-shop'>[]> {
  const add = jest.spyOn(service.get(Outbox), 'add');
  await Promise.all([1, 2].map(() => service.get(ShopRemindersJob).run(neverStopping)));
  const bodies = add.mock.calls.flatMap((call) => call[2] as MessageBody<'remind-through-shop'>[]);
  add.mockRestore();
  return bodies;
}

describe('on a platform without email', () => {
  it('only a shop that notifies its buyers has reminders', async () => {
    expect(await ask('Any', 'ann', false)).toMatchObject({ reason: 'no-mail' });
    expect(await ask('Any', 'ann')).toMatchObject({ value: { state: 'waiting', notifiedBy: 'shop' } });
  });

  it('the shop hears once of each reminder, and of each change that makes it wrong', async () => {
    const saleId = 'Moving';
    await ask(saleId, 'ann');
    for (const [minutes, state, kinds] of [
      [20, 'APPROVED', []],
      [14, 'APPROVED', ['reminder']],
      [week, 'APPROVED', ['moved']],
      [10, 'APPROVED', ['moved']],
      [10, 'WITHDRAWN', ['called-off']],
    ] as const) {
      await schedule(saleId, minutes, state);
      expect([...(await passedOn()), ...(await passedOn())]).toEqual(
        kinds.map((kind) => ({ saleId, saleVersion: version, kind, accountIds: ['ann'] })),
      );
    }
  });

  it('the shop hears nothing of a buyer who has cancelled or was erased', async () => {
    const saleId = 'Private';
    await schedule(saleId, 10);
    for (const accountId of ['bob', 'cid', 'dee']) await ask(saleId, accountId);
    const actor = { accountId: 'bob', roles: ['buyer' as const] };
    await service.client.request('deleteReminder', callOf({ actor, path: { saleId } }));
    expect(await service.client.request('find-buyer-contact', { accountId: 'cid' })).toMatchObject({
      'notification.reminder': [{ sale_id: saleId, channel: 'shop' }],
    });
    await service.client.request('erase-buyer-contact', { accountId: 'cid' });
    expect(await passedOn()).toMatchObject([{ accountIds: ['dee'] }]);
  });

  it('a reminder alone makes its buyer a customer of the shop, so an erasure cannot mix up two shops', async () => {
    await noteSaleMerchants(service.get(Database), [{ saleId: 'AtMall', merchantId: 'mall' }]);
    await ask('AtMall', '42');
    const found = await service.client.request('find-contact-merchants', { accountId: '42' });
    expect(found).toEqual({ merchantIds: ['mall'] });
  });

  it('a long list goes out in one run, with each buyer once', async () => {
    await schedule('Long', 10);
    await service.get(Database).query(
      `INSERT INTO reminder (sale_id, account_id, token, channel)
       SELECT 'Long', 'b' || n, 'Long' || n, 'shop' FROM generate_series(1, 2500) AS n`,
    );
    const accountIds = (await passedOn()).flatMap((body) => body.accountIds);
    expect([accountIds.length, new Set(accountIds).size]).toEqual([2_500, 2_500]);
  });
});

it.each([
  ['shop', 60, 0],
  ['shop', 10, mailsPerPlan],
  ['email', 10, mailsPerPlan],
] as const)(
  'planning for the channel %s, %i minutes ahead, reads %i rows of a long list',
  async (channel, minutes, rows) => {
    const database = service.get(Database);
    const saleId = `Planned${channel}${minutes}`;
    await schedule(saleId, minutes);
    await database.query('TRUNCATE reminder');
    await database.query(
      `INSERT INTO reminder (sale_id, account_id, token, channel) SELECT $1, n, n, $2 FROM generate_series(1, 20000) AS n`,
      [saleId, channel],
    );
    await database.query('ANALYZE reminder');
    const read = await rowsRead(database, () => database.query(listsSql(channel)));
    // Each counts twice, as an index entry and as a row.
    expect(read.get('reminder')).toBe(2 * rows);
  },
);
