import { expect, it } from '@jest/globals';
import pg from 'pg';

import { expectStatus, type Api } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { exportOf, verdictOn } from './exports.js';
import type { Names } from './released-data.js';

const patience = { timeoutMs: 60_000 };

/** A platform that was started on a release's data. */
interface Restored {
  names: Names;
  api: () => Api;
  postgresUrl: () => string;
  /** Cancels a named order, and then that of each winner but the last. @returns the last winner's order */
  passOn: (sale: string, holder: string, ...winners: string[]) => Promise<string>;
}

/** Declares the tests that continue the sales which releases from 1.4.0 on have. */
export function continueSalesOf14(restored: Restored): void {
  continueSaleTypes(restored);
  continueWins(restored);
  continueExclusions(restored);
}

const staffRead = async (api: Api, path: string): Promise<any> =>
  expectStatus(200, await api.admin('merchant', 'GET', path));

function continueSaleTypes({ names, api, passOn }: Restored): void {
  it('sells a returned unit of its first-come sale to the next request, and starts no queue', async () => {
    const { saleId, accountId, orderId } = names.orders['first-come-unpaid']!;
    const buyer = api().buyer();
    const items = [{ itemId: `${saleId}-1`, quantity: 1 }];
    const entry = await api().call('PUT', `/v1/sales/${saleId}/queue-entry`, { token: buyer.token, body: { items } });
    expect(entry.body).toMatchObject({ reason: 'sale-is-first-come' });
    expectStatus(202, await api().buyer(accountId).cancel(orderId));
    const reserved = await eventually(async () => expectStatus(202, await buyer.reserve(saleId, items)), patience);
    await buyer.until(reserved.reservationId, ['ORDERED']);
  });

  it('gives a waiting buyer an extra only together with a main item', async () => {
    const saleId = names.sales['extras']!;
    const { items } = await staffRead(api(), `/orders/${await passOn('extras', 'with-extra', 'waits-with-extra')}`);
    expect(items).toMatchObject([{ itemId: `${saleId}-1` }, { itemId: `${saleId}-2` }]);
    expect(verdictOn(await exportOf(api(), saleId))).toEqual({ exit: 0, lines: ['verified'] });
  });

  it('serves the waitlist of a closed sale, and opens the copy with what is left once it has ended', async () => {
    const copy = `/sales/${names.sales['waiting-copy']}`;
    await passOn('outlasting', 'outlasting-unpaid', 'outlasting-first');
    expect(await staffRead(api(), copy)).toMatchObject({ state: 'APPROVED' });
    expectStatus(200, await api().admin('merchant', 'POST', `/sales/${names.sales['outlasting']}/close`));
    const opened = { state: 'OPEN', items: [{ quota: 0 }, { quota: 2 }] };
    await eventually(async () => expect(await staffRead(api(), copy)).toMatchObject(opened), patience);
  });
}

function continueWins({ names, api, postgresUrl, passOn }: Restored): void {
  it('gives a win the name that its item got while the buyer waited', async () => {
    const orderId = await passOn('renamed', 'before-the-renaming', 'renamed-waits');
    expect(await staffRead(api(), `/orders/${orderId}`)).toMatchObject({ items: [{ title: 'Size 44' }] });
  });

  it('reminds the winner who is still owed a reminder, and not the one who has had it', async () => {
    const [owed, had] = ['not-reminded', 'reminded'].map((name) => names.orders[name]!.orderId);
    const { after } = await staffRead(api(), '/events?feed=wins');
    const sql = new pg.Pool({ connectionString: postgresUrl() });
    await sql
      .query(
        `WITH near AS (UPDATE orders.orders SET created_at = now() - interval '11 hours', pay_by = now() + interval '1 hour' WHERE rid = ANY ($1))
         UPDATE orders.payment_reminder SET check_at = now() WHERE rid = ANY ($1)`,
        [[owed, had]],
      )
      .finally(() => sql.end());
    await eventually(async () => {
      const { items } = await staffRead(api(), `/events?feed=wins&after=${after}&limit=100`);
      const reminders = items.filter(({ type }: { type: string }) => type === 'order.payment-due');
      expect(reminders).toMatchObject([{ data: { id: owed } }]);
    }, patience);
  });
}

function continueExclusions({ names, api }: Restored): void {
  const exclusionsOf = async (saleId: string | undefined): Promise<{ id: string }[]> =>
    (await staffRead(api(), `/exclusions?saleId=${saleId}`)).items;

  it('copies an exclusion without its erased buyer', async () => {
    const { id } = expectStatus(201, await api().admin('merchant', 'POST', '/sales', api().saleInput([{}])));
    const source = { fromSaleId: names.sales['excluding-session'] };
    expectStatus(200, await api().admin('merchant', 'POST', `/sales/${id}/exclusions/copy`, source));
    expect(await exclusionsOf(id)).toMatchObject([{ accountIds: ['excluded-winner'] }]);
  });

  it('undoes an exclusion in the later session that it reached, but not in a copy', async () => {
    const saleId = names.sales['excluding-session'];
    const [exclusion] = await exclusionsOf(saleId);
    const path = `/sales/${saleId}/exclusions/${exclusion!.id}`;
    expectStatus(200, await api().admin('merchant', 'POST', `${path}/undo`, { reason: 'A mistake.' }));
    await eventually(
      async () => expect(await exclusionsOf(names.sales['later-session'])).toMatchObject([{ state: 'undone' }]),
      patience,
    );
    expect(await exclusionsOf(names.sales['copy-with-exclusions'])).toMatchObject([{ state: 'active' }]);
  });
}
