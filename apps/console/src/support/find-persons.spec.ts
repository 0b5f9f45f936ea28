import { expect, it } from '@jest/globals';
import { findPersons } from './find-persons.js';

/** @param answers by the operation, and the values in its path */
async function find(answers: Record<string, unknown>, text: string): Promise<unknown> {
  const call = async (name: string, { path = {} }: any): Promise<any> => {
    const value = answers[[name, ...Object.values(path)].join(' ')];
    return value ? { ok: true, value } : { ok: false, code: 'NOT_FOUND', status: 404 };
  };
  const result = await findPersons(call, text);
  return result.ok ? result.value : result;
}
const orders = (...items: object[]) => ({ listSoldOrders: { items, nextCursor: null } });

it('finds each buyer once, with the newest known name', async () => {
  const answers = orders({ accountId: 'a' }, { accountId: 'b' }, { accountId: 'a', recipient: { name: 'Ann' } });
  expect(await find(answers, 'ann')).toEqual([
    { accountId: 'a', name: 'Ann' },
    { accountId: 'b', name: null },
  ]);
});

it('finds the buyer of an order that was never paid, and somebody without a paid order', async () => {
  const unpaid = `S1.${'x'.repeat(22)}`;
  const answers = {
    ...orders(),
    [`getStaffOrder ${unpaid}`]: { accountId: 'ann' },
    'tellPerson late': { accountId: 'late', events: [{}] },
  };
  expect(await find(answers, unpaid)).toEqual([{ accountId: 'ann', name: null }]);
  expect(await find(answers, 'late')).toEqual([{ accountId: 'late', name: null }]);
  expect(await find(answers, 'nobody')).toEqual([]);
});
