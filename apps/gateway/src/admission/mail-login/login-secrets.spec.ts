import { expect, it } from '@jest/globals';
import { LoginSecrets } from './login-secrets.js';

it("a link's secret ends with a letter or a digit, so that no mail program cuts it", () => {
  const secrets = new LoginSecrets(['mail-login-secret-of-the-tests']);
  const links = Array.from({ length: 1_000 }, () => secrets.newLinkSecret('ann@shop.example'));
  expect(links.filter((secret) => !/^[\w-]{42}[A-Za-z\d]$/.test(secret))).toEqual([]);
});
