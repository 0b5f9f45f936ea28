import { readFileSync } from 'node:fs';
import path from 'node:path';

import { Database } from '@floodgate/platform';
import { createDatabase, startService, type RunningService } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Client, type QueryResult } from 'pg';

import { itemOf, merchantOf, named, VoucherHarness } from '../../apps/order/src/support/voucher-harness.js';
import { AppModule } from '../../apps/promotion/src/app.module.js';
import { AuditLogStore } from '../../apps/promotion/src/audit-log/audit-log.store.js';
import { root } from '../architecture/source.js';
import { readRecording } from './released-data.js';

const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');
const stopSelling = read('deploy/server/config/restore/stop-selling.sql');
const quarantineCodes = read('deploy/server/config/restore/quarantine-codes.sql');

/** Runs SQL in a new session, and returns the rows of all statements as text, like psql. */
async function run(url: string, sql: string): Promise<string> {
  const client = new Client(url);
  await client.connect();
  const results: QueryResult[] = [await client.query(sql).finally(() => client.end())].flat();
  return results.flatMap(({ rows }) => rows.map((row) => Object.values(row).join('|'))).join('\n');
}

describe("a restore of today's data", () => {
  const name = 'reservations.enabled';
  let vouchers: VoucherHarness;
  let promotion: RunningService;
  beforeAll(async () => {
    vouchers = await VoucherHarness.start();
    promotion = await startService((urls) => AppModule.with(urls), undefined, vouchers.at.service.place);
  });
  afterAll(async () => {
    await promotion?.stop();
    await vouchers?.stop();
  });

  const apply = (sql: string) => run(promotion.place.databaseUrl, sql);
  const switches = () => promotion.client.request('read-switches', {});
  const set = (of: string, value: boolean) =>
    promotion.client.request('set-switch', { actor: { accountId: 'ann', roles: ['operator'] }, name: of, value });
  const auditOf = async (subject: string) =>
    (await promotion.get(AuditLogStore).page({ accountId: 'system', subject }, null, 10)).items;

  it('never sells a code that was unsold in the backup, even if its file is imported again', async () => {
    const sale = await vouchers.sale(named('a', 3));
    const earlier = await vouchers.paid(sale);
    const owned = await vouchers.fulfilled(earlier);
    expect(await apply(quarantineCodes)).toMatch(new RegExp(`${itemOf(sale)} .*2 quarantined`));
    expect(await apply(quarantineCodes)).toBe('');
    expect(await auditOf(itemOf(sale))).toMatchObject([
      { action: 'quarantine-codes', after: { codes: 2 }, intact: true },
    ]);

    expect(await vouchers.import(sale, [...named('a', 3), 'new'])).toMatchObject({ added: 1 });
    expect(await vouchers.fulfilled(await vouchers.paid(sale))).toEqual(['new']);
    const { at } = vouchers;
    const unlucky = at.reserved(sale);
    await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [unlucky.reservation]));
    expect(await at.state(unlucky)).toBe('CLOSED out-of-inventory');
    expect(await vouchers.fulfilled(earlier)).toEqual(owned);
  });

  it("lets a merchant remove one item's quarantined codes and import the unused ones, but not move them", async () => {
    const sale = await vouchers.sale(['sold']);
    await vouchers.fulfilled(await vouchers.paid(sale));
    await vouchers.import(sale, ['lost', 'unused']);
    const draft = vouchers.draft(sale.merchantId);
    await vouchers.importOld(draft, ['other']);
    await apply(quarantineCodes);

    const call = { actor: merchantOf(sale), part: 0 };
    const from = { saleId: sale.saleId, itemId: itemOf(sale) };
    const to = { saleId: draft.saleId, itemId: itemOf(draft) };
    expect(await promotion.client.request('move-codes', { ...call, from, to })).toMatchObject({ moved: 0 });
    expect(await promotion.client.request('remove-codes', { ...call, ...from })).toEqual({ removed: 2, isDone: true });
    expect(await vouchers.pool(draft)).toMatchObject({ free: 0, burned: 1 });
    await vouchers.import(sale, ['unused']);
    expect(await vouchers.fulfilled(await vouchers.paid(sale))).toEqual(['unused']);
  });

  it("sells codes that were released with the runbook's SQL", async () => {
    const sale = await vouchers.sale(['released']);
    await apply(quarantineCodes);
    const [, release] = /```sql(.*?)```/s.exec(read('docs/runbooks/procedures/restore-postgres.md'))!;
    await apply(release!.replace('ITEM_ID', itemOf(sale)));
    expect(await vouchers.fulfilled(await vouchers.paid(sale))).toEqual(['released']);
  });

  it('stops refunds from putting issued codes back on sale', async () => {
    const sale = await vouchers.sale(['returned']);
    await vouchers.fulfilled(await vouchers.paid(sale));
    await vouchers.at.database.query(`UPDATE code_pool SET on_refund = 'return' WHERE sale_id = $1`, [sale.saleId]);
    expect(await apply(quarantineCodes)).toContain(`Refunds of item ${itemOf(sale)}`);
    expect(await vouchers.pool(sale)).toMatchObject({ onRefund: 'burn' });
  });

  it('counts the codes of free wins as seen', async () => {
    await apply(`INSERT INTO orders.code_event (event, actor, owner) VALUES ('watched', 'system', 'win')`);
    await apply(quarantineCodes + quarantineCodes);
    expect(await apply(`SELECT event FROM orders.code_event WHERE owner = 'win' ORDER BY id`)).toBe('watched\nshown');
  });

  it('turns only selling off, with an audit entry, until an operator turns it on again', async () => {
    await set(name, false);
    await set(name, true);
    await set('line.calling', false);
    const before = await switches();
    await apply(stopSelling);
    const after = await switches();
    expect(after.values).toEqual({ [name]: false, 'line.calling': false });
    expect(after.version).toBeGreaterThan(before.version);
    expect(await auditOf(name)).toMatchObject([{ before: { value: true }, after: { value: false }, intact: true }]);
    expect(await set(name, false)).toMatchObject({ value: { changedBy: 'restore' } });
    expect(await set(name, true)).toMatchObject({ value: { value: true } });
  });

  it('works on a backup without switches, and overrules a gateway that remembers a later state', async () => {
    await promotion.get(Database).query('DELETE FROM switch');
    const known = { version: Math.floor(Date.now() / 1_000) - 60, values: { [name]: true } };
    await apply(stopSelling);
    expect((await promotion.client.request('read-switches', { known })).values).toEqual({ [name]: false });
  });
});

const releases: string[] = JSON.parse(read('test/released/releases.json'));
/** The previews before 1.0 had no restore command. */
const restorable = releases.slice(releases.indexOf('b19db84'));

it.each(restorable)(
  'a restore of release %s quarantines its codes, and warns about the draws it lacks',
  async (release) => {
    const { postgres, names } = readRecording(path.join(root, 'test/released', release), ['postgres', 'names']);
    const { url, drop } = await createDatabase();
    const idsOf = (...sales: string[]): string[] => sales.flatMap((sale) => names.sales[sale] ?? []);
    const undrawn = idsOf('raffle-open', 'announced', 'undrawn-line', 'queue-undrawn');
    const drawn = idsOf('raffle-drawn', 'raffle-ended', 'parcels', 'queue', 'queue-ended');
    const listedIn = (warnings: string): string[] => [...undrawn, ...drawn].filter((id) => warnings.includes(id));
    try {
      await run(url, postgres);
      expect(await run(url, quarantineCodes)).toContain('quarantined');
      expect(await run(url, `SELECT count(*) FROM orders.code WHERE state = 'FREE'`)).toBe('0');
      expect(listedIn(await run(url, stopSelling))).toEqual([]);

      // Every draw becomes due between the backup and the restore.
      await run(
        url,
        `UPDATE promotion.sale SET opens_at = 'epoch';
         UPDATE promotion.sale SET more_terms = more_terms || '{"entriesCloseAtMs": 1}' WHERE mode = 'lottery'`,
      );
      const warnings = await run(url, stopSelling);
      expect(listedIn(warnings)).toEqual(undrawn);
      expect(warnings).toContain(`raffle draw of sale ${names.sales['raffle-open']}`);
    } finally {
      await drop();
    }
  },
);
