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
const orders = (...items: object[]) => ({
  listSoldOrders: { items: items.map((item) => ({ sale: {}, ...item })), nextCursor: null },
});

it('finds each buyer once, with the newest known name', async () => {
  const answers = orders({ accountId: 'a' }, { accountId: 'b' }, { accountId: 'a', recipient: { name: 'Ann' } });
  expect(await find(answers, 'ann')).toEqual([
    { accountId: 'a', name: 'Ann' },
    { accountId: 'b', name: null },
  ]);
});

it('finds an entrant without an order, by their account or by the address that their emails go to', async () => {
  const answers = {
    ...orders(),
    'tellPerson late': { accountId: 'late', events: [], entries: [{ accountId: 'late' }] },
    'tellPerson ann@x.example': { accountId: 'ann@x.example', events: [], accountsAtAddress: ['customer-7'] },
  };
  expect(await find(answers, 'late')).toEqual([{ accountId: 'late', name: null }]);
  expect(await find(answers, 'ann@x.example')).toEqual([{ accountId: 'customer-7', name: null }]);
  expect(await find(answers, 'nobody')).toEqual([]);
});

it('finds someone who lost a first-come sale by their email address, although they left no record', async () => {
  const answers = { ...orders(), 'tellPerson late@x.example': { accountId: 'late@x.example', events: [] } };
  expect(await find(answers, 'late@x.example')).toEqual([{ accountId: 'late@x.example', name: null }]);
});

it('knows which shop a customer ID belongs to only if all orders that were found agree', async () => {
  const at = (merchantId: string) => ({ accountId: '17', sale: { merchantId } });
  expect(await find(orders(at('books'), at('books')), 'Erika')).toMatchObject([{ merchantId: 'books' }]);
  expect(await find(orders(at('books'), at('shoes'), at('shoes')), '17')).toEqual([{ accountId: '17', name: null }]);
});
