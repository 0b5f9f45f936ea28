import { expect, it } from '@jest/globals';
import { callOperation } from '../testing/contract.js';
import { startGateway, testConfig } from '../testing/gateway-fixture.js';

const provider = {
  LOGIN_ISSUER: 'https://id.shop.example',
  LOGIN_CLIENT_ID: 'storefront',
  JWKS_URL: 'https://id.shop.example/keys',
};

it.each<[string, Record<string, string>, object]>([
  ['a name in development', {}, { kind: 'name' }],
  ['nothing if the shop makes the tokens', { DEV_LOGIN: 'false' }, { kind: 'none' }],
  [
    "the shop's identity provider",
    { ...provider, DEV_LOGIN: 'false', LOGIN_SCOPE: 'openid sale' },
    { kind: 'openid-connect', issuer: provider.LOGIN_ISSUER, clientId: 'storefront', scope: 'openid sale' },
  ],
])('pages log in with %s', async (_, changes, offer) => {
  // Without JWKS_URL, because a test must not request keys from another host.
  const { JWKS_URL: _keys, ...config } = testConfig(changes);
  const gateway = await startGateway(undefined, config);
  try {
    expect((await callOperation(gateway.app, 'getLogin')).json).toEqual(offer);
  } finally {
    await gateway.close();
  }
});

it.each<[string, Record<string, string>]>([
  ['without a client id', { ...provider, LOGIN_CLIENT_ID: '' }],
  ['without an issuer', { LOGIN_CLIENT_ID: 'storefront' }],
])('an identity provider %s is refused', (_, changes) => {
  const given = Object.fromEntries(Object.entries(changes).filter(([, value]) => value !== ''));
  expect(() => testConfig(given)).toThrow(/LOGIN_ISSUER/);
});
