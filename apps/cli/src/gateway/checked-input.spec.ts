import { expect, it } from '@jest/globals';
import { checkedPath } from './checked-input.js';

it.each(['ann+2@shop.example', 'auth0|5f7c'])('the account %s can be in a path', (accountId) => {
  expect(checkedPath({ accountId })).toEqual({ accountId });
});

it.each<Record<string, string>>([{ accountId: '..' }, { accountId: '' }, { email: 'ann' }, { id: 'ann@shop.example' }])(
  '%j cannot',
  (path) => {
    expect(() => checkedPath(path)).toThrow(/ is not a valid /);
  },
);
