import { expect, it } from '@jest/globals';
import { checkedAccounts, checkedPath } from './checked-input.js';

it.each(['ann+2@shop.example', 'auth0|5f7c', 'Änn Lee <ann@shop.example>'])(
  'the account %s can be in a path',
  (accountId) => {
    expect(checkedPath({ accountId })).toEqual({ accountId });
  },
);

it.each<Record<string, string>>([{ accountId: '..' }, { accountId: '' }, { email: 'ann' }, { id: 'ann@shop.example' }])(
  '%j cannot',
  (path) => {
    expect(() => checkedPath(path)).toThrow(/ is not a valid /);
  },
);

it.each([
  ['Ann Bo,tenant;cy\ndee@d.example,', ['Ann', 'Bo', 'tenant;cy', 'dee@d.example']],
  ['1001;1002', ['1001', '1002']],
  ['"Lee, Ann" <ann@a.example>; Bo Wu <bo@b.example>\nshop-7', ['ann@a.example', 'bo@b.example', 'shop-7']],
])('reads the list %j', (text, accounts) => expect(checkedAccounts(text)).toEqual(accounts));

it('refuses names without addresses, and a list where one account belongs', () => {
  expect(() => checkedAccounts('Ann Lee; Bo Wu')).toThrow('cannot read the accounts in "Ann Lee; Bo Wu"');
  expect(() => checkedPath({ accountId: 'ann@a.example; bo@b.example' })).toThrow('is not one account');
});
