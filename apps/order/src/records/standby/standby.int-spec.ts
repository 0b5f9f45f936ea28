import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { SaleExportHarness } from '../../support/sale-export-harness.js';
import { Standby } from './standby.js';

let exports: SaleExportHarness;
beforeAll(async () => {
  exports = await SaleExportHarness.start();
}, 60_000);
afterAll(() => exports.stop());

const ledgerIn = (folder: string): string => readFileSync(path.join(folder, 'ledger.ndjson'), 'utf8');

// test/drills/servers.drill-spec.ts has a real standby.
describe('a standby', () => {
  it('gives an export of a selling sale whose chain is that of the primary', async () => {
    const { at } = exports;
    const sale = await at.sale();
    await at.order(sale);
    jest.spyOn(at.service.get(Standby), 'either').mockImplementationOnce((withStandby) =>
      withStandby(async () => {
        // These orders come after the export has sealed the ledger, and before its snapshot.
        await Promise.all([at.order(sale), at.order(sale)]);
        return at.database;
      }),
    );
    const folder = await exports.exported(sale.saleId);
    expect(await exports.findingsOf(folder)).toBe('');
    expect(ledgerIn(folder).match(/"HOLD"/g)).toHaveLength(3);
    expect(ledgerIn(await exports.exported(sale.saleId))).toBe(ledgerIn(folder));
  });

  it.each([
    ['no standby', (url: string) => url],
    ['no database', (url: string) => `${url}-missing`],
  ])('leaves the read to the primary if its address leads to %s', async (_what, change) => {
    const { database } = exports.at;
    const standby = new Standby(database, change(database.options.url));
    expect(await standby.read(async (from) => from === database)).toBe(true);
    await standby.onApplicationShutdown();
  });
});
