import { expect, it } from '@jest/globals';
import { storefrontCanLogIn } from './storefront-login.js';

const byEmail = { MAIL_LOGIN_SECRET: ['secret'] };

it.each([
  ['ann@mail.example', byEmail, true],
  ["o'neil&co@mail.example", byEmail, true],
  ['Ann@mail.example', byEmail, false],
  ['customer-7', byEmail, false],
  ['ann@mail.example', {}, false],
  ['customer-7', { LOGIN_ISSUER: 'https://id.example' }, true],
])('the storefront can log in %s with %j: %s', (accountId, config, expected) => {
  expect(storefrontCanLogIn(accountId, config)).toBe(expected);
});
