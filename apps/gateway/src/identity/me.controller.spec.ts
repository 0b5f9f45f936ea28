import { expect, it } from '@jest/globals';
import { issueJwt } from './jwt.js';
import { callOperation } from '../testing/contract.js';
import { bearer, secrets, startGateway, testConfig } from '../testing/gateway.fixture.js';

it('an account learns its id, its roles, for which merchant it acts, and what it may do', async () => {
  // The tests' tokens have no claim of their own for the merchant.
  const gateway = await startGateway(undefined, testConfig({ JWT_MERCHANT_CLAIM: 'iss' }));
  try {
    const own = await callOperation(gateway.app, 'getMe', { headers: bearer('ann', 'merchant', 'support', 'aprover') });
    const { operations, ...account } = own.json;
    expect(account).toEqual({ accountId: 'ann', roles: ['merchant', 'support', 'aprover'], merchantId: 'ann' });
    expect(operations).toMatchObject({ moveParcels: 'own', refundOrder: 'all' });
    expect(operations).not.toHaveProperty('approveSale');

    const ben = { accountId: 'ben', roles: ['merchant'] };
    const token = issueJwt(secrets.JWT_SECRET, ben, Date.now(), Date.now() + 60_000, { issuer: 'hearth' });
    const other = await callOperation(gateway.app, 'getMe', { headers: { authorization: `Bearer ${token}` } });
    expect(other.json).toMatchObject({ accountId: 'ben', roles: ['merchant'], merchantId: 'hearth' });
  } finally {
    await gateway.close();
  }
});
