import { expect, it } from '@jest/globals';
import { accept } from '@floodgate/contracts';
import { issueJwt } from './jwt.js';
import { callOperation } from '../testing/contract.js';
import { FakeClient } from '../testing/fake.client.js';
import { bearer, secrets, startGateway, testConfig } from '../testing/gateway-fixture.js';

it('an account learns its id, its roles, for which merchant it acts, and what it may do', async () => {
  const client = new FakeClient();
  // The tests' tokens have no claim of their own for the merchant.
  const gateway = await startGateway(client, testConfig({ JWT_MERCHANT_CLAIM: 'iss' }));
  try {
    const own = await callOperation(gateway.app, 'getMe', { headers: bearer('ann', 'merchant', 'support', 'aprover') });
    const { operations, ...account } = own.json;
    expect(account).toEqual({ accountId: 'ann', roles: ['merchant', 'support', 'aprover'], merchantId: 'ann' });
    expect(operations).toMatchObject({ moveParcels: 'own', refundOrder: 'all' });
    expect(operations).not.toHaveProperty('approveSale');

    // Promotion has not answered so far.
    expect(operations).not.toHaveProperty('publishSale');
    client.on('check-self-publishing', ({ actor }) => accept(actor.accountId === 'cy'));
    const mayClose = async (accountId: string, ...roles: string[]) =>
      (await callOperation(gateway.app, 'getMe', { headers: bearer(accountId, ...roles) })).json.operations.closeSale;
    expect(await mayClose('cy', 'merchant')).toBe('own');
    expect(await mayClose('ann', 'merchant')).toBeUndefined();
    expect(await mayClose('ann', 'merchant', 'operator')).toBe('all');

    const ben = { accountId: 'ben', roles: ['merchant'] };
    const token = issueJwt(secrets.JWT_SECRET, ben, Date.now(), Date.now() + 60_000, { issuer: 'hearth' });
    const other = await callOperation(gateway.app, 'getMe', { headers: { authorization: `Bearer ${token}` } });
    expect(other.json).toMatchObject({ accountId: 'ben', roles: ['merchant'], merchantId: 'hearth' });
  } finally {
    await gateway.close();
  }
});
