import { expect, it } from '@jest/globals';
import { parseTarget } from './target.js';

it.each([
  [' Reseller.Example ', 'reseller.example'],
  ['mail.shop.co.uk', 'mail.shop.co.uk'],
  ['smith.uk.com', 'smith.uk.com'],
  ['bücher.de', 'xn--bcher-kva.de'],
  ['gmail.com.reseller.example', 'gmail.com.reseller.example'],
  ['outlook.xyz', 'outlook.xyz'],
])('accepts the domain %s', (given, domain) => {
  expect(parseTarget({ domain: given })).toMatchObject({ value: { domain } });
});

it.each([
  'com',
  'co.uk',
  '*.a.example',
  '*@a.example',
  'ann@a.example',
  'a.example/b',
  '%.example',
  '_.example',
  '10.0.0.1',
  ' ',
])('refuses "%s" as a domain', (domain) => expect(parseTarget({ domain })).toMatchObject({ reason: 'domain-invalid' }));

it.each([
  ...'GMail.com hotmail.co.uk vip.qq.com gmx.de privaterelay.appleid.com duck.com uk.com com.ru eu.org'.split(' '),
  ...'hotmail.co.th outlook.kr yahoo.ro live.ru gmx.us abv.bg nate.com telus.net xtra.co.nz bigpond.net.au'.split(' '),
])('refuses the shared domain %s', (domain) =>
  expect(parseTarget({ domain })).toMatchObject({ reason: 'domain-shared' }),
);

it.each(['*@a.example', '@a.example', 'bot*@a.example', 'ann@*.example', '*', ' '])(
  'refuses "%s" as an account',
  (pattern) => {
    expect(parseTarget({ accountIds: ['ann', pattern] })).toMatchObject({ reason: 'account-is-pattern' });
  },
);

it.each([{}, { domain: 'a.example', accountIds: ['ann'] }])('needs exactly one kind of target: %j', (target) => {
  expect(parseTarget(target)).toMatchObject({ reason: 'exclusion-target-needed' });
});
