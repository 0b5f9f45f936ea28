import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@jest/globals';
import { expectStatus, type Api } from '../api.js';
import type { RecordsStage } from './records-cases.js';

const times = { opensAt: '2090-01-01T10:00:00.000Z', closesAt: '2090-01-01T11:00:00.000Z' };
const draft = async (api: Api): Promise<string> =>
  expectStatus(201, await api.admin('merchant', 'POST', '/sales', api.saleInput([{}], times))).id;
const asMerchant = (api: Api) => ({ env: { FLOODGATE_TOKEN: api.as('m-test', 'merchant') } });

/** The commands that lead a sale from its draft to its withdrawal. */
export const steerCases = (
  stage: () => Pick<RecordsStage, 'api' | 'dir' | 'ended'>,
): Record<string, () => Promise<void>> => ({
  'sale create': async () => {
    const { api, dir, ended } = stage();
    const file = path.join(dir, 'sale.json');
    writeFileSync(file, JSON.stringify(api.saleInput([{ title: 'Kettle' }], times)));
    const { out } = await ended(0, `sale create ${file}`, asMerchant(api));
    const [, id = ''] = /^(\S+) is DRAFT\n/.exec(out) ?? [];
    expect((await ended(0, `sale show ${id}`)).out).toContain(' Kettle ');
    expect((await ended(0, `sale create ${file}`, asMerchant(api))).out).toBe(out);
    writeFileSync(file, JSON.stringify({ ...api.saleInput([{}], times), surprise: 1 }));
    expect((await ended(1, `sale create ${file}`, asMerchant(api))).err).toContain('surprise');
    writeFileSync(file, '{');
    expect((await ended(2, `sale create ${file}`, asMerchant(api))).err).toContain('cannot be read as JSON');
  },
  'sale submit': async () => {
    const { api, ended } = stage();
    const id = await draft(api);
    expect((await ended(0, `sale submit ${id}`, asMerchant(api))).out).toContain(`${id} is SUBMITTED\n`);
    expect((await ended(1, `sale submit ${id}`, asMerchant(api))).err).toContain('INVALID_TRANSITION');
  },
  'sale recall': async () => {
    const { api, ended } = stage();
    const id = await draft(api);
    expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/submit`));
    expect((await ended(0, `sale recall ${id}`, asMerchant(api))).out).toContain(`${id} is DRAFT\n`);
  },
  'sale reject': async () => {
    const { api, ended } = stage();
    const id = await draft(api);
    expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/submit`));
    expect((await ended(0, `sale reject ${id} --reason dear`)).out).toBe(`${id} is REJECTED\n`);
    expect((await ended(0, `sale show ${id}`)).out).toMatch(/^rejected because +dear$/m);
  },
  'sale withdraw': async () => {
    const { api, ended } = stage();
    const { id } = await api.armedSale([{}]);
    expect((await ended(2, `sale withdraw ${id}`)).err).toContain('refund everything buyers have not received');
    for (let n = 0; n < 2; n++)
      expect((await ended(0, `sale withdraw ${id} --yes`)).out).toMatch(
        new RegExp(`^${id} is WITHDRAWN\norders: 0 open`),
      );
  },
  'sale stock': async () => {
    const { api, ended } = stage();
    const { id, items } = await api.armedSale([{ quota: 5 }]);
    const more = `sale stock ${id} ${items[0]!.skuId} 3 --reason found`;
    const line = `${id}-1 has a quota of 8, 8 available\n`;
    expect((await ended(0, more)).out).toBe(line);
    // The same command again changes nothing, because the first response may have been lost.
    expect((await ended(0, more)).out).toBe(
      `${line}(already done, so nothing changed; use a different --reason to do it again)\n`,
    );
    expect((await ended(1, `sale stock ${id} ${items[0]!.skuId} -9 --reason broken`)).err).toContain(
      'INSUFFICIENT_STOCK',
    );
    await ended(2, `sale stock ${id} ${items[0]!.skuId} many --reason x`);
    await ended(2, `sale stock ${id} no-such-sku 1 --reason x`);
  },
});
