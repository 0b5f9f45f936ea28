import { expect, it } from '@jest/globals';
import { execFile } from 'node:child_process';
import path from 'node:path';
import { expectStatus } from '../../support/api.js';
import type { Surroundings } from './surroundings.js';

export function tlsTests(world: () => Surroundings): void {
  it('a buyer can reserve a unit', async () => {
    const { api } = world();
    const sale = await api.armedSale([{ quota: 1 }]);
    const buyer = api.buyer();
    const reserved = await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]);
    await buyer.until(expectStatus(202, reserved).reservationId, ['ORDERED']);
  });

  it('a service refuses a server whose certificate has an unknown authority', async () => {
    const env = { PATH: process.env['PATH'], DATABASE_URL: world().databaseUrl, PGSSLMODE: 'verify-full' };
    const output = await new Promise<string>((resolve) => {
      const child = execFile(
        process.execPath,
        [path.resolve('dist/order/main.js'), 'migrate'],
        { env },
        (_error, ...texts) => resolve(texts.join('')),
      );
      // The command would try again for ever, so the test stops it.
      child.stdout!.on('data', (text: string) => /certificate/.test(text) && child.kill());
    });
    expect(output).toMatch(/self-signed certificate/);
    expect(output).not.toContain('the schema is current');
  });
}
