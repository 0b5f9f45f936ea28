import { orderNumber } from '@floodgate/client';
import { expect, it } from '@jest/globals';
import type { Call } from '../frame/api.js';
import { find } from './find.js';

const idOf = (sale: string, end = 'abc123'): string => `${sale}.aaaaaaaaaaaaaaaa${end}`;
const orderOf = (id: string, more: object = {}) => ({ id, sale: { merchantId: 'ann' }, ...more });

/** Finds a text on a platform with these orders, whose search returns all of them. */
async function findAmong(orders: ReturnType<typeof orderOf>[], text: string, lookUpStatus = 404) {
  const call = async (name: string, { path }: { path?: { id: string } }) => {
    if (name === 'listSoldOrders') return { ok: true, value: { items: orders } };
    const value = orders.find(({ id }) => id === path?.id);
    return value ? { ok: true, value } : { ok: false, status: name === 'lookUpCode' ? lookUpStatus : 404 };
  };
  const response = await find(call as Call, text, ({ sale }) => sale.merchantId === 'ann');
  return response.ok ? response.value : response;
}

it('a number finds only own orders with this number, and leaves the choice among several', async () => {
  const own = orderOf(idOf('A'));
  const twin = orderOf(idOf('B'));
  const others = [orderOf(idOf('C', 'phone1')), orderOf(idOf('D'), { sale: { merchantId: 'bob' } })];
  const number = orderNumber(own.id);
  expect(await findAmong([...others, own], ` #${number} `)).toEqual({ is: 'order', order: own });
  expect(await findAmong([own, twin], number)).toEqual({ is: 'several', orders: [own, twin] });
  expect(await findAmong(others, idOf('D'))).toEqual({ is: 'unknown' });
});

it('the code of a replaced order finds the new order', async () => {
  const fresh = orderOf(idOf('A', 'new123'));
  expect(await findAmong([orderOf(idOf('A'), { replacedBy: fresh.id }), fresh], idOf('A'))).toMatchObject({
    order: fresh,
  });
});

it('a code is not called unknown because the platform does not answer', async () => {
  expect(await findAmong([], 'GIFT-1', 503)).toEqual({ ok: false, status: 503 });
});
