import { expect, it } from '@jest/globals';
import { examineClientAddress } from './client-address.js';

it.each([
  ['a private address', false, '172.19.0.1', 'warning'],
  ['a private address', true, '172.19.0.1', 'ok'],
  ["the proxy's address", true, '172.20.0.2', 'failed'],
])('the gateway sees %s; on the server: %s', (_what, isOnServer, address, result) => {
  const probe = { address, isPublic: false, peer: '172.20.0.2', forwardedFor: ['172.19.0.1'] };
  expect(examineClientAddress(probe, { localAddress: '172.19.0.5', hasProxy: true, isOnServer }).result).toBe(result);
});
