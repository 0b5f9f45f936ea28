import { randomInt } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { orderNumber } from '@floodgate/contracts';
import { expect } from '@jest/globals';
import { eventually } from '../eventually.js';
import { pendingReview } from '../operations/household-review.js';
import { abandoned, ordered, withdrawnFrom } from '../operations/order-operations.js';
import type { RecordsStage } from './records-cases.js';

/** A paid order that the list has. */
async function listed({ api, ended }: Pick<RecordsStage, 'api' | 'ended'>): Promise<string> {
  const { buyer, id } = await ordered(api);
  await buyer.pay(id);
  await eventually(async () => expect((await ended(0, `orders list --search ${id}`)).out).toContain(id));
  return id;
}

/** The commands for orders. */
export const orderCases = (
  stage: () => Pick<RecordsStage, 'api' | 'dir' | 'ended'>,
): Record<string, () => Promise<void>> => ({
  'orders list': async () => {
    const { api, ended } = stage();
    const { buyer, id } = await ordered(api);
    const ofSale = `orders list --sale ${id.split('.')[0]}`;
    expect((await ended(0, ofSale)).out).not.toContain(id);
    expect((await ended(0, `${ofSale} --all`)).out).toContain(id);
    await buyer.pay(id);
    const list = `orders list --search ${buyer.accountId} --state PAID --delivery open`;
    await eventually(async () => expect((await ended(0, list)).out).toContain(`${id}  `));
    expect((await ended(0, `${list} --until 2026-01-01T00:00:00Z`)).out).not.toContain(id);
    expect((await ended(1, 'orders list --sale no-such-sale')).err).toContain('NOT_FOUND');
  },
  'orders export': async () => {
    const { dir, ended } = stage();
    const id = await listed(stage());
    const file = path.join(dir, 'orders.csv');
    expect((await ended(0, `orders export ${file} --search ${id}`)).out).toMatch(/^1 order in 1 row, saved to /m);
    expect(readFileSync(file, 'utf8')).toContain(`${id},`);
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect((await ended(2, `orders export ${file}`)).err).toContain('already exists');
    expect((await ended(2, `orders export ${dir}/orders.pdf`)).err).toContain('.csv or .xlsx');
  },
  'orders reviews': async () => {
    const { api, ended } = stage();
    const { id, saleId, version, orders } = await pendingReview(api);
    expect((await ended(0, `orders reviews --sale ${saleId}`)).out).toMatch(new RegExp(`${id} +${version} +2 +2`));
    expect((await ended(0, `orders list --review ${id}`)).out).toContain(orders[1]!.id);
  },
  'orders release': async () => {
    const { api, ended } = stage();
    const { id, version } = await pendingReview(api);
    await ended(1, `orders ship --order ${id}`);
    expect((await ended(0, `orders release ${id} ${version}`)).out).toContain(`${id} is released`);
    await ended(0, `orders ship --order ${id}`);
  },
  'orders keep': async () => {
    const { api, ended } = stage();
    const { id, version } = await pendingReview(api);
    const keep = `orders keep ${id} ${version} ${id} --reason reseller`;
    const merchant = { env: { FLOODGATE_TOKEN: api.as('m-test', 'merchant') } };
    expect((await ended(0, `${keep} --dry-run`, merchant)).out).toContain('waiting for 0 of 1 unit');
    expect((await ended(0, `${keep} --yes`, merchant)).out).toContain('refunding 1 order now');
  },
  'orders ship': async () => {
    const { dir, ended } = stage();
    const id = await listed(stage());
    const file = path.join(dir, 'courier.csv');
    const number = `JD${randomInt(1e12)}`;
    writeFileSync(file, `order,tracking number\n${id},${number}\nno-such-order,1\n`);
    expect((await ended(1, `orders ship --file ${file} --carrier DHL`)).out).toMatch(
      /^line 3: .+\n1 shipped, 0 unchanged, 1 refused$/m,
    );
    expect((await ended(0, `orders list --search ${number} --delivery shipped`)).out).toContain(id);
    expect((await ended(0, `orders ship --order ${id} --step undo`)).out).toContain('1 undone');
    await ended(2, 'orders ship');
  },
  'orders show': async () => {
    const { api, ended } = stage();
    const { buyer, id } = await ordered(api);
    const { out } = await ended(0, `orders show ${id}`);
    expect(out).toMatch(new RegExp(`^buyer +${buyer.accountId}$`, 'm'));
    expect(out).toMatch(/^state +ORDERED$/m);
    const paid = await listed(stage());
    expect((await ended(0, `orders show ${orderNumber(paid)}`)).out).toContain(paid);
    expect((await ended(0, `orders show ${orderNumber(id)}`)).out).toContain(id);
    expect((await ended(1, 'orders show no-such-order')).err).toContain('NOT_FOUND');
  },
  'orders explain': async () => {
    const { api, ended } = stage();
    const { buyer, id } = await ordered(api);
    await buyer.pay(id);
    await ended(2, `orders refund ${id} --reason scratched --amount 0.505 --yes`);
    expect((await ended(1, `orders refund ${id} --reason scratched --amount 9 --yes`)).err).toContain('Only 2.50 GBP');
    expect((await ended(0, `orders refund ${id} --reason scratched --amount 0.5 --yes`)).out).toBe(
      `refunding 0.50 GBP of ${id}; the buyer keeps the order. 2.00 GBP can still be refunded\n`,
    );
    const support = { roles: ['support'] };
    await eventually(async () =>
      expect((await ended(0, `orders explain ${id}`, support)).out).toMatch(
        /reserved 1 x Item 1[^]*to be paid by[^]*began to pay with sandbox[^]*paid with 2\.50 GBP[^]*0\.50 GBP began: scratched[^]*returned 0\.50 GBP/,
      ),
    );
    expect((await ended(0, `orders show ${id}`, support)).out).toMatch(/^partial refund +0\.50 GBP, \d/m);
  },
  'person explain': async () => {
    const { api, ended } = stage();
    const { buyer, id } = await ordered(api);
    const [saleId] = id.split('.');
    const support = { roles: ['support'] };
    expect((await ended(0, `person explain ${buyer.accountId}`, support)).out).toContain(id);
    const { out } = await ended(0, `person explain somebody-else --sale ${saleId}`, support);
    expect(out).toMatch(/no order in this sale[^]*Item 1 was sold out/);

    const loser = api.buyer();
    const entry = { token: loser.token, body: { items: [{ itemId: `${saleId}-1`, quantity: 1 }] } };
    expect((await api.call('PUT', `/v1/sales/${saleId}/queue-entry`, entry)).status).toBe(200);
    expect((await ended(0, `person explain ${loser.accountId}`, support)).out).toMatch(
      /^outcome +sold out before their turn; still waiting\nasked for +1 x Item 1[^]*^rank +\d[^]*mail/m,
    );
  },
  'person end-logins': async () => {
    const { out } = await stage().ended(0, 'person end-logins phone-owner --reason called');
    expect(out).toBe('phone-owner is logged out everywhere\n');
  },
  'person reset-unpaid': async () => {
    const { api, ended } = stage();
    const { buyer, saleId, reservationId } = await abandoned(api);
    await buyer.until(reservationId, ['RELEASED']);
    const { out } = await ended(0, `person reset-unpaid ${buyer.accountId} ${saleId} --reason called`);
    expect(out).toContain('0 abandoned, 0 open, limit 1; can make 1 more');
  },
  'orders answer-withdrawal': async () => {
    const { api, ended } = stage();
    const id = await withdrawnFrom(api);
    expect((await ended(1, `orders answer-withdrawal ${id} 2`)).err).toContain('NOT_FOUND');
    expect((await ended(0, `orders answer-withdrawal ${id} 1`)).out).toBe(`Withdrawal 1 of ${id} is answered\n`);
  },
  'orders settle-withdrawal': async () => {
    const { api, ended } = stage();
    const id = await withdrawnFrom(api);
    const settle = `orders settle-withdrawal ${id} 1`;
    expect((await ended(0, `${settle} --dry-run`)).out).toContain(`Withdrawal 1 of ${id} would refund 2.50 GBP`);
    expect((await ended(0, `${settle} --yes`)).out).toMatch(/is settled with 2\.50 GBP\n[^]*^Back on sale: .*=1$/m);
  },
  'orders refund': async () => {
    const { api, dir, ended } = stage();
    const { buyer, id } = await ordered(api);
    expect((await ended(2, `orders refund ${id} --reason broken --yes`)).err).toContain('--restock');
    await ended(2, `orders refund ${id} --reason broken --restock --missing --yes`);
    const refund = `orders refund ${id} --reason broken --missing --yes`;
    expect((await ended(1, refund)).err).toContain('INVALID_TRANSITION');
    await buyer.pay(id);
    const { out } = await ended(0, refund);
    expect(out).toBe(`${id} is being refunded: 2.50 GBP. Its units are written off\n`);
    await buyer.until(id, ['RELEASED']);
    expect((await ended(0, refund)).out).toBe(out);
    expect((await ended(0, `orders show ${id}`)).out).toMatch(/^refund +2\.50 GBP, \d/m);

    // All records agree about the refund: audit, export, and the provider's statement.
    const saleId = id.split('.')[0]!;
    const records = path.join(dir, 'refunded');
    const patiently = { timeoutMs: 60_000 };
    await eventually(async () => expect(await api.audit(saleId)).toMatchObject({ verdict: 'clean' }), patiently);
    await ended(0, `sale export ${saleId} --out ${records}`);
    await ended(0, `sale verify ${records}`, { apart: true }); // Only the built command has the verifier.
    await eventually(() => ended(0, 'payments reconcile'), patiently);
  },
  'orders extend': async () => {
    const { api, ended } = stage();
    const { id } = await ordered(api);
    const payBy = new Date(Date.now() + 86_400_000).toISOString();
    const { out } = await ended(0, `orders extend ${id} ${payBy} --reason payday --yes`);
    expect(out).toBe(`${id} can be paid until ${payBy}\n`);
  },
  'orders cancel': async () => {
    const { api, ended } = stage();
    const { buyer, id } = await ordered(api);
    expect((await ended(0, `orders cancel ${id} --reason asked --yes`)).out).toBe(`${id} is cancelled\n`);
    expect(await buyer.until(id, ['RELEASED'])).toMatchObject({ reason: 'cancelled-by-buyer' });
  },
});
