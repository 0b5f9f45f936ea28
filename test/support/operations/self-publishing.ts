import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@jest/globals';
import { expectStatus, type Api } from '../api.js';
import { some, type AdminOperation } from './draft-operations.js';
import type { RecordsStage } from '../cli-cases/records-cases.js';

/** Its own merchant, because other tests on the same platform expect that theirs needs a second person. */
const merchantId = `alone-${randomUUID().slice(0, 8)}`;
const times = { opensAt: '2090-01-01T10:00:00.000Z', closesAt: '2090-01-01T11:00:00.000Z' };
const permission = `/self-publishers/${merchantId}`;

const post = (api: Api, path: string, body?: unknown) =>
  api.call('POST', `/v1/admin${path}`, { token: api.as(merchantId, 'merchant'), body });
const draft = async (api: Api): Promise<string> =>
  expectStatus(201, await post(api, '/sales', api.saleInput([{}], { ...times, merchantId }))).id;
const activityOf = async (api: Api, saleId: string): Promise<string> =>
  expectStatus(201, await post(api, '/activities', { title: 'Hours', saleIds: [saleId] })).id;

const salesFile = (api: Api, reference: string, amount = 500) => ({
  sales: [
    {
      reference,
      terms: api.saleInput([{ skuId: 'mug', price: { amount, currency: 'EUR' } }], { ...times, merchantId }),
    },
  ],
});

const publishing = (pathOf: (api: Api, saleId: string) => Promise<string> | string): AdminOperation => ({
  role: 'merchant',
  act: async ({ api }) => {
    const saleId = await draft(api);
    expectStatus(200, await post(api, `${await pathOf(api, saleId)}/publish`));
    return saleId;
  },
  entry: { accountId: merchantId, action: 'publish', after: some({ state: 'APPROVED', approvedBy: merchantId }) },
});

/** The operations of a merchant who needs no second person, in an order in which all of them succeed. */
export const selfPublishingOperations: Record<string, AdminOperation> = {
  allowSelfPublishing: {
    role: 'operator',
    act: async ({ api }) => {
      expectStatus(403, await api.call('PUT', `/v1/admin${permission}`, { token: api.as(merchantId, 'merchant') }));
      expectStatus(200, await api.admin('operator', 'PUT', permission));
      return merchantId;
    },
    entry: { action: 'allow-self-publishing' },
  },
  publishSale: publishing((_, saleId) => `/sales/${saleId}`),
  publishActivity: publishing(async (api, saleId) => `/activities/${await activityOf(api, saleId)}`),
  applySales: {
    role: 'merchant',
    act: async ({ api }) => expectStatus(200, await post(api, '/sales/apply', salesFile(api, 'api'))).sales[0].saleId,
    entry: { accountId: merchantId, action: 'publish', after: some({ state: 'APPROVED', approvedBy: merchantId }) },
  },
  forbidSelfPublishing: {
    role: 'operator',
    act: async ({ api }) => {
      expectStatus(204, await api.admin('operator', 'DELETE', permission));
      return merchantId;
    },
    entry: { action: 'forbid-self-publishing' },
  },
};

/** The same as commands. The cases build on each other. */
export function selfPublishingCases(
  stage: () => Pick<RecordsStage, 'api' | 'ended'>,
): Record<string, () => Promise<void>> {
  const asMerchant = () => ({ env: { FLOODGATE_TOKEN: stage().api.as(merchantId, 'merchant') } });
  return {
    'staff allow-publishing': async () => {
      expect((await stage().ended(0, `staff allow-publishing ${merchantId}`)).out).toContain('can now publish');
    },
    'staff publishers': async () => {
      expect((await stage().ended(0, 'staff publishers --limit 1000')).out).toContain(merchantId);
    },
    'sale publish': async () => {
      const id = await draft(stage().api);
      expect((await stage().ended(0, `sale publish ${id}`, asMerchant())).out).toContain(`${id} is APPROVED\n`);
    },
    'activity publish': async () => {
      const { api, ended } = stage();
      const id = await activityOf(api, await draft(api));
      expect((await ended(0, `activity publish ${id}`, asMerchant())).out).toContain(' APPROVED ');
    },
    'sale apply': async () => {
      const { api, ended } = stage();
      const folder = mkdtempSync(join(tmpdir(), 'sales-'));
      const apply = async (text: string, flags = '', code = 0) => {
        writeFileSync(join(folder, 'sales.json'), text);
        return ended(code, `sale apply ${join(folder, 'sales.json')}${flags}`, asMerchant());
      };
      const priced = (amount: number): string => JSON.stringify(salesFile(api, 'cli', amount));
      expect((await apply(priced(500))).out).toContain('cli: created (sale ');
      expect((await apply(priced(600), ' --dry-run')).out).toMatch(/~ mug price: .*5\.00.* -> .*6\.00/);
      expect((await apply(priced(500))).out).toContain('cli: unchanged');
      expect((await apply('{', '', 2)).err).toContain('cannot be read as JSON');
      rmSync(folder, { recursive: true });
    },
    'staff forbid-publishing': async () => {
      const { api, ended } = stage();
      await ended(0, `staff forbid-publishing ${merchantId}`);
      expect((await ended(1, `sale publish ${await draft(api)}`, asMerchant())).err).toContain(
        'self-publishing permission',
      );
    },
  };
}
